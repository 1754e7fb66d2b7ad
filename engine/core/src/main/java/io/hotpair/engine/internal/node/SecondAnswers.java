package io.hotpair.engine.internal.node;

import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.BufferUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * One node's answer is enough. So a node leaves it to the one that is first by the view, if a
 * client says that another node's answers reach it before this one's, and gives only what the
 * client has not said to have after a while. All of it at once if this node is the first now.
 *
 * <p>What clients say is a hint, no part of the replicated state: where it is lost, or nobody says
 * it, they get two answers. Apply thread, but for {@link #onAnswered}.
 */
final class SecondAnswers {
  private static final int ANSWERED = 1;
  private static final int CAPACITY = 1 << 14;
  private static final int CLIENT_SEQUENCE = Long.BYTES;
  private static final int IS_OWN = 2 * Long.BYTES;
  private static final int LENGTH = IS_OWN + Byte.BYTES;

  private final Long2ObjectHashMap<SessionEgress> egresses;
  private final SharedRole sharedRole;
  private final NanoClock clock;
  private final long afterNs;
  private final Queue<SessionEgress> waiting = new ArrayDeque<>();
  private final UnsafeBuffer message = new UnsafeBuffer(new byte[LENGTH]);
  private final MessageHandler handler = this::onAnswered;
  private final OneToOneRingBuffer said =
      new OneToOneRingBuffer(
          new UnsafeBuffer(
              BufferUtil.allocateDirectAligned(
                  CAPACITY + RingBufferDescriptor.TRAILER_LENGTH, Long.BYTES)));

  SecondAnswers(
      Long2ObjectHashMap<SessionEgress> egresses,
      SharedRole sharedRole,
      NanoClock clock,
      long afterNs) {
    this.egresses = egresses;
    this.sharedRole = sharedRole;
    this.clock = clock;
    this.afterNs = afterNs;
  }

  /** A client has all answers up to one, and last of all this node's first. Sequencing thread. */
  void onAnswered(long sessionId, long clientSequence, boolean isOwn) {
    message.putLong(0, sessionId);
    message.putLong(CLIENT_SEQUENCE, clientSequence);
    message.putByte(IS_OWN, (byte) (isOwn ? 1 : 0));
    said.write(ANSWERED, message, 0, LENGTH); // forgotten if there is no room
  }

  private void onAnswered(int type, MutableDirectBuffer buffer, int index, int length) {
    SessionEgress egress = egresses.get(buffer.getLong(index));
    if (egress != null) {
      boolean isOwn = buffer.getByte(index + IS_OWN) != 0;
      egress.onAnswered(buffer.getLong(index + CLIENT_SEQUENCE), isOwn);
    }
  }

  /** Whether another node's answer to a client will do for now. */
  boolean isLeftToAnother(SessionEgress egress) {
    return afterNs > 0 && egress.isHearingAnother() && !sharedRole.isFirstToAnswer();
  }

  /** An answer is left to another node. */
  void keepBack(SessionEgress egress, long clientSequence) {
    if (egress.keepBack(clientSequence)) {
      waiting.add(egress);
      egress.waitUntil(clock.nanoTime() + afterNs);
    }
  }

  /** Gives what clients have not got in time; returns whether some of it found no room. */
  boolean poll() {
    said.read(handler);
    boolean hasBacklog = false;
    if (!waiting.isEmpty()) {
      boolean isFirst = sharedRole.isFirstToAnswer();
      long nowNs = clock.nanoTime();
      while (!waiting.isEmpty() && (isFirst || waiting.peek().isTimeUp(nowNs))) {
        SessionEgress egress = waiting.remove();
        if (egress.sendKeptBack(isFirst)) {
          waiting.add(egress);
          egress.waitUntil(nowNs + afterNs);
        }
        hasBacklog |= egress.hasBacklog();
      }
    }
    return hasBacklog;
  }

  /** All sessions are others now. */
  void clear() {
    waiting.clear();
  }
}
