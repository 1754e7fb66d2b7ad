/**
 * A node, whole but for its network: {@link io.hotpair.engine.internal.node.Node}. Every record
 * goes through one ring, whatever the node's role.
 *
 * <pre>
 *  feeds (who puts slots in)             stages (each follows the one before it)
 *
 *  primary:  IngressFeed, timers, ─┐
 *            RingIngress, LinkFeed │
 *  follower: RecordFeed            ├─▶ ring ─▶ JournalStage ─▶ ReplicateStage
 *  restart:  ReplayFeed           ─┘                │
 *                                                   └────────▶ CommitStage ─▶ ApplyStage ─▶ Egress
 * </pre>
 *
 * <p>Feeds, journal, replicate and commit run on the sequencing thread; apply may run on a thread
 * of its own. A slot is free again once it is both replicated and applied.
 *
 * <p>Beside them is what the node decides by its own knowledge: {@link
 * io.hotpair.engine.internal.node.ReplicaProtocol} its role in a view and what is committed, {@link
 * io.hotpair.engine.internal.node.LogTail} which records follow its journal, {@link
 * io.hotpair.engine.internal.node.Admission} what waits for a newcomer. Nothing here reads a clock,
 * a file or the network: the simulator runs the same classes.
 */
package io.hotpair.engine.internal.node;
