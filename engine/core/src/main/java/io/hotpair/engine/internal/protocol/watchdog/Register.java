package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.ClusterMetadata;
import io.hotpair.engine.internal.protocol.identity.LastSeen;
import io.hotpair.engine.internal.protocol.identity.StoredView;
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
   * Members of earlier views that a cold start still needs, because no member is known to have
   * installed the current view. See {@link FormerMembers}.
   */
  List<Member> former();

  /**
   * Replaces the view and the former members, unless the register has another version. If the
   * result is true, the change survives a power failure.
   *
   * @throws IllegalArgumentException if the next version is not above the expected one.
   * @throws RegisterException if it is unknown whether the view was stored. The watchdog must stop
   *     and read the register again.
   */
  boolean compareAndSet(long expectedVersion, View next, List<Member> former);

  /**
   * Empties {@link #former}. This need not be durable at once, because waiting for a node that is
   * no longer needed is safe.
   */
  void forgetFormer();

  /** The random id that every frame of the cluster carries, or 0 while the register is empty. */
  default long clusterId() {
    return 0;
  }

  /**
   * The ballot of this register, or 0 while it is empty. It rises with each {@link #takeOver}. A
   * node accepts views only from the highest ballot that it has seen.
   */
  long id();

  /**
   * Whether the register is empty, or was opened on another host or in another directory than
   * before, and so may be a copy.
   */
  boolean isMoved();

  /**
   * Atomically and durably replaces the whole content, under a ballot that is higher than all
   * earlier ones.
   *
   * @throws RegisterException as {@link #compareAndSet}.
   */
  void takeOver(
      long nextId, long clusterId, View view, List<Member> former, ClusterMetadata metadata);

  /** A random number that is not negative. The rules have no other source of randomness. */
  int draw();

  /** The host's wall clock, in milliseconds since 1970. It may be wrong by any amount. */
  long wallClockMs();

  /** The cluster metadata that is stored with the view. */
  ClusterMetadata metadata();

  /**
   * Durably replaces the cluster metadata.
   *
   * @throws RegisterException as {@link #compareAndSet}.
   */
  void keep(ClusterMetadata next);

  /** A view with the metadata that nodes store with it (W4). */
  default StoredView kept(View view) {
    ClusterMetadata metadata = metadata();
    return new StoredView(
        id(),
        view,
        former(),
        metadata.registrations(),
        metadata.forcedNodeId(),
        metadata.wireVersion());
  }

  /** What was last recorded about a node's directory. */
  LastSeen lastSeen(int nodeId);

  /** Records what a node's directory contains. Returns without waiting for the disk. */
  void note(int nodeId, LastSeen seen);
}
