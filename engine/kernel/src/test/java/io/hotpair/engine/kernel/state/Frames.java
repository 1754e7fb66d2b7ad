package io.hotpair.engine.kernel.state;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Snapshots of a replicated state, in memory. */
public final class Frames {
  private Frames() {}

  static List<byte[]> of(ReplicatedState state) {
    List<byte[]> frames = new ArrayList<>();
    state.writeSnapshot((buffer, offset, length) -> {
      byte[] frame = new byte[length];
      buffer.getBytes(offset, frame);
      frames.add(frame);
    });
    return frames;
  }

  /** Restores a state from a snapshot of another one. */
  public static void copy(ReplicatedState from, ReplicatedState to) {
    Iterator<byte[]> frames = of(from).iterator();
    to.readSnapshot(handler -> {
      if (!frames.hasNext()) {
        return false;
      }
      byte[] frame = frames.next();
      handler.frame(new UnsafeBuffer(frame), 0, frame.length);
      return true;
    });
  }
}
