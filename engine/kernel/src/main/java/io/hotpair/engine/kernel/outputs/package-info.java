/**
 * Delivers a service's outputs from the replicated state to subscribers.
 *
 * <pre>
 *  apply thread:  state ─▶ OutputSender ─▶ OutputLog (a separate journal)
 *                               │ ▲
 *                  falls behind │ │ has caught up
 *                               ▼ │
 *  other thread:             LaggingFeeds ◀─ OutputLog      subscriber: OutputMerge, from all nodes
 * </pre>
 *
 * <p>A subscriber periodically reports the last output number that it has. Every node that answers
 * clients sends it all later outputs, and the subscriber uses the first copy of each number. The
 * apply thread must never wait for a subscriber, so slow subscribers are served from the log.
 */
package io.hotpair.engine.kernel.outputs;
