/**
 * Benchmark results with their ranges and ratios, as JSON and as tables. This package must not
 * contain measurement code.
 */
package io.hotpair.benchmarks.result;
