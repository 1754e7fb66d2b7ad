/**
 * The systems under test and their shared workload. The systems are Hotpair, baselines, and
 * competing systems built from their public artifacts. This package must not contain measurement
 * code, and must not touch processes or directories that it did not create.
 */
package io.hotpair.benchmarks.system;
