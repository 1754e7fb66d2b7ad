/**
 * Produces docs/results.md. Each section runs one command and stores its raw results. The page, its
 * plots and the README's table are rendered from the stored results alone.
 */
package io.hotpair.benchmarks.page;
