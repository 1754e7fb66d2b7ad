/**
 * Measures the software's own cost of an order. One thread drives a real client and both real
 * nodes, so the scheduler plays no part. Each build runs in a class loader of its own.
 */
package io.hotpair.benchmarks.meter;
