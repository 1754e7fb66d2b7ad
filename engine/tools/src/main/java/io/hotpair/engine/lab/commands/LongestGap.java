package io.hotpair.engine.lab.commands;

import io.hotpair.engine.lab.harness.load.LoadObserver;
import org.agrona.DirectBuffer;

/** Measures the longest time between two answers, including the warm-up. */
final class LongestGap implements LoadObserver {
  private final LoadObserver next;
  private long offered;
  private long answered;
  private long lastNs;
  private long longestNs;

  LongestGap(LoadObserver next) {
    this.next = next;
  }

  @Override
  public void onOffered(long clientSequence, long atNs) {
    if (offered++ == 0) {
      lastNs = atNs;
    }
    next.onOffered(clientSequence, atNs);
  }

  @Override
  public void onAnswer(
      long clientSequence, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {
    answered++;
    longestNs = Math.max(longestNs, atNs - lastNs);
    lastNs = atNs;
    next.onAnswer(clientSequence, nodeId, atNs, buffer, offset, length);
  }

  @Override
  public void onLatency(long intendedNs, long latencyNs) {
    next.onLatency(intendedNs, latencyNs);
  }

  /** Returns the longest gap. An outage that never ended counts until the end of the load. */
  long nanos(long endNs) {
    return answered < offered ? Math.max(longestNs, endNs - lastNs) : longestNs;
  }
}
