package io.hotpair.transport.socket;

/**
 * Decides whether receive offload pays for a socket. Only JNA can read with the offload, and that
 * slows every read. The offload saves a system call for each datagram that arrives in a burst.
 *
 * <p>The decision follows each window of datagrams. Between its two limits it stays as it is, so
 * that a short backlog switches nothing. Not thread-safe.
 */
final class OffloadDemand {
  static final int WINDOW = 256;
  static final int WORTHWHILE = WINDOW / 4;

  private int datagrams;
  private int inBursts;
  private boolean isWanted = true;

  /** Counts a datagram. {@code continuesBurst} is true if the offload saves its system call. */
  void onDatagram(boolean continuesBurst) {
    inBursts += continuesBurst ? 1 : 0;
    if (++datagrams == WINDOW) {
      isWanted = inBursts >= (isWanted ? 1 : WORTHWHILE);
      datagrams = 0;
      inBursts = 0;
    }
  }

  /** Keeps the offload until a further window has ended. */
  void renew() {
    isWanted = true;
  }

  boolean isWanted() {
    return isWanted;
  }
}
