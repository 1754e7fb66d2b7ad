package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ring.OperationRing;

/** The ring, the observer and the time limit that every stage needs. */
public record StageTools(OperationRing ring, StageObserver observer, CycleBudget turn) {}
