package io.hotpair.gateway.mold;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** What a feed has done since its start. Each count has one writer, and any thread may read it. */
public final class FeedCounts {
  final AtomicLong messages = new AtomicLong();
  final AtomicLong packets = new AtomicLong();
  final AtomicLong emptied = new AtomicLong();
  final AtomicLong skipped = new AtomicLong();
  final AtomicLong fromMemory = new AtomicLong();
  final AtomicLong fromLog = new AtomicLong();
  final AtomicLong ignored = new AtomicLong();
  final AtomicLong dropped = new AtomicLong();

  FeedCounts() {}

  static void increment(AtomicLong count) {
    count.setRelease(count.getPlain() + 1);
  }

  public long messages() {
    return messages.get();
  }

  /** Includes the heartbeats, but not the answers to re-requests. */
  public long packets() {
    return packets.get();
  }

  /** Returns the number of outputs that were too long for a datagram. */
  public long emptied() {
    return emptied.get();
  }

  /** Returns the number of outputs that a running publisher has not sent. */
  public long skipped() {
    return skipped.get();
  }

  /** Returns the number of re-requests with each result. */
  public Map<String, Long> requests() {
    return new TreeMap<>(
        Map.of(
            "memory",
            fromMemory.get(),
            "log",
            fromLog.get(),
            "ignored",
            ignored.get(),
            "dropped",
            dropped.get()));
  }
}
