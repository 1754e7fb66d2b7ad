package io.hotpair.engine.simulation;

import io.hotpair.transport.sbe.MessageHeaderDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One encoded message in the simulated network. It never changes, so all receivers share it.
 *
 * @param clusterId with which the sender stamped it.
 * @param buffer contains exactly the message.
 */
record Frame(StreamType stream, long clusterId, UnsafeBuffer buffer) {
  private static final int NO_TEMPLATE = -1;

  /** The SBE template id. A live record has no message header, and so no template. */
  int templateId() {
    int offset = MessageHeaderDecoder.templateIdEncodingOffset();
    return stream == StreamType.RECORDS
        ? NO_TEMPLATE
        : Short.toUnsignedInt(buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN));
  }

  boolean is(int templateId) {
    return templateId() == templateId;
  }

  int length() {
    return buffer.capacity();
  }

  /** A frame with the same content, which the caller may edit before it is delivered. */
  Frame copy() {
    return with(buffer, length());
  }

  /** A frame of the same stream and cluster with other content. */
  Frame with(DirectBuffer content, int length) {
    byte[] bytes = new byte[length];
    content.getBytes(0, bytes);
    return new Frame(stream, clusterId, new UnsafeBuffer(bytes));
  }

  Frame from(long otherClusterId) {
    return new Frame(stream, otherClusterId, buffer);
  }
}
