/**
 * Streams of other components that feed a node's ring (O9).
 *
 * <pre>
 *   LinkStream ──▶ LinkFeed ──▶ LinkIngress ──▶ ring ──▶ ReplicatedState
 *                     ▲                                        │
 *                     └───────────── LinkPosition ◀────────────┘
 * </pre>
 */
package io.hotpair.engine.kernel.node.links;
