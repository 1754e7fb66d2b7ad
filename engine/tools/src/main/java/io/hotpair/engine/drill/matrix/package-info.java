/** Drills with every fault, one after the other, and a table of their verdicts. */
package io.hotpair.engine.drill.matrix;
