/**
 * The processes of one run, which wrap the production code, with their random faults and the checks
 * of the invariants. Start with {@link SimRun}.
 */
package io.hotpair.engine.lab.simulator.cluster;
