package io.hotpair.engine.kernel.model;

/** Estimates a round trip and its variation, as TCP does (RFC 6298). Not thread-safe. */
public final class RoundTrip {
  private long smoothedNs;
  private long variationNs;

  public void onSample(long sampleNs) {
    if (smoothedNs == 0) {
      smoothedNs = sampleNs;
      variationNs = sampleNs / 2;
      return;
    }
    // One failover or stall must not lengthen the timeout for the next dozens of requests.
    long errorNs = Math.min(sampleNs, 2 * timeoutNs()) - smoothedNs;
    variationNs += (Math.abs(errorNs) - variationNs) / 4;
    smoothedNs += errorNs / 8;
  }

  /** Returns the time after which a response is unusually late, or 0 before the first sample. */
  public long timeoutNs() {
    return smoothedNs + Math.max(smoothedNs / 4, 4 * variationNs);
  }
}
