package io.hotpair.transport;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;
import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import java.nio.ByteBuffer;
import java.util.BitSet;

/**
 * The parameters and frame boundaries of one stream that a socket receives.
 *
 * <p>Well-formed datagrams are not enough. Aeron copies each one to the term offset that it states,
 * so a sender can overlap two of them and make a subscriber read payload bytes as a frame header.
 * This class remembers which slots of the last term length hold payload, and refuses a frame that
 * begins or ends at one of them. A retransmission has the original's boundaries, and passes.
 *
 * <p>Receiver thread only. Allocates one bit for each 32-byte slot of a term, with the first data.
 */
final class InboundStream {
  private final int initialTermId;
  private final int termLength;
  private final int mtuLength;

  /** Indexed by slot in the term; valid for the term length before {@link #highWaterMark}. */
  private BitSet payloadSlots;

  private long highWaterMark;

  /** When the driver last had an image of this stream, or was asked to create one. */
  long activeNs;

  InboundStream(SetupFlyweight setup) {
    initialTermId = setup.initialTermId();
    termLength = setup.termLength();
    mtuLength = setup.mtuLength();
    highWaterMark = position(setup.activeTermId(), setup.termOffset());
  }

  /** Whether a further setup frame describes the same stream. */
  boolean matches(SetupFlyweight setup) {
    return setup.initialTermId() == initialTermId
        && setup.termLength() == termLength
        && setup.mtuLength() == mtuLength;
  }

  /** The highest position that the driver has received or has been told of. */
  long highWaterMark() {
    return highWaterMark;
  }

  /** The stream position at which a datagram of data begins. */
  long position(ByteBuffer datagram) {
    return position(
        LifeFrame.intAt(datagram, DataHeaderFlyweight.TERM_ID_FIELD_OFFSET), termOffset(datagram));
  }

  long position(int termId, int termOffset) {
    int termCount = termId - initialTermId; // term ids wrap around
    return (long) termCount * termLength + termOffset;
  }

  /** Makes a setup frame join the stream at the given position, unless it states a later one. */
  void joinNoEarlierThan(long position, SetupFlyweight setup) {
    long termCount = position / termLength;
    if (position > position(setup.activeTermId(), setup.termOffset())
        && termCount <= Integer.MAX_VALUE) {
      setup.activeTermId(initialTermId + (int) termCount);
      setup.termOffset((int) (position % termLength));
    }
  }

  /** Whether a datagram of data that has passed {@link DatagramCheck} fits into this stream. */
  boolean fits(ByteBuffer datagram) {
    int length = datagram.position();
    int termOffset = termOffset(datagram);
    long position = position(datagram);
    if (length > mtuLength || termOffset + length > termLength) {
      return false;
    }
    if (position < Math.max(0, highWaterMark - termLength) || isPayload(position)) {
      return false;
    }
    int index = 0;
    while (index < dataLength(datagram)) {
      int end = index + DatagramCheck.alignedLength(datagram, index);
      if (DatagramCheck.isPadding(datagram, index)) {
        return termOffset + end == termLength; // Hotpair pads only to the end of a term
      }
      if (isPayload(position + end)) {
        return false;
      }
      index = end;
    }
    return true;
  }

  /** Records a datagram that {@link #fits} and that the driver has taken. */
  void onReceived(ByteBuffer datagram) {
    if (payloadSlots == null) {
      payloadSlots = new BitSet(termLength / FRAME_ALIGNMENT);
    }
    int length = dataLength(datagram);
    advanceTo(position(datagram) + length);
    int termOffset = termOffset(datagram);
    int index = 0;
    while (index < length && !DatagramCheck.isPadding(datagram, index)) {
      int end = index + DatagramCheck.alignedLength(datagram, index);
      payloadSlots.set(
          (termOffset + index + HEADER_LENGTH) / FRAME_ALIGNMENT,
          (termOffset + end) / FRAME_ALIGNMENT);
      index = end;
    }
  }

  /** Forgets the previous term's use of the slots up to a position. */
  private void advanceTo(long position) {
    if (position <= highWaterMark) {
      return;
    }
    int from = slot(highWaterMark);
    int to = slot(position);
    if (position - highWaterMark >= termLength) {
      payloadSlots.clear();
    } else if (from < to) {
      payloadSlots.clear(from, to);
    } else {
      payloadSlots.clear(from, termLength / FRAME_ALIGNMENT);
      payloadSlots.clear(0, to);
    }
    highWaterMark = position;
  }

  private boolean isPayload(long position) {
    return position < highWaterMark && payloadSlots != null && payloadSlots.get(slot(position));
  }

  private int slot(long position) {
    return (int) (position & (termLength - 1)) / FRAME_ALIGNMENT;
  }

  /** A heartbeat states a position but carries nothing. */
  private static int dataLength(ByteBuffer datagram) {
    return LifeFrame.intAt(datagram, 0) == 0 ? 0 : datagram.position();
  }

  private static int termOffset(ByteBuffer datagram) {
    return LifeFrame.intAt(datagram, DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET);
  }
}
