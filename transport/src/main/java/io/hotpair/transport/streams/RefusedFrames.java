package io.hotpair.transport.streams;

import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.SendResult;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The session messages that a full stream has refused, such as keep-alives and requests to close.
 * They go first when there is room again. Busy sessions retry all the time, and would otherwise
 * take every free byte (L5). Not thread-safe.
 */
final class RefusedFrames {
  /** Several for each session that a cluster allows. A repeated message counts once. */
  static final int CAPACITY = 8192;

  /** Each frame with its sender's sink, which adds the cluster id. */
  private final Map<ByteBuffer, FrameSink> frames = new LinkedHashMap<>();

  private final UnsafeBuffer view = new UnsafeBuffer(0, 0);

  /** Keeps a copy of a frame. Returns false if there is no room. */
  boolean add(FrameSink sink, DirectBuffer frame, int offset, int length) {
    if (frames.size() == CAPACITY) {
      return false;
    }
    byte[] copy = new byte[length];
    frame.getBytes(offset, copy);
    frames.putIfAbsent(ByteBuffer.wrap(copy), sink);
    return true;
  }

  /**
   * Sends the frames in order, and returns false if the stream is still full. Without a receiver
   * they are dropped, as any datagram would be.
   */
  boolean send() {
    if (frames.isEmpty()) {
      return true;
    }
    for (var each = frames.entrySet().iterator(); each.hasNext(); ) {
      Map.Entry<ByteBuffer, FrameSink> frame = each.next();
      view.wrap(frame.getKey());
      if (frame.getValue().offer(view, 0, view.capacity()) == SendResult.BACK_PRESSURED) {
        return false;
      }
      each.remove();
    }
    return true;
  }
}
