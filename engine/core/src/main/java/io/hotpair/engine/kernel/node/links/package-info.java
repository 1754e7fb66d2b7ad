/**
 * Streams of other components that feed a node's ring (O9, K1 to K3).
 *
 * <pre>
 *   source ──▶ LinkSubscriber ──▶ LinkFeed ──▶ LinkRecords ──▶ ring ──▶ journal
 *     ▲                              ▲             ▲                       │
 *     │                              │          LinkMover                  │
 *     └────── LinkConfirmer ◀────────┴───────── LinkPosition ◀─────────────┘
 * </pre>
 */
package io.hotpair.engine.kernel.node.links;
