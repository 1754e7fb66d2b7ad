package io.hotpair.engine.lab.simulator.network;

import io.hotpair.journal.record.PackLayout;
import io.hotpair.transport.sbe.AnswerBatchDecoder;
import io.hotpair.transport.sbe.CatchUpDecoder;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import io.hotpair.transport.sbe.OfferBatchDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One encoded message in the simulated network. A frame never changes, so all receivers share it.
 *
 * @param clusterId the cluster id that the sender put on the frame.
 * @param buffer contains exactly the message.
 */
public record Frame(StreamType stream, long clusterId, UnsafeBuffer buffer) {
  private static final int NO_TEMPLATE = -1;
  private static final int PACK_COUNT_OFFSET = 6;

  /**
   * Returns the SBE template id. Returns -1 for a frame of the record stream, because such a frame
   * has no message header.
   */
  public int templateId() {
    int offset = MessageHeaderDecoder.templateIdEncodingOffset();
    return stream == StreamType.RECORDS
        ? NO_TEMPLATE
        : Short.toUnsignedInt(buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN));
  }

  public boolean is(int templateId) {
    return templateId() == templateId;
  }

  /** Returns whether the frame is a batch with more than one operation or answer. */
  public boolean hasSeveralEntries() {
    if (hasPack()) {
      return buffer.getShort(recordOffset() + PACK_COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN) > 1;
    }
    return (is(OfferBatchDecoder.TEMPLATE_ID)
            && hasSecondEntry(OfferBatchDecoder.BLOCK_LENGTH, Short.BYTES))
        || (is(AnswerBatchDecoder.TEMPLATE_ID)
            && hasSecondEntry(AnswerBatchDecoder.BLOCK_LENGTH, 2 * Short.BYTES));
  }

  /** Returns whether this is a live or catch-up frame with a batch instead of a record. */
  boolean hasPack() {
    return (stream == StreamType.RECORDS || is(CatchUpDecoder.TEMPLATE_ID))
        && PackLayout.isPack(buffer, recordOffset(), length() - recordOffset());
  }

  /** Returns the offset of the record or batch in a live or catch-up frame. */
  int recordOffset() {
    return stream == StreamType.RECORDS
        ? 0
        : MessageHeaderDecoder.ENCODED_LENGTH
            + CatchUpDecoder.BLOCK_LENGTH
            + CatchUpDecoder.recordHeaderLength();
  }

  private boolean hasSecondEntry(int blockLength, int entryHeaderLength) {
    int first = MessageHeaderDecoder.ENCODED_LENGTH + blockLength + Integer.BYTES;
    return first + entryHeaderLength + buffer.getShort(first, ByteOrder.LITTLE_ENDIAN) < length();
  }

  int length() {
    return buffer.capacity();
  }

  /** Returns a copy, which the caller may edit before it is delivered. */
  Frame copy() {
    return with(buffer, length());
  }

  /** Returns a frame with the same stream and cluster id, and the given content. */
  Frame with(DirectBuffer content, int length) {
    byte[] bytes = new byte[length];
    content.getBytes(0, bytes);
    return new Frame(stream, clusterId, new UnsafeBuffer(bytes));
  }

  public Frame from(long otherClusterId) {
    return new Frame(stream, otherClusterId, buffer);
  }
}
