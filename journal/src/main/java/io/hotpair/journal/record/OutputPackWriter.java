package io.hotpair.journal.record;

import static io.hotpair.journal.record.OutputPackLayout.HAS_BYTES;
import static io.hotpair.journal.record.OutputPackLayout.HAS_CAUSE;
import static io.hotpair.journal.record.OutputPackLayout.HAS_EPOCH;
import static io.hotpair.journal.record.OutputPackLayout.HAS_GAP;
import static io.hotpair.journal.record.OutputPackLayout.HAS_PREVIOUS_EPOCH;
import static io.hotpair.journal.record.OutputPackLayout.HAS_STREAM;

import java.util.Arrays;

/**
 * Packs outputs, for storage or for a subscriber. A pack stores only what differs from one output
 * to the next. Not thread-safe. It does not allocate.
 */
public final class OutputPackWriter extends PackWriter {
  // The fields of the last output in the pack.
  private long madeBy;
  private long timestampNs;
  private long stream;
  private long number;
  private long mark;
  private int payloadOffset;
  private int payloadLength;

  /** Creates an empty pack that grows to at most {@code maxLength} bytes. */
  public OutputPackWriter(int maxLength) {
    this(maxLength, PackLayout.MAX_LENGTH);
  }

  /** Creates a writer whose packs exceed {@code ceiling} bytes only with a single output. */
  public OutputPackWriter(int maxLength, int ceiling) {
    super(PackLayout.OUTPUTS, maxLength, ceiling);
  }

  /**
   * Adds an output that {@linkplain OutputRecord#isPackable can be packed}. An empty pack always
   * has room.
   *
   * @return false if the pack has no room for the output, and is therefore unchanged.
   */
  public boolean add(OutputRecord output) {
    if (begin(output.epoch, output.position, output.length)) {
      resetBefore(output.position);
    }
    int flagsIndex = index++;
    int flags =
        putPositionAndEpochs(output) | putCause(output) | putStream(output) | putPayload(output);
    if (!end(output.epoch, output.position)) {
      return false;
    }
    bytes[flagsIndex] = (byte) flags;
    if ((flags & HAS_BYTES) != 0) {
      payloadOffset = index - output.length;
      payloadLength = output.length;
    }
    madeBy = output.madeBy;
    timestampNs = output.timestampNs;
    stream = output.stream;
    number = output.number;
    mark = output.mark;
    return true;
  }

  private void resetBefore(long position) {
    lastSequence = position - 1;
    lastEpoch = 0;
    madeBy = 0;
    timestampNs = 0;
    stream = 0;
    number = 0;
    mark = 0;
    payloadLength = 0;
  }

  private int putPositionAndEpochs(OutputRecord output) {
    int flags = 0;
    if (output.position != lastSequence + 1) {
      flags |= HAS_GAP;
      putVarint(output.position - lastSequence);
    }
    if (output.epoch != lastEpoch) {
      flags |= HAS_EPOCH;
      putVarint(output.epoch);
    }
    if (output.previousEpoch != output.epoch) {
      flags |= HAS_PREVIOUS_EPOCH;
      putVarint(output.previousEpoch);
    }
    return flags;
  }

  private int putCause(OutputRecord output) {
    if (output.madeBy == madeBy && output.timestampNs == timestampNs) {
      return 0;
    }
    putVarint(output.madeBy - madeBy);
    putVarint(output.timestampNs - timestampNs);
    return HAS_CAUSE;
  }

  private int putStream(OutputRecord output) {
    if (output.stream == stream
        && output.number == number + 1
        && output.previous == lastSequence
        && output.mark == mark) {
      return 0;
    }
    putVarint(PackLayout.zigzag(output.stream));
    putVarint(output.number);
    putVarint(output.position - output.previous);
    putVarint(output.position - output.mark);
    return HAS_STREAM;
  }

  /** Bytes that go to several streams in a row, such as a fill and its drop copy, are kept once. */
  private int putPayload(OutputRecord output) {
    int from = output.offset;
    if (output.length == payloadLength
        && Arrays.equals(
            output.bytes,
            from,
            from + payloadLength,
            bytes,
            payloadOffset,
            payloadOffset + payloadLength)) {
      return 0;
    }
    putVarint(output.length);
    System.arraycopy(output.bytes, from, bytes, index, output.length);
    index += output.length;
    return HAS_BYTES;
  }
}
