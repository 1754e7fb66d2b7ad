package io.hotpair.engine.kernel.node.ring;

import com.lmax.disruptor.Sequence;
import java.util.Arrays;

/**
 * Counts the local requests in a ring. They may fill an eighth of it, because a standby also needs
 * room for the records from the primary's ring. Used on the sequencing thread.
 */
final class RequestShare {
  private final Sequence applied;

  /** The ring positions of the latest requests. */
  private final long[] positions;

  private final int quarter;
  private long claimed;

  RequestShare(int ringSize, Sequence applied) {
    this.applied = applied;
    positions = new long[Math.max(1, ringSize / 8)];
    quarter = positions.length / 4;
    Arrays.fill(positions, applied.get());
  }

  /** Queries leave a quarter of the share to logins, probes and resent answers. */
  boolean hasRoom(boolean isQuery) {
    return !areWaiting(isQuery ? positions.length - quarter : positions.length);
  }

  /**
   * Returns how many free slots a standby's records must leave. Records are polled first, so they
   * would otherwise take every slot that a slow service frees.
   */
  int reserved() {
    return areWaiting(quarter) ? 0 : quarter;
  }

  void onClaimed(long position) {
    positions[indexOf(claimed++)] = position;
  }

  private boolean areWaiting(int count) {
    return positions[indexOf(claimed - count)] > applied.get();
  }

  private int indexOf(long request) {
    return (int) request & (positions.length - 1);
  }
}
