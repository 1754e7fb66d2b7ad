package io.hotpair.engine.lab.simulator.network;

import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.Sizes;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.SendResult;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The sending end of a simulated stream. It enforces the size limits of an Aeron publication. */
public final class SimSink implements FrameSink {
  /** The payload of a datagram with the default MTU. */
  public static final int MAX_PAYLOAD_LENGTH = Sizes.USUAL_DATAGRAM;

  private static final int MAX_MESSAGE_LENGTH = Sizes.Streams.USUAL.termLength() / 8;

  private final StreamType stream;
  private final Sizes.Streams lengths;
  private final ClusterId cluster;
  private final Function<Frame, SendResult> network;
  private long position;

  public SimSink(
      StreamType stream,
      Sizes.Streams lengths,
      ClusterId cluster,
      Function<Frame, SendResult> network) {
    this.stream = stream;
    this.lengths = lengths;
    this.cluster = cluster;
    this.network = network;
  }

  @Override
  public SendResult offer(DirectBuffer frame, int offset, int length) {
    return offer(frame, 0, frame, offset, length);
  }

  @Override
  public SendResult offer(
      DirectBuffer prefix, int prefixLength, DirectBuffer payload, int offset, int length) {
    // Receivers do not reassemble control frames.
    boolean isControl = stream == StreamType.CONTROL || stream == StreamType.ACKS;
    int limit = isControl ? MAX_PAYLOAD_LENGTH : MAX_MESSAGE_LENGTH;
    int total = prefixLength + length;
    if (total > limit) {
      throw new Violation(
          Violation.UNBOUNDED, "a " + stream + " frame has " + total + " bytes, limit " + limit);
    }
    byte[] bytes = new byte[total];
    prefix.getBytes(0, bytes, 0, prefixLength);
    payload.getBytes(offset, bytes, prefixLength, length);
    SendResult result = network.apply(new Frame(stream, cluster.get(), new UnsafeBuffer(bytes)));
    position += result == SendResult.SENT ? total : 0;
    return result;
  }

  @Override
  public int maxPayloadLength() {
    return lengths.datagramLength();
  }

  @Override
  public int termLength() {
    return lengths.termLength();
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public void close() {
    // The network keeps no state for a sender.
  }
}
