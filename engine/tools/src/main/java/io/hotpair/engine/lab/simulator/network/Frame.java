package io.hotpair.engine.lab.simulator.network;

import io.hotpair.transport.sbe.MessageHeaderDecoder;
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
