package io.hotpair.transport.socket;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.hotpair.transport.channel.DriverSettings;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Hashing;

/**
 * Tracks how far a signed stream has been sent. The sender includes a join position in its signed
 * response to a receiver's challenge, so that a replayed setup frame cannot rewind the stream. A
 * position here is a term id and a term offset, packed into a long. Use it only on the sender
 * thread. It does not allocate.
 */
final class OutboundStream {
  /** How long a setup frame stays valid. A receiver has this long to send its challenge. */
  static final long SETUP_VALIDITY_NS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final int SETUP_ACTIVE_TERM_ID_OFFSET = 24;

  final Burst burst;
  private boolean hasSent;
  private long sentPosition;
  private long setupPosition;
  private long setupNs;

  OutboundStream(Burst burst) {
    this.burst = burst;
  }

  static int termId(long position) {
    return (int) (position >> Integer.SIZE);
  }

  static int termOffset(long position) {
    return (int) position;
  }

  /** Returns whether a setup frame has been sent. Every stream begins with a setup frame. */
  boolean hasSent() {
    return hasSent;
  }

  /**
   * Returns the earliest position at which a receiver may join. After a recent setup frame, this is
   * the position in that frame. The receiver then misses nothing that was sent to faster receivers
   * in the meantime.
   */
  long joinPosition(long nowNs) {
    return nowNs - setupNs < SETUP_VALIDITY_NS ? setupPosition : sentPosition;
  }

  /**
   * Records that a setup frame, data or a heartbeat was sent. The datagram lies between the
   * buffer's position and its limit.
   */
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
    if (end - sentPosition > 0) { // term ids wrap, and retransmissions have older positions
      sentPosition = end;
    }
  }

  /**
   * Returns the number of term bytes that a datagram covers. Padding covers more bytes than are
   * sent, and a heartbeat covers none.
   */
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
