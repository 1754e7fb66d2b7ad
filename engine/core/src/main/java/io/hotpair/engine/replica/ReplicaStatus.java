package io.hotpair.engine.replica;

import io.hotpair.engine.events.Notice;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.SharedRole;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a {@link Replica}, for health checks and metrics. Role and view belong
 * together, and {@code applied() <= committed() <= appended()}.
 */
@NullMarked
public final class ReplicaStatus {
  private final int nodeId;
  private final boolean isRunning;
  private final ReplicaRole role;
  private final View view;
  private final boolean isRedundant;
  private final long applied;
  private final long committed;
  private final long appended;
  private final boolean isWarm;
  private final List<Notice> notices;
  private final @Nullable Throwable failure;

  ReplicaStatus(
      int nodeId,
      Node node,
      LongSupplier journalEnd,
      List<Notice> notices,
      @Nullable Throwable failure) {
    SharedRole shared = node.sharedRole();
    SharedRole.Membership membership = shared.membership();
    this.nodeId = nodeId;
    isRunning = failure == null && !shared.isStopped();
    role = isRunning ? membership.role().told() : ReplicaRole.RECOVERING;
    view = isRunning ? membership.view() : View.NONE;
    isRedundant = view.members().size() > 1 && !shared.isMemberSilent();
    // Different threads publish the positions at different times. Each bounds the next from below.
    applied = node.applied();
    committed = Math.max(applied, shared.committed());
    appended = Math.max(committed, journalEnd.getAsLong());
    isWarm = shared.isWarm();
    this.notices = List.copyOf(notices);
    this.failure = failure;
  }

  /**
   * This node's id.
   *
   * @return the value of {@code hotpair.node.id}.
   */
  public int nodeId() {
    return nodeId;
  }

  /**
   * Whether the replica has neither failed nor been closed.
   *
   * @return as {@link Replica#isRunning}.
   */
  public boolean isRunning() {
    return isRunning;
  }

  /**
   * This node's role.
   *
   * @return {@link ReplicaRole#RECOVERING} once the replica has stopped.
   */
  public ReplicaRole role() {
    return role;
  }

  /**
   * The latest view that this node has installed.
   *
   * @return {@link View#NONE} before the first view, and once the replica has stopped.
   */
  public View view() {
    return view;
  }

  /**
   * Whether the cluster has a hot standby. A member that has been silent for a second does not
   * count, even if no watchdog is there to drop it. A failover also needs a watchdog: see {@link
   * #notices}.
   *
   * @return true if the view has two or more members, and none is known to be silent.
   */
  public boolean isRedundant() {
    return isRedundant;
  }

  /**
   * The append position, as from {@link Replica#held}.
   *
   * @return the sequence of the last record in this node's journal, or 0.
   */
  public long appended() {
    return appended;
  }

  /**
   * The commit position, as far as this node knows.
   *
   * @return the sequence of the last record that every member has appended, or 0.
   */
  public long committed() {
    return committed;
  }

  /**
   * The apply position.
   *
   * @return the sequence of the last record that this node's service has applied, or 0.
   */
  public long applied() {
    return applied;
  }

  /**
   * Whether the warm-up has finished. Until then, a failover to this node runs code that is not
   * compiled yet, and takes longer. A warm-up that fails raises a notice and never finishes.
   *
   * @return true from then on. Always true for nodes without a warm-up: observers and test nodes.
   */
  public boolean isWarm() {
    return isWarm;
  }

  /**
   * The conditions that need an operator's attention.
   *
   * @return the active notices, oldest first.
   */
  public List<Notice> notices() {
    return notices;
  }

  /**
   * Why the replica has stopped by itself.
   *
   * @return what the failure handler receives, or null if the replica has not failed.
   */
  public @Nullable Throwable failure() {
    return failure;
  }

  @Override
  public String toString() {
    return ("ReplicaStatus[nodeId=%s, running=%s, role=%s, view=%s, redundant=%s, appended=%s,"
            + " committed=%s, applied=%s, warm=%s, notices=%s, failure=%s]")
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
            notices,
            failure);
  }
}
