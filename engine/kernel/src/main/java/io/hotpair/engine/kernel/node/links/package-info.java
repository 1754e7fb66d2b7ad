/**
 * Streams of other components that feed a node's ring (O9, K1 to K3).
 *
 * <pre>
 *   source ──▶ LinkSubscriber ──▶ LinkFeed ──▶ LinkRecords ──▶ ring ──▶ journal
 *     ▲                              ▲             ▲                       │
 *     │                              │          LinkMover                  │
 *     └────── LinkConfirmer ◀────────┴───────── LinkPosition ◀─────────────┘
 * </pre>
 *
 * <p>A confirmation lets the source delete outputs. The classes assert these invariants:
 *
 * <ul>
 *   <li>The journal has consecutive outputs of one history, each once. Only a new link skips
 *       outputs, and only those before its first.
 *   <li>Only an operator moves the position, only for a stopped link, and only from the position
 *       that the plan showed.
 *   <li>A confirmed position belongs to a record that is committed, is fsynced on this member, and
 *       is of this journal's history.
 * </ul>
 */
package io.hotpair.engine.kernel.node.links;
