/** Seeded randomness, virtual clocks, crash points and the trace. */
package io.hotpair.engine.lab.simulator.base;
