/**
 * Soak tests, which keep a cluster under load for a long time without injecting faults. They check
 * that disk and memory use level off, and measure how snapshots affect client latency.
 */
package io.hotpair.engine.lab.drill.soak;
