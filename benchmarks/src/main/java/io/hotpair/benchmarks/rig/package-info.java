/**
 * The procedures that measure latency, throughput, failover and resource cost. They run several
 * systems in turn, and must treat all systems alike.
 */
package io.hotpair.benchmarks.rig;
