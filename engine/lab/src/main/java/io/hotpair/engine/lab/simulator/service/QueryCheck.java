package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.service.ReplicatedService;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Finds a query that changes the snapshot, which the service's digest may not cover. */
final class QueryCheck {
  /** A larger snapshot surrounds only every second query, or every third, and so on. */
  private static final int BYTES_PER_QUERY = 16 << 10;

  private final UserService supply;
  private long unchecked;

  QueryCheck(UserService supply) {
    this.supply = supply;
  }

  /** Runs a query, and returns whether it has changed the state. */
  boolean isChangedBy(Runnable query, ReplicatedState state) {
    if (unchecked-- > 0) {
      query.run();
      return false;
    }
    List<ByteBuffer> before = framesOf(state);
    unchecked = before.stream().mapToLong(ByteBuffer::capacity).sum() / BYTES_PER_QUERY;
    query.run();
    List<ByteBuffer> after = framesOf(state);
    if (after.equals(before)) {
      return false;
    }
    // A new instance drops padding. A time of writing would differ in the last snapshot, too.
    List<ByteBuffer> expected = rewritten(before);
    return !rewritten(after).equals(expected) && rewritten(before).equals(expected);
  }

  private static List<ByteBuffer> framesOf(ReplicatedState state) {
    List<ByteBuffer> frames = new ArrayList<>();
    state.writeSnapshot((buffer, offset, length) -> {
      byte[] frame = new byte[length];
      buffer.getBytes(offset, frame);
      frames.add(ByteBuffer.wrap(frame));
    });
    return frames;
  }

  private List<ByteBuffer> rewritten(List<ByteBuffer> frames) {
    ReplicatedService service = supply.create();
    try {
      ReplicatedState state = new ReplicatedState(service, AnswerOutput.NONE, 1);
      Iterator<ByteBuffer> rest = frames.iterator();
      state.readSnapshot(handler -> {
        boolean hasFrame = rest.hasNext();
        if (hasFrame) {
          UnsafeBuffer frame = new UnsafeBuffer(rest.next());
          handler.frame(frame, 0, frame.capacity());
        }
        return hasFrame;
      });
      return framesOf(state);
    } finally {
      supply.discard(service);
    }
  }
}
