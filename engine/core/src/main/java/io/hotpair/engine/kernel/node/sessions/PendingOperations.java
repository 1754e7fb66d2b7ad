package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.node.ring.ClientSequences;
import java.nio.ByteBuffer;
import java.util.function.LongPredicate;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.ControlledMessageHandler.Action;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RecordDescriptor;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Queues the client messages that a standby has received but has not yet seen in a record. If the
 * standby is promoted, it sequences the queued operations immediately. {@link ClientRelay} forwards
 * messages that stay queued for too long. A primary queues messages while intake is paused.
 *
 * <p>The queue is bounded. A message that does not fit is dropped, and its client retransmits it.
 * Used on the sequencing thread.
 */
public final class PendingOperations {
  private static final Kind[] KINDS = Kind.values();

  /** Marks an entry as obsolete, because no session has this id. */
  private static final long NO_SESSION = 0;

  private static final DirectBuffer NO_BYTES = new UnsafeBuffer(0, 0);
  private static final int SESSION_OFFSET = 0;
  private static final int CLIENT_SEQUENCE_OFFSET = 8;
  private static final int BYTES_OFFSET = 16;

  private final OneToOneRingBuffer queue;
  private final ClientSequences clientSequences;
  private final ControlledMessageHandler trimmer = this::onTrim;
  private final ControlledMessageHandler drainer = this::onDrain;
  private Taker taker;
  private LongPredicate closer;
  private boolean isRefused;

  /**
   * The type of a pending message. A primary sequences the operations and the close requests.
   * Queries are queued only so that they can be relayed to the primary.
   */
  enum Kind {
    OPERATION(1),
    QUERY(2),
    CLOSE(3);

    /** The message type in the ring buffer. */
    private final int type;

    Kind(int type) {
      this.type = type;
    }

    private static Kind of(int type) {
      return KINDS[type - 1];
    }
  }

  /** Looks at pending messages without removing them. */
  @FunctionalInterface
  interface Visitor {
    /**
     * Visits a pending message. Returns false to stop the scan at this message.
     *
     * @param number the client sequence of an operation, or the number of a query.
     */
    boolean onPending(
        long position,
        Kind kind,
        long sessionId,
        long number,
        DirectBuffer buffer,
        int offset,
        int length);
  }

  /** Takes operations that are to be sequenced. */
  @FunctionalInterface
  public interface Taker {
    /** Takes an operation. Returns false if there is no room now. */
    boolean onPending(
        long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length);
  }

  /**
   * Creates an empty queue.
   *
   * @param capacity the size in bytes, a power of two.
   * @param clientSequences the table in which the queue looks up whether a message has been
   *     sequenced.
   */
  public PendingOperations(int capacity, ClientSequences clientSequences) {
    this.clientSequences = clientSequences;
    queue =
        new OneToOneRingBuffer(
            new UnsafeBuffer(
                ByteBuffer.allocateDirect(capacity + RingBufferDescriptor.TRAILER_LENGTH)));
  }

  /** Queues a copy of an operation. */
  public void add(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    add(Kind.OPERATION, sessionId, clientSequence, buffer, offset, length);
  }

  void addClose(long sessionId) {
    add(Kind.CLOSE, sessionId, 0, NO_BYTES, 0, 0);
  }

  void add(Kind kind, long sessionId, long number, DirectBuffer buffer, int offset, int length) {
    int index = queue.tryClaim(kind.type, BYTES_OFFSET + length);
    if (index >= 0) {
      queue.buffer().putLong(index + SESSION_OFFSET, sessionId);
      queue.buffer().putLong(index + CLIENT_SEQUENCE_OFFSET, number);
      queue.buffer().putBytes(index + BYTES_OFFSET, buffer, offset, length);
      queue.commit(index);
    }
  }

  /** Removes sequenced messages from the head of the queue. */
  public int trim(int limit) {
    return queue.controlledRead(trimmer, limit);
  }

  private Action onTrim(int type, MutableDirectBuffer buffer, int index, int length) {
    return isSequenced(Kind.of(type), buffer, index) ? Action.CONTINUE : Action.ABORT;
  }

  /**
   * Returns whether a message has been sequenced, or never will be because its session is closed.
   */
  private boolean isSequenced(Kind kind, DirectBuffer buffer, int index) {
    long sessionId = buffer.getLong(index + SESSION_OFFSET);
    long number = buffer.getLong(index + CLIENT_SEQUENCE_OFFSET);
    long last = clientSequences.last(sessionId);
    return last == ClientSequences.UNKNOWN
        || (kind == Kind.OPERATION && number <= last)
        || (kind == Kind.QUERY && number <= clientSequences.lastQuery(sessionId));
  }

  /**
   * Visits the queued messages that are not sequenced yet. If the visitor returns true for a query
   * or a close request, that message is discarded.
   *
   * @param from the position at which to start: either 0 or the result of an earlier call.
   * @param limit the maximum number of entries to examine.
   * @return the position at which the next call should start.
   */
  long scan(long from, int limit, Visitor visitor) {
    MutableDirectBuffer buffer = queue.buffer();
    long position = Math.max(from, queue.consumerPosition());
    for (int i = 0; i < limit && position < end(); i++) {
      int record = (int) position & (queue.capacity() - 1);
      int recordLength = buffer.getInt(RecordDescriptor.lengthOffset(record));
      int type = buffer.getInt(RecordDescriptor.typeOffset(record));
      int index = RecordDescriptor.encodedMsgOffset(record);
      if (type != RingBuffer.PADDING_MSG_TYPE_ID && !isSequenced(Kind.of(type), buffer, index)) {
        if (!visitor.onPending(
            position,
            Kind.of(type),
            buffer.getLong(index + SESSION_OFFSET),
            buffer.getLong(index + CLIENT_SEQUENCE_OFFSET),
            buffer,
            index + BYTES_OFFSET,
            recordLength - RecordDescriptor.HEADER_LENGTH - BYTES_OFFSET)) {
          break;
        }
        if (type != Kind.OPERATION.type) {
          buffer.putLong(index + SESSION_OFFSET, NO_SESSION);
        }
      }
      position += BitUtil.align(recordLength, RecordDescriptor.ALIGNMENT);
    }
    return position;
  }

  /** Returns the position after the last message. Positions only grow. */
  long end() {
    return queue.producerPosition();
  }

  /**
   * Passes on operations and close requests in order of arrival. Returns true if the queue is now
   * empty.
   *
   * @param close closes a session, or returns false if there is no room now.
   */
  public boolean drain(Taker next, LongPredicate close, int limit) {
    taker = next;
    closer = close;
    isRefused = false;
    int left = limit;
    while (queue.size() > 0 && !isRefused && left > 0) {
      // A single read stops where the buffer wraps.
      left -= queue.controlledRead(drainer, left);
    }
    return queue.size() == 0;
  }

  private Action onDrain(int type, MutableDirectBuffer buffer, int index, int length) {
    long sessionId = buffer.getLong(index + SESSION_OFFSET);
    boolean isTaken =
        switch (Kind.of(type)) {
          case OPERATION ->
              taker.onPending(
                  sessionId,
                  buffer.getLong(index + CLIENT_SEQUENCE_OFFSET),
                  buffer,
                  index + BYTES_OFFSET,
                  length - BYTES_OFFSET);
          case CLOSE -> closer.test(sessionId);
          case QUERY -> true;
        };
    isRefused = !isTaken;
    return isTaken ? Action.CONTINUE : Action.ABORT;
  }

  public boolean isEmpty() {
    return queue.size() == 0;
  }
}
