package io.hotpair.engine.kernel.node.pipeline;

import java.util.function.LongSupplier;

/**
 * Sizes a joining replica's requests for records (J3). A client may have more operations in flight
 * than the ring has room for catch-up, so requests that fit the ring can lose the race. The surplus
 * waits in the stream's buffer instead. A request is limited by that buffer, and by what the
 * replica has recently consumed, so that a stalled replica stops requesting.
 */
final class ReadAhead {
  static final long PERIOD_NS = 100_000_000;

  /** The headers and the average padding of a catch-up frame. */
  private static final int FRAME_OVERHEAD = 84;

  private final LongSupplier windowBytes;
  private long sinceNs;
  private long records;
  private long bytes;
  private long length;

  ReadAhead(LongSupplier windowBytes, long nowNs) {
    this.windowBytes = windowBytes;
    sinceNs = nowNs;
  }

  /** Notes a catch-up frame, and how many of its records were accepted. */
  void onFrame(int frameLength, long accepted) {
    bytes += frameLength + FRAME_OVERHEAD;
    records += accepted;
  }

  void onTime(long nowNs) {
    if (nowNs - sinceNs >= PERIOD_NS) {
      // One and a half requests are in flight.
      length =
          bytes == 0 ? 0 : Math.min(2 * records, windowBytes.getAsLong() * 2 / 3 * records / bytes);
      sinceNs = nowNs;
      records = 0;
      bytes = 0;
    }
  }

  /** Returns how many records may be requested regardless of the room in the ring. */
  long length() {
    return length;
  }
}
