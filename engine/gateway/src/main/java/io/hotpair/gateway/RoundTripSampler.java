package io.hotpair.gateway;

/** Times every seventh operation of one connection. Used on the gateway's thread. */
final class RoundTripSampler {
  /** A prime, so that the samples do not fall on the same operation of a client's every batch. */
  private static final int INTERVAL = 7;

  /** Beyond this many samples, a new one replaces the oldest. */
  private static final int MAX_IN_FLIGHT = 1024;

  private final RoundTrips histogram;
  private final long[] numbers;
  private final long[] sentNs;

  RoundTripSampler(RoundTrips histogram, int maxInFlight) {
    this.histogram = histogram;
    numbers = new long[Math.min(maxInFlight / INTERVAL + 1, MAX_IN_FLIGHT)];
    sentNs = new long[numbers.length];
  }

  private int indexOf(long number) {
    return (int) (number / INTERVAL % numbers.length);
  }

  /**
   * Call this before each attempt to pass the operation on, because the attempt may transmit it.
   */
  void onSending(long number) {
    if (number % INTERVAL == 0) {
      numbers[indexOf(number)] = number;
      sentNs[indexOf(number)] = System.nanoTime();
    }
  }

  /** Ignores the cached answer to an operation of an earlier connection. */
  void onAnswer(long number) {
    if (number % INTERVAL == 0 && numbers[indexOf(number)] == number) {
      numbers[indexOf(number)] = 0;
      histogram.add(System.nanoTime() - sentNs[indexOf(number)]);
    }
  }
}
