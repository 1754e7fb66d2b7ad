package io.hotpair.engine.lab.simulator.plan;

/**
 * One occurrence of a fault in a simulation run.
 *
 * @param kind the kind of fault.
 * @param number the zero-based index among the faults of this kind, including omitted faults.
 */
public record SingleFault(Fault kind, int number) {}
