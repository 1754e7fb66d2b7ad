package io.hotpair.transport;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Hashing;

/**
 * How far a signed stream has been sent. The sender signs a join position into its answer to a
 * receiver's challenge, so that a recorded setup frame cannot rewind the stream. A position here is
 * a term id and a term offset, packed into a long. Sender thread only; allocates nothing.
 */
final class OutboundStream {
  /** How long a setup frame stays valid: time for a receiver to send its challenge. */
  static final long SETUP_VALIDITY_NS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final int SETUP_ACTIVE_TERM_ID_OFFSET = 24;

  private boolean hasSent;
  private long sentPosition;
  private long setupPosition;
  private long setupNs;

  static int termId(long position) {
    return (int) (position >> Integer.SIZE);
  }

  static int termOffset(long position) {
    return (int) position;
  }

  /** Whether a setup frame has been sent. Every stream begins with one. */
  boolean hasSent() {
    return hasSent;
  }

  /**
   * The earliest position at which a receiver may join. A receiver that reacts to a recent setup
   * frame joins there, and so misses nothing that was sent to faster receivers meanwhile.
   */
  long joinPosition(long nowNs) {
    return nowNs - setupNs < SETUP_VALIDITY_NS ? setupPosition : sentPosition;
  }

  /** Records a setup frame, data or a heartbeat, between the buffer's position and limit. */
  void onSent(ByteBuffer datagram, long nowNs) {
    int start = datagram.position();
    int termOffset =
        LifeFrame.intAt(datagram, start + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET);
    if (DatagramKind.at(datagram, start) == HeaderFlyweight.HDR_TYPE_SETUP) {
      int termId = LifeFrame.intAt(datagram, start + SETUP_ACTIVE_TERM_ID_OFFSET);
      setupPosition = Hashing.compoundKey(termId, termOffset);
      sentPosition = setupPosition;
      setupNs = nowNs;
      hasSent = true;
      return;
    }
    int termId = LifeFrame.intAt(datagram, start + DataHeaderFlyweight.TERM_ID_FIELD_OFFSET);
    long end = Hashing.compoundKey(termId, termOffset + lengthInTerm(datagram));
    if (end - sentPosition > 0) { // term ids wrap around, and retransmissions lie behind
      sentPosition = end;
    }
  }

  /** Padding takes more of the term than of the datagram, and a heartbeat takes nothing. */
  private static int lengthInTerm(ByteBuffer datagram) {
    int length = 0;
    while (length < datagram.remaining()) {
      int frameLength = DatagramCheck.alignedLength(datagram, datagram.position() + length);
      if (frameLength <= 0 || frameLength > DriverSettings.MAX_TERM_LENGTH) {
        break;
      }
      length += frameLength;
    }
    return length;
  }
}
