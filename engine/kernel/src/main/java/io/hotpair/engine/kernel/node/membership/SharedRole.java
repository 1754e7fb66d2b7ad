package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.protocol.View;

/**
 * Exposes this node's role and progress to other threads. The sequencing thread writes them. A
 * value may be stale as soon as it is read. If a producer queues a record based on a stale role,
 * the journal stage drops that record.
 */
public final class SharedRole {
  private volatile NodeRole role = NodeRole.RECOVERING;
  private volatile long sequencingEpoch;
  private volatile boolean isConnected;
  private volatile boolean isAnswering;
  private volatile long incarnation;
  private volatile boolean isFirstToAnswer;
  private volatile long heldByPrimary;
  private volatile boolean isStopped;
  private volatile Membership membership = new Membership(NodeRole.RECOVERING, View.NONE);
  private volatile long committed;
  private volatile boolean isMemberSilent;

  /** A view, and this node's role in it. */
  public record Membership(NodeRole role, View view) {}

  /** Publishes the role. Call this on the sequencing thread. */
  public void set(NodeRole newRole, long newSequencingEpoch, boolean connected, boolean answering) {
    assert newSequencingEpoch == 0 || newRole == NodeRole.PRIMARY : "only the primary sequences";
    role = newRole;
    sequencingEpoch = newSequencingEpoch;
    isConnected = connected;
    isAnswering = answering;
  }

  /** Permanently marks the node as failed or closing, regardless of its role. Thread-safe. */
  public void stop() {
    isStopped = true;
  }

  public boolean isStopped() {
    return isStopped;
  }

  public NodeRole role() {
    return role;
  }

  /** Returns the epoch in which this node is sequencing, or 0 if it is not sequencing. */
  public long sequencingEpoch() {
    return sequencingEpoch;
  }

  /**
   * Returns whether the client channels should be open. The result is true on a member, and on a
   * node that will soon be a member. Opening the channels can take tens of milliseconds, so a
   * joining replica opens them before commits start to wait for that replica.
   */
  public boolean isConnected() {
    return isConnected;
  }

  /**
   * Returns whether this node sends answers. A node that is catching up sends none: other nodes
   * sent those answers long ago, and sending them again would slow the catch-up. An observer
   * answers queries even though {@link #isConnected} is false.
   */
  public boolean isAnswering() {
    return isAnswering;
  }

  /**
   * Publishes the primary's append position while this node catches up. Call this on the sequencing
   * thread.
   */
  public void heldByPrimary(long sequence) {
    heldByPrimary = sequence;
  }

  /**
   * Returns the primary's last reported append position while this node catches up, or 0 if there
   * was no report yet.
   */
  public long heldByPrimary() {
    return heldByPrimary;
  }

  /**
   * Publishes the incarnation that the watchdog has assigned. Call this on the sequencing thread.
   */
  public void onRegistered(long given) {
    incarnation = given;
  }

  /** Returns this process's incarnation, or 0 until the watchdog has registered the process. */
  public long incarnation() {
    return incarnation;
  }

  /** Publishes the installed view. Call this on the sequencing thread. */
  public void view(View adopted, NodeRole roleInView, int nodeId) {
    membership = new Membership(roleInView, adopted);
    isFirstToAnswer = firstToAnswer(adopted) == nodeId;
  }

  /**
   * Returns the id of the member that sends its answers without delay. A hot standby is preferred,
   * because its answers need one network hop less than the primary's.
   */
  private static int firstToAnswer(View view) {
    int lowest = view.members().get(0).nodeId();
    boolean isOther = lowest == view.primaryId() && view.members().size() > 1;
    return isOther ? view.members().get(1).nodeId() : lowest;
  }

  /** Returns whether this node is the one member of the view that never delays its answers. */
  public boolean isFirstToAnswer() {
    return isFirstToAnswer;
  }

  /** Returns the version of the installed view, or 0 if there is none. */
  public long version() {
    return membership.view().version();
  }

  /** Returns the installed view and this node's role in it, as one atomic read. */
  public Membership membership() {
    Membership installed = membership;
    // An observer has its role before its first view.
    return installed.view().version() == 0 && role == NodeRole.OBSERVER
        ? new Membership(NodeRole.OBSERVER, View.NONE)
        : installed;
  }

  /**
   * Publishes the commit position, and whether another member is silent. These values change too
   * often to publish on every change, so call this periodically on the sequencing thread.
   */
  public void progress(long committedSequence, boolean memberSilent) {
    committed = committedSequence;
    isMemberSilent = memberSilent;
  }

  public long committed() {
    return committed;
  }

  /**
   * Returns whether another member of the view has been silent for so long that commits are
   * stalled.
   */
  public boolean isMemberSilent() {
    return isMemberSilent;
  }
}
