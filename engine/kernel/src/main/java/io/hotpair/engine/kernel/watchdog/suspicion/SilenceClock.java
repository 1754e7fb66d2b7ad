package io.hotpair.engine.kernel.watchdog.suspicion;

/**
 * The clock by which the watchdog measures how long a node has been silent. It advances in real
 * time, but stops shortly after the last message from any node. If all nodes are silent, the
 * watchdog itself was probably stalled or partitioned, and that time must not count against a node
 * (P10). After a stall, each node's timeout resumes instead of restarting, so a watchdog that
 * stalls repeatedly still detects dead nodes.
 *
 * <p>There is one exception. A heartbeat can prove that the watchdog missed no message during a
 * gap: the sender's heartbeat numbers are consecutive, and the sender's own clock shows the same
 * gap. This clock then advances by the part of the gap in which the watchdog was polling. Without
 * this exception, failures would be detected late when the surviving nodes share cores and send
 * heartbeats several milliseconds apart.
 */
final class SilenceClock {
  private final long stallNs;
  private long audibleNs;
  private long heardAtNs;
  private long listenedNs;

  SilenceClock(long stallNs, long nowNs) {
    this.stallNs = stallNs;
    heardAtNs = nowNs;
  }

  /**
   * Records a message from any node.
   *
   * @param sentNothingNs how long that node is known to have sent nothing before this message, or 0
   *     if unknown
   */
  void onHeard(long sentNothingNs, long nowNs) {
    long provedNs = Math.min(sentNothingNs, listenedNs);
    audibleNs += Math.max(0, Math.min(nowNs - heardAtNs, Math.max(stallNs, provedNs)));
    heardAtNs = nowNs;
    listenedNs = 0;
  }

  /** Records that the watchdog polled for messages, {@code afterNs} after its previous poll. */
  void onLook(long afterNs) {
    listenedNs += Math.min(afterNs, stallNs);
  }

  /** Returns this clock's time. The result is monotonic as long as {@code nowNs} is. */
  long at(long nowNs) {
    return audibleNs + Math.max(0, Math.min(nowNs - heardAtNs, stallNs));
  }

  /** Returns the real time since the last message from any node. */
  long allSilentNs(long nowNs) {
    return nowNs - heardAtNs;
  }
}
