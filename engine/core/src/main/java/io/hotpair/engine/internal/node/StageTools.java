package io.hotpair.engine.internal.node;

/** The ring, the observer and the time limit that every stage needs. */
record StageTools(OperationRing ring, StageObserver observer, CycleBudget turn) {}
