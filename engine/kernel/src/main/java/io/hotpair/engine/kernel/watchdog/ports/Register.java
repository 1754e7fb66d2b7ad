package io.hotpair.engine.kernel.watchdog.ports;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.LastSeen;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.SortedSet;

/**
 * The watchdog's durable record of the current view: the one source of truth about which nodes may
 * serve (P1).
 */
public interface Register {
  /** The name of the cluster. */
  String cluster();

  /** The configured nodes. */
  SortedSet<Integer> nodeIds();

  /** The current view. */
  View read();

  /**
   * Returns the members of earlier views that a cold start still needs. The list is cleared once a
   * member is known to have installed the current view. See {@link
   * io.hotpair.engine.kernel.watchdog.registration.FormerMembers}.
   */
  List<Member> former();

  /**
   * Replaces the view and the former members, if the stored view has the expected version. If the
   * result is true, the change survives a power failure.
   *
   * @throws IllegalArgumentException if the next view's version is not above the expected version.
   * @throws RegisterException if it is unknown whether the view was stored. The watchdog must stop
   *     and read the register again.
   */
  boolean compareAndSet(long expectedVersion, View next, List<Member> former);

  /**
   * Clears the list of former members. The change need not be durable at once. If it is lost, a
   * cold start merely waits for a node that it no longer needs.
   */
  void forgetFormer();

  /**
   * Returns the cluster's random id, which every network frame carries. Returns 0 while the
   * register is empty.
   */
  default long clusterId() {
    return 0;
  }

  /**
   * Returns this register's id, which is its ballot, or 0 while the register is empty. The id
   * increases with each {@link #takeOver}. A node accepts views only from the highest ballot that
   * it has seen.
   */
  long id();

  /**
   * Returns whether the register may be a copy, because its host or directory has changed since it
   * was last opened. Also returns true for an empty register.
   */
  boolean isMoved();

  /**
   * Atomically and durably replaces the register's whole content. The id must not fall.
   *
   * @throws RegisterException if it is unknown whether the content was stored; see {@link
   *     #compareAndSet}.
   */
  void takeOver(
      long nextId, long clusterId, View view, List<Member> former, ClusterMetadata metadata);

  /**
   * Returns a non-negative random number. This is the watchdog protocol's only source of
   * randomness.
   */
  int draw();

  /**
   * Returns the host's wall-clock time, in milliseconds since 1970. The time may be wrong by any
   * amount.
   */
  long wallClockMs();

  /** The cluster metadata that is stored with the view. */
  ClusterMetadata metadata();

  /**
   * Durably replaces the cluster metadata.
   *
   * @throws RegisterException if it is unknown whether the metadata was stored; see {@link
   *     #compareAndSet}.
   */
  void keep(ClusterMetadata next);

  /** Combines a view with the metadata that the nodes store alongside it (W4). */
  default StoredView kept(View view) {
    ClusterMetadata metadata = metadata();
    return new StoredView(
        id(),
        view,
        former(),
        metadata.registrations(),
        metadata.forcedNodeId(),
        metadata.wireVersion(),
        metadata.timeline(),
        metadata.loss(),
        metadata.siteState());
  }

  /** Returns the positions that were last recorded for a node with {@link #note}. */
  LastSeen lastSeen(int nodeId);

  /** Records the positions that a node has reported. Returns without waiting for the disk. */
  void note(int nodeId, LastSeen seen);
}
