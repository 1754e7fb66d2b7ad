/**
 * Breaks an operation's latency down by stage. The timestamps come from a stage observer, a wrapped
 * service and a wrapped client. Do not use this package to measure overall latency.
 */
package io.hotpair.benchmarks.trace;
