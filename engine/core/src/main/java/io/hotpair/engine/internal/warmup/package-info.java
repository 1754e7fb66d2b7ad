/**
 * The parts of the warm-up, which loads and compiles code before clients wait for it.
 *
 * <p>{@link io.hotpair.engine.internal.warmup.NodeWarmUp} simulates failovers on miniature nodes.
 * The other public classes supply the settings, the operations and the load for a scratch cluster,
 * which runs the real data path inside this process. Nothing here sends to the real cluster.
 */
package io.hotpair.engine.internal.warmup;
