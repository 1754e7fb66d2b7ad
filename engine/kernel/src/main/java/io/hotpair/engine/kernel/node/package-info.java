/**
 * Everything in a node except its network. The entry point is {@link
 * io.hotpair.engine.kernel.node.Node}. Every record passes through one ring, regardless of the
 * node's role.
 *
 * <pre>
 *  feeds (publish slots)                 stages (each follows the previous one)
 *
 *  primary:  Ingress, LinkFeed     ┐
 *            ProducerQueues        │
 *  standby:  RecordFeed            ├─▶ ring ─▶ JournalStage ─▶ ReplicateStage
 *  restart:  ReplayFeed           ─┘                │
 *                                                   └────────▶ CommitStage ─▶ ApplyStage ─▶ Egress
 * </pre>
 *
 * <p>The feeds and the journal, replicate and commit stages run on the sequencing thread. The apply
 * stage may run on its own thread. A slot is reused after it is both replicated and applied.
 * In-process clients and timers are on other threads, and reach the ring through ProducerQueues.
 *
 * <p>Three classes make the node's local decisions:
 *
 * <ul>
 *   <li>{@link io.hotpair.engine.kernel.node.membership.ReplicaProtocol} determines the node's role
 *       and its commit position.
 *   <li>{@link io.hotpair.engine.kernel.node.membership.LogTail} determines which record may be
 *       appended next.
 *   <li>{@link io.hotpair.engine.kernel.node.membership.Admission} determines which commits must
 *       wait for a joining replica.
 * </ul>
 *
 * <p>No class in this package accesses the system clock, files or the network directly, so the
 * simulator can run the same classes.
 */
package io.hotpair.engine.kernel.node;
