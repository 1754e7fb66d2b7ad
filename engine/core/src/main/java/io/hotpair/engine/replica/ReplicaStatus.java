package io.hotpair.engine.replica;

import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The status of a {@link Replica} at one moment, for health checks and metrics. The role and the
 * view are consistent with each other, and {@code applied() <= committed() <= appended()}.
 * Immutable.
 */
public final class ReplicaStatus {
  private final int nodeId;
  private final boolean isRunning;
  private final ReplicaRole role;
  private final View view;
  private final boolean isStalled;
  private final boolean isRedundant;
  private final long applied;
  private final long committed;
  private final long appended;
  private final boolean isWarm;
  private final boolean isInactive;
  private final List<Notice> notices;
  private final @Nullable Throwable failure;

  ReplicaStatus(
      int nodeId,
      Node node,
      LongSupplier journalEnd,
      List<Notice> notices,
      List<Notice> stalls,
      @Nullable Throwable failure) {
    SharedRole shared = node.sharedRole();
    SharedRole.Membership membership = shared.membership();
    this.nodeId = nodeId;
    isRunning = failure == null && !shared.isStopped();
    role = isRunning ? membership.role().told() : ReplicaRole.RECOVERING;
    view = isRunning ? membership.view() : View.NONE;
    isStalled = stalls.stream().anyMatch(notice -> notice.code() == NoticeCode.NODE_STALLED);
    isRedundant = view.members().size() > 1 && !shared.isMemberSilent() && !isStalled;
    // Different threads publish the positions at different times, so raise each position to at
    // least the previous one.
    applied = node.applied();
    committed = Math.max(applied, shared.committed());
    appended = Math.max(committed, journalEnd.getAsLong());
    isWarm = node.host().isWarm();
    isInactive = isRunning && membership.role() == NodeRole.INACTIVE;
    this.notices = Stream.concat(notices.stream(), stalls.stream()).distinct().toList();
    this.failure = failure;
  }

  /** Returns this node's {@code hotpair.node.id}. */
  public int nodeId() {
    return nodeId;
  }

  /**
   * Returns whether the replica has neither failed nor been closed. See {@link Replica#isRunning}.
   */
  public boolean isRunning() {
    return isRunning;
  }

  /**
   * Returns this node's role. The role is {@link ReplicaRole#RECOVERING} once the replica has
   * stopped.
   */
  public ReplicaRole role() {
    return role;
  }

  /**
   * Returns the latest view that this node has installed. The result is {@link View#NONE} before
   * the first view, and once the replica has stopped.
   */
  public View view() {
    return view;
  }

  /**
   * Returns whether a duty thread has made no progress for {@code hotpair.stall.timeout.ms}, for
   * example because the service hangs. The node then answers nothing, whatever its {@link #role}.
   * The notice {@link NoticeCode#NODE_STALLED} names the thread and where it is.
   */
  public boolean isStalled() {
    return isStalled;
  }

  /**
   * Returns whether the cluster has a hot standby. This is the case if the view has two or more
   * members, and no member is known to be silent. A member counts as silent after one second, even
   * if no watchdog is running to drop it. The result is also false while this node {@link
   * #isStalled}.
   *
   * <p>A failover also needs a watchdog. If the watchdog is unreachable, {@link #notices} reports
   * that.
   */
  public boolean isRedundant() {
    return isRedundant;
  }

  /**
   * Returns whether this node follows from the inactive site. Its role is then {@code CATCHING_UP}.
   */
  public boolean isInactive() {
    return isInactive;
  }

  /**
   * Returns the append position, which is the sequence number of the last record in this node's
   * journal, or 0. See {@link Replica#held}.
   */
  public long appended() {
    return appended;
  }

  /**
   * Returns the commit position, as far as this node knows it. This is the sequence number of the
   * last record that every member has appended, or 0.
   */
  public long committed() {
    return committed;
  }

  /** Returns the sequence number of the last record that this node's service has applied, or 0. */
  public long applied() {
    return applied;
  }

  /**
   * Returns whether the warm-up has finished. Until then, operations and a failover to this node
   * take longer, because they run code that is not compiled yet. If the warm-up fails, it raises a
   * notice and the result stays false. Observers, test nodes and nodes with {@code hotpair.warm.up
   * = off} have no warm-up, and always return true.
   */
  public boolean isWarm() {
    return isWarm;
  }

  /**
   * Returns the active notices, oldest first. Each notice is a condition that needs an operator's
   * attention.
   */
  public List<Notice> notices() {
    return notices;
  }

  /**
   * Returns the error that stopped the replica, or null if the replica has not failed. The failure
   * handler receives the same error.
   */
  public @Nullable Throwable failure() {
    return failure;
  }

  @Override
  public String toString() {
    return ("ReplicaStatus[nodeId=%s, running=%s, role=%s, view=%s, redundant=%s, appended=%s,"
            + " committed=%s, applied=%s, warm=%s, stalled=%s, notices=%s, failure=%s]")
        .formatted(
            nodeId,
            isRunning,
            role,
            view,
            isRedundant,
            appended,
            committed,
            applied,
            isWarm,
            isStalled,
            notices,
            failure);
  }
}
