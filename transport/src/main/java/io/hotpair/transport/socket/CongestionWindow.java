package io.hotpair.transport.socket;

/**
 * How many bytes a receiver lets its sender have in flight (N5). A window that exceeds a narrow
 * link's queue loses much of each burst, and the link then carries mostly retransmissions.
 *
 * <p>A round is one window of data, so no clock is needed. The window grows by half in each round
 * until the first loss. A round with a loss shrinks it by a quarter. It then grows by one datagram,
 * by two, and so on, so that it stays near a link's limit, but recovers quickly from a random loss.
 * Not thread-safe.
 */
final class CongestionWindow {
  private static final int INITIAL_LENGTH = 64 << 10;
  private static final int MIN_DATAGRAMS = 8;

  private enum Phase {
    STARTING,
    /** The sender may not know of the smaller window yet, so further losses do not count. */
    RECOVERING,
    GROWING
  }

  private final int min;
  private final int max;
  private final int datagramLength;
  private Phase phase = Phase.STARTING;
  private long length;
  private long step;
  private long roundEnd;

  private CongestionWindow(int min, int max, int datagramLength) {
    this.min = min;
    this.max = max;
    this.datagramLength = datagramLength;
    length = Math.max(min, Math.min(max, INITIAL_LENGTH));
  }

  static CongestionWindow adaptive(int max, int datagramLength) {
    return new CongestionWindow(Math.min(max, MIN_DATAGRAMS * datagramLength), max, datagramLength);
  }

  static CongestionWindow fixed(int length) {
    return new CongestionWindow(length, length, 0);
  }

  /**
   * Adapts the window.
   *
   * @param position the stream's position up to which no data is missing.
   * @param hasLoss whether a new gap has been found.
   */
  void onProgress(long position, boolean hasLoss) {
    boolean isRoundOver = position >= roundEnd;
    if (hasLoss && (phase != Phase.RECOVERING || isRoundOver)) {
      phase = Phase.RECOVERING;
      roundEnd = position + length;
      length = Math.max(min, length - length / 4);
      step = 0;
    } else if (isRoundOver) {
      if (phase != Phase.STARTING) {
        phase = Phase.GROWING;
      }
      step = phase == Phase.STARTING ? length / 2 : Math.min(length / 2, step + datagramLength);
      length = Math.min(max, length + step);
      roundEnd = position + length;
    }
  }

  int length() {
    return (int) length;
  }
}
