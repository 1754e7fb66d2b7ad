package io.hotpair.transport.socket;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;
import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.hotpair.transport.channel.DriverSettings;
import java.nio.ByteBuffer;
import java.util.BitSet;

/**
 * Tracks the parameters and frame boundaries of one stream that a socket receives.
 *
 * <p>Validating each datagram alone is not enough. Aeron copies a datagram to the term offset in
 * its header. A sender could therefore overlap two datagrams, and make a subscriber read payload
 * bytes as a frame header. This class records which slots in the last term length hold payload, and
 * refuses a frame that begins or ends at such a slot. A retransmission passes, because it has the
 * same boundaries as the original.
 *
 * <p>Use it only on the receiver thread. When the first data arrives, it allocates one bit for each
 * 32-byte slot of a term.
 */
public final class InboundStream {
  /** Why the driver has no image for the sender's data. */
  private enum Absence {
    NONE,
    /** The image has timed out, and the sender has then continued at the high-water mark. */
    PAUSE,
    /** Datagrams were lost, or the subscription was closed. */
    OTHER
  }

  private final int initialTermId;
  private final int termLength;
  private final int mtuLength;

  /**
   * One bit for each slot of a term. The bits describe the last term length of data before {@link
   * #highWaterMark}.
   */
  private BitSet payloadSlots;

  private long highWaterMark;

  /** When the driver last had an image of this stream, or was asked to create one. */
  long activeNs;

  /** When the driver last stored a datagram of this stream. */
  long storedNs;

  /**
   * Whether the sender has outrun the driver's image, as it does if the subscriber does not read.
   */
  boolean isUnread;

  private Absence absence = Absence.NONE;

  final RepairRequests repairs;

  public InboundStream(SetupFlyweight setup) {
    initialTermId = setup.initialTermId();
    termLength = setup.termLength();
    mtuLength = setup.mtuLength();
    repairs = new RepairRequests(mtuLength);
    highWaterMark = position(setup.activeTermId(), setup.termOffset());
  }

  /** Returns whether another setup frame has this stream's parameters. */
  boolean matches(SetupFlyweight setup) {
    return setup.initialTermId() == initialTermId
        && setup.termLength() == termLength
        && setup.mtuLength() == mtuLength;
  }

  /**
   * Returns the highest position that the driver has received data for, or that the sender has
   * announced.
   */
  long highWaterMark() {
    return highWaterMark;
  }

  /** Returns the stream position at which a data datagram begins. */
  long position(ByteBuffer datagram) {
    return position(
        LifeFrame.intAt(datagram, DataHeaderFlyweight.TERM_ID_FIELD_OFFSET), termOffset(datagram));
  }

  long position(int termId, int termOffset) {
    int termCount = termId - initialTermId; // term ids wrap around
    return (long) termCount * termLength + termOffset;
  }

  /**
   * Rewrites a setup frame so that the receiver joins at the given position, unless the frame
   * already has a later position.
   */
  void joinNoEarlierThan(long position, SetupFlyweight setup) {
    if (position > position(setup.activeTermId(), setup.termOffset())) {
      joinAt(position, setup);
    }
  }

  /** Notes a datagram that was dropped because the driver has no image. */
  void onMissed(ByteBuffer datagram, long nowNs) {
    if (absence == Absence.NONE) {
      boolean isPause =
          payloadSlots != null
              && position(datagram) == highWaterMark
              && nowNs - storedNs >= DriverSettings.IMAGE_LIVENESS_TIMEOUT_NS;
      absence = isPause ? Absence.PAUSE : Absence.OTHER;
    }
  }

  /**
   * Rewrites the setup frame of a sender that has only paused, so that the new image begins where
   * the last one ended. The sender then retransmits what it has sent since, without a timeout.
   */
  void joinAtPause(SetupFlyweight setup, long nowNs) {
    boolean isRecent =
        nowNs - storedNs <= InboundStreams.EXPIRY_NS; // or the data may have been withheld
    long missed = position(setup.activeTermId(), setup.termOffset()) - highWaterMark;
    if (absence == Absence.PAUSE && isRecent && missed > 0 && missed <= termLength / 4) {
      joinAt(highWaterMark, setup);
    }
  }

  private void joinAt(long position, SetupFlyweight setup) {
    long termCount = position / termLength;
    if (termCount <= Integer.MAX_VALUE) {
      setup.activeTermId(initialTermId + (int) termCount);
      setup.termOffset((int) (position % termLength));
    }
  }

  int mtuLength() {
    return mtuLength;
  }

  /** Rewrites a datagram that is too far ahead into a heartbeat that is a step closer to it. */
  void toHeartbeatAhead(ByteBuffer datagram, DataHeaderFlyweight header) {
    long position = Math.min(position(datagram), highWaterMark + termLength / 4);
    header
        .termId(initialTermId + (int) (position / termLength))
        .termOffset((int) (position % termLength))
        .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
        .headerType(DataHeaderFlyweight.HDR_TYPE_DATA)
        .frameLength(0);
    datagram.position(HEADER_LENGTH);
  }

  /**
   * Returns whether a data datagram is consistent with this stream. The datagram must have passed
   * {@link DatagramCheck}.
   */
  public boolean fits(ByteBuffer datagram) {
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

  /** Records a datagram that {@link #fits} and that the driver has accepted. */
  public void onReceived(ByteBuffer datagram) {
    absence = Absence.NONE;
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

  /** Advances the high-water mark, and clears the slots that still describe the previous term. */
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

  /** Returns the length of a datagram's data. A heartbeat has a position but no data. */
  private static int dataLength(ByteBuffer datagram) {
    return LifeFrame.intAt(datagram, 0) == 0 ? 0 : datagram.position();
  }

  private static int termOffset(ByteBuffer datagram) {
    return LifeFrame.intAt(datagram, DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET);
  }
}
