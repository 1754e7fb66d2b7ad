/**
 * The parts of the warm-up, which loads and compiles code before clients wait for it.
 *
 * <p>{@code WarmUpAgent} runs two steps. {@code NodeWarmUp} simulates failovers on miniature nodes.
 * {@code DataPathWarmUp} then supervises a {@code ScratchRun}, which loads a real cluster inside
 * this process. A client program uses the same run. Nothing here sends to the real cluster.
 */
package io.hotpair.engine.internal.warmup;
