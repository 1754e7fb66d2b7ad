package io.hotpair.transport.frame;

import java.util.Map;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Has a stream for each receiver, and writes to the one that was addressed last. All streams have
 * the same lengths. Not thread-safe. It does not allocate.
 */
public final class AddressedSink implements FrameSink {
  private final Int2ObjectHashMap<FrameSink> byId = new Int2ObjectHashMap<>();
  private final FrameSink[] all;
  private int targetId = ALL;

  /** Creates the sink from at least one stream. The keys are the receivers' ids. */
  public AddressedSink(Map<Integer, ? extends FrameSink> sinks) {
    byId.putAll(sinks);
    all = sinks.values().toArray(FrameSink[]::new);
  }

  @Override
  public void address(int receiverId) {
    targetId = receiverId;
  }

  @Override
  public SendResult offer(DirectBuffer frame, int offset, int length) {
    return offer(frame, 0, frame, offset, length);
  }

  /** A frame for all receivers counts as sent if any stream has taken it. */
  @Override
  public SendResult offer(
      DirectBuffer prefix, int prefixLength, DirectBuffer payload, int offset, int length) {
    SendResult result = SendResult.NOT_CONNECTED;
    FrameSink target = byId.get(targetId);
    for (FrameSink sink : all) {
      if (targetId == ALL || sink == target) {
        SendResult own = sink.offer(prefix, prefixLength, payload, offset, length);
        if (result != SendResult.SENT) {
          result = own;
        }
      }
    }
    return result;
  }

  @Override
  public int maxPayloadLength() {
    return all[0].maxPayloadLength();
  }

  @Override
  public int termLength() {
    return all[0].termLength();
  }

  @Override
  public long position() {
    FrameSink target = byId.get(targetId);
    return target == null ? 0 : target.position();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(all);
  }
}
