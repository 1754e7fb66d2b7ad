/** Renders results as HTML pages and tables. This package must not measure or evaluate anything. */
package io.hotpair.benchmarks.report;
