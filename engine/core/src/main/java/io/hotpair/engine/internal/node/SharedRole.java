package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.protocol.View;
import java.util.function.Supplier;

/**
 * This node's role and what follows from it, for other threads than the sequencing one, which
 * writes it. It may be out of date the moment it is read: what was put into the ring on the
 * strength of it is dropped if it no longer holds.
 */
public final class SharedRole {
  private volatile NodeRole role = NodeRole.RECOVERING;
  private volatile long sequencingEpoch;
  private volatile boolean isConnected;
  private volatile boolean isAnswering;
  private volatile String whyIntakeIsStopped;
  private volatile Supplier<String> lackForClients = () -> null;
  private volatile long incarnation;
  private volatile boolean isFirstToAnswer;
  private volatile long heldByPrimary;
  private volatile boolean isStopped;
  private volatile Membership membership = new Membership(NodeRole.RECOVERING, View.NONE);
  private volatile long committed;
  private volatile boolean isMemberSilent;
  private volatile boolean isWarm;

  /** A view, and this node's role in it. */
  public record Membership(NodeRole role, View view) {}

  /** Sequencing thread. */
  public void set(NodeRole newRole, long newSequencingEpoch, boolean connected, boolean answering) {
    role = newRole;
    sequencingEpoch = newSequencingEpoch;
    isConnected = connected;
    isAnswering = answering;
  }

  /** The node has failed or is closing, whatever its last role was. This is final. Any thread. */
  public void stop() {
    isStopped = true;
  }

  public boolean isStopped() {
    return isStopped;
  }

  public NodeRole role() {
    return role;
  }

  /** Epoch in which this node gives out sequences; 0 if it does not. */
  public long sequencingEpoch() {
    return sequencingEpoch;
  }

  /**
   * Whether the ways from and to clients are open: on a member, and on a node that will soon be
   * one. Opening them takes a thread tens of milliseconds at times, so a newcomer does it before
   * anybody's commits wait for it.
   */
  public boolean isConnected() {
    return isConnected;
  }

  /**
   * Whether answers are sent: not while a node catches up, when others have long given them, and
   * both sending and hearing them would only make it take longer. An observer that is not connected
   * answers the questions that it is asked.
   */
  public boolean isAnswering() {
    return isAnswering;
  }

  /**
   * Stops taking what clients offer, as when the disk is nearly full, and tells them why; null
   * resumes. Any thread.
   */
  public void stopIntake(String why) {
    whyIntakeIsStopped = why;
  }

  /** Why what clients offer is to wait; null if it is not. */
  public String whyIntakeIsStopped() {
    return whyIntakeIsStopped;
  }

  /** Whether what clients offer is to wait. */
  public boolean isIntakeStopped() {
    return whyIntakeIsStopped != null;
  }

  /**
   * Has newcomers among the clients refused while {@code lack} gives a sentence with the way out;
   * null means room. Any thread.
   */
  public void limitClients(Supplier<String> lack) {
    lackForClients = lack;
  }

  /** Why no further client can be served, in one sentence with the way out; null if one can. */
  public String lackForClients() {
    return lackForClients.get();
  }

  /** How far the primary is, on a node that catches up. Sequencing thread. */
  void heldByPrimary(long sequence) {
    heldByPrimary = sequence;
  }

  /**
   * The last record that the primary was heard to have, while this node catches up; 0 if it has not
   * said so yet.
   */
  public long heldByPrimary() {
    return heldByPrimary;
  }

  /** The watchdog has let this process in. Sequencing thread. */
  void letIn(long given) {
    incarnation = given;
  }

  /** The number of this process's start; 0 until the watchdog has let it in. */
  public long incarnation() {
    return incarnation;
  }

  /** The view that this node has adopted. Sequencing thread. */
  void view(View adopted, NodeRole roleInView, int nodeId) {
    membership = new Membership(roleInView, adopted);
    isFirstToAnswer = firstToAnswer(adopted) == nodeId;
  }

  /** A hot node, if there is one: its answers need a hop less than the primary's. */
  private static int firstToAnswer(View view) {
    int lowest = view.members().get(0).nodeId();
    boolean isOther = lowest == view.primaryId() && view.members().size() > 1;
    return isOther ? view.members().get(1).nodeId() : lowest;
  }

  /**
   * Whether it is up to this node to answer at once, whoever else does: so it is on one member of a
   * view.
   */
  boolean isFirstToAnswer() {
    return isFirstToAnswer;
  }

  /** Version of the last view that this node adopted; 0 for none. */
  public long version() {
    return membership.view().version();
  }

  /** The installed view with its role, read atomically. */
  public Membership membership() {
    Membership installed = membership;
    // An observer has its role before its first view.
    return installed.view().version() == 0 && role == NodeRole.OBSERVER
        ? new Membership(NodeRole.OBSERVER, View.NONE)
        : installed;
  }

  /** Publishes what changes too often to be published on each change. Sequencing thread. */
  public void progress(long committedSequence, boolean memberSilent) {
    committed = committedSequence;
    isMemberSilent = memberSilent;
  }

  public long committed() {
    return committed;
  }

  /** Whether another member of the view has been silent for so long that commits are stalled. */
  public boolean isMemberSilent() {
    return isMemberSilent;
  }

  /** The warm-up has finished, or the node has none. Any thread. */
  public void onWarm() {
    isWarm = true;
  }

  public boolean isWarm() {
    return isWarm;
  }
}
