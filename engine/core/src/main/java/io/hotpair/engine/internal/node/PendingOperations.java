package io.hotpair.engine.internal.node;

import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.ControlledMessageHandler.Action;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Operations that arrived from clients and that no record has carried yet, in order of arrival:
 * what a hot node sequences at once when it is promoted. Bounded; what finds no room is forgotten,
 * which its client makes good by repeating it. Sequencing thread.
 */
public final class PendingOperations {
  private static final int TYPE = 1;
  private static final int SESSION_OFFSET = 0;
  private static final int CLIENT_SEQUENCE_OFFSET = 8;
  private static final int BYTES_OFFSET = 16;

  private final OneToOneRingBuffer queue;
  private final ClientSequences clientSequences;
  private final ControlledMessageHandler trimmer = this::onTrim;
  private final ControlledMessageHandler drainer = this::onDrain;
  private Taker taker;
  private boolean isRefused;

  /** Takes operations that are to be sequenced. */
  @FunctionalInterface
  public interface Taker {
    /** Takes an operation. Returns false if there is no room now. */
    boolean onPending(
        long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length);
  }

  /**
   * The capacity is in bytes, a power of two; the client sequences say what records have carried.
   */
  public PendingOperations(int capacity, ClientSequences clientSequences) {
    this.clientSequences = clientSequences;
    queue =
        new OneToOneRingBuffer(
            new UnsafeBuffer(
                ByteBuffer.allocateDirect(capacity + RingBufferDescriptor.TRAILER_LENGTH)));
  }

  /** Remembers a copy of an operation. */
  public void add(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    int index = queue.tryClaim(TYPE, BYTES_OFFSET + length);
    if (index >= 0) {
      queue.buffer().putLong(index + SESSION_OFFSET, sessionId);
      queue.buffer().putLong(index + CLIENT_SEQUENCE_OFFSET, clientSequence);
      queue.buffer().putBytes(index + BYTES_OFFSET, buffer, offset, length);
      queue.commit(index);
    }
  }

  /** Forgets what records have carried by now. */
  public int trim(int limit) {
    return queue.controlledRead(trimmer, limit);
  }

  private Action onTrim(int type, MutableDirectBuffer buffer, int index, int length) {
    long last = clientSequences.last(buffer.getLong(index + SESSION_OFFSET));
    boolean isCarried =
        last == ClientSequences.UNKNOWN || buffer.getLong(index + CLIENT_SEQUENCE_OFFSET) <= last;
    return isCarried ? Action.CONTINUE : Action.ABORT;
  }

  /**
   * Hands operations over, in order of arrival, to be sequenced. Returns true if nothing is left.
   */
  public boolean drain(Taker next, int limit) {
    taker = next;
    isRefused = false;
    int left = limit;
    while (queue.size() > 0 && !isRefused && left > 0) {
      // One call ends where the buffer does.
      left -= queue.controlledRead(drainer, left);
    }
    return queue.size() == 0;
  }

  private Action onDrain(int type, MutableDirectBuffer buffer, int index, int length) {
    boolean isTaken =
        taker.onPending(
            buffer.getLong(index + SESSION_OFFSET),
            buffer.getLong(index + CLIENT_SEQUENCE_OFFSET),
            buffer,
            index + BYTES_OFFSET,
            length - BYTES_OFFSET);
    isRefused = !isTaken;
    return isTaken ? Action.CONTINUE : Action.ABORT;
  }

  public boolean isEmpty() {
    return queue.size() == 0;
  }
}
