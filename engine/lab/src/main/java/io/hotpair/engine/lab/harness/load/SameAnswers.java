package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.process.standalone.StateWatch;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Notices that all operations get the same answer. A client has no other sign that the state never
 * changes.
 */
public final class SameAnswers implements LoadObserver {
  private final UnsafeBuffer first = new UnsafeBuffer(0, 0);
  private final UnsafeBuffer next = new UnsafeBuffer(0, 0);
  private long count;
  private boolean hasDifference;

  @Override
  public void onAnswer(
      long clientSequence, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {
    if (count++ == 0) {
      first.wrap(new byte[length]);
      first.putBytes(0, buffer, offset, length);
    } else if (!hasDifference) {
      next.wrap(buffer, offset, length);
      hasDifference = !next.equals(first);
    }
  }

  /** Returns the warning, if one is due. Call this after the load. */
  public Optional<String> warning() {
    return hasDifference || count < 2
        ? Optional.empty()
        : Optional.of(
            "WARNING: ALL OPERATIONS GOT THE SAME ANSWER. If it is a rejection, the state never changed. "
                + StateWatch.REMEDY);
  }
}
