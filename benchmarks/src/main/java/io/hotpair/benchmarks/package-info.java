/**
 * The subcommands and options of {@code hotpair bench}. This package must not contain measurement
 * code.
 */
package io.hotpair.benchmarks;
