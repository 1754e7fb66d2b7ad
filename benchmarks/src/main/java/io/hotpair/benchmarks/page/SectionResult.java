package io.hotpair.benchmarks.page;

import io.hotpair.benchmarks.result.BenchResult;

/**
 * The stored outcome of a section's command. A command that failed may still have results.
 *
 * @param date the day of the measurement, in UTC
 * @param failure the command's error message, or "" if it succeeded
 * @param bench the results of a benchmark, or null
 * @param matrix the results of the fault matrix, or null
 */
record SectionResult(
    Origin origin,
    String date,
    Profile profile,
    String command,
    String failure,
    BenchResult bench,
    MatrixResult matrix) {}
