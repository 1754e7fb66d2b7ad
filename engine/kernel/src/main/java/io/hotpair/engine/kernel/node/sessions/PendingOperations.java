package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.kernel.node.ring.Offers;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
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
 * <p>A batch of operations is one entry. The queue is bounded. A message that does not fit is
 * dropped, and its client retransmits it. Used on the sequencing thread.
 */
public final class PendingOperations {
  private static final Kind[] KINDS = Kind.values();

  /** Marks an entry as obsolete, because no session has this id. */
  private static final long NO_SESSION = 0;

  private static final DirectBuffer NO_BYTES = new UnsafeBuffer(0, 0);
  private static final int SESSION_OFFSET = 0;
  private static final int CLIENT_SEQUENCE_OFFSET = 8;
  private static final int COUNT_OFFSET = 16;
  private static final int FIRST_LENGTH_OFFSET = 20;
  private static final int BYTES_OFFSET = 24;

  private final OneToOneRingBuffer queue;
  private final ClientSequences clientSequences;
  private final ControlledMessageHandler trimmer = this::onTrim;
  private final ControlledMessageHandler drainer = this::onDrain;
  private final Offers entry = new Offers();
  private Consumer<Offers> taker;
  private LongPredicate closer;

  /** How many more operations the current drain may pass on. */
  private int left;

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
     * Visits a pending message, which is the first in {@code message}. A query has its number in
     * place of a client sequence. Returns false to stop the scan at this message.
     */
    boolean onPending(long position, Kind kind, Offers message);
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

  /** Queues a copy of operations. */
  public void add(Offers offers) {
    add(Kind.OPERATION, offers);
  }

  void addQuery(long sessionId, long number, DirectBuffer buffer, int offset, int length) {
    add(Kind.QUERY, entry.wrapOne(sessionId, number, buffer, offset, length));
  }

  void addClose(long sessionId) {
    add(Kind.CLOSE, entry.wrapOne(sessionId, 0, NO_BYTES, 0, 0));
  }

  private void add(Kind kind, Offers message) {
    int length = BYTES_OFFSET + message.totalLength();
    int index = length <= queue.maxMsgLength() ? queue.tryClaim(kind.type, length) : -1;
    if (index >= 0) {
      MutableDirectBuffer buffer = queue.buffer();
      buffer.putLong(index + SESSION_OFFSET, message.sessionId());
      buffer.putLong(index + CLIENT_SEQUENCE_OFFSET, message.clientSequence());
      buffer.putInt(index + COUNT_OFFSET, message.count());
      buffer.putInt(index + FIRST_LENGTH_OFFSET, message.length());
      buffer.putBytes(
          index + BYTES_OFFSET, message.buffer(), message.offset(), message.totalLength());
      queue.commit(index);
    }
  }

  /**
   * Wraps the part of an entry that has not been sequenced. Nothing is left of a closed session's
   * entry, which never will be.
   */
  private Offers unsequenced(Kind kind, DirectBuffer buffer, int index, int length) {
    entry.wrap(
        buffer.getLong(index + SESSION_OFFSET),
        buffer.getLong(index + CLIENT_SEQUENCE_OFFSET),
        buffer.getInt(index + COUNT_OFFSET),
        buffer,
        index + BYTES_OFFSET,
        buffer.getInt(index + FIRST_LENGTH_OFFSET),
        index + length);
    long last = clientSequences.last(entry.sessionId());
    if (last == ClientSequences.UNKNOWN) {
      entry.skipAll();
    } else if (kind != Kind.CLOSE) {
      entry.skipThrough(kind == Kind.QUERY ? clientSequences.lastQuery(entry.sessionId()) : last);
    }
    return entry;
  }

  /** Removes sequenced messages from the head of the queue. */
  public int trim(int limit) {
    return queue.controlledRead(trimmer, limit);
  }

  private Action onTrim(int type, MutableDirectBuffer buffer, int index, int length) {
    return unsequenced(Kind.of(type), buffer, index, length).isEmpty()
        ? Action.CONTINUE
        : Action.ABORT;
  }

  /**
   * Visits the queued messages that are not sequenced yet. If the visitor returns true for a query
   * or a close request, that message is discarded.
   *
   * @param from the position at which to start: either 0 or the result of an earlier call.
   * @param limit the number of messages after which the scan ends with the current entry.
   * @return the position at which the next call should start.
   */
  long scan(long from, Limit limit, Visitor visitor) {
    MutableDirectBuffer buffer = queue.buffer();
    long position = Math.max(from, queue.consumerPosition());
    for (int examined = 0; position < end() && !limit.isReachedBy(examined); examined++) {
      int record = (int) position & (queue.capacity() - 1);
      int recordLength = buffer.getInt(RecordDescriptor.lengthOffset(record));
      int type = buffer.getInt(RecordDescriptor.typeOffset(record));
      int index = RecordDescriptor.encodedMsgOffset(record);
      if (type != RingBuffer.PADDING_MSG_TYPE_ID) {
        Kind kind = Kind.of(type);
        Offers rest =
            unsequenced(kind, buffer, index, recordLength - RecordDescriptor.HEADER_LENGTH);
        examined += Math.max(0, rest.count() - 1);
        for (; !rest.isEmpty(); rest.next()) {
          if (!visitor.onPending(position, kind, rest)) {
            return position;
          }
        }
        if (kind != Kind.OPERATION) {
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
   * @param next sequences operations, and passes those for which it has room.
   * @param close closes a session, or returns false if there is no room now.
   */
  public boolean drain(Consumer<Offers> next, LongPredicate close, int limit) {
    taker = next;
    closer = close;
    left = limit;
    while (queue.size() > 0 && left > 0) {
      queue.controlledRead(drainer); // a single read stops where the buffer wraps
    }
    return queue.size() == 0;
  }

  private Action onDrain(int type, MutableDirectBuffer buffer, int index, int length) {
    Kind kind = Kind.of(type);
    Offers rest = unsequenced(kind, buffer, index, length);
    int count = rest.count();
    boolean isTaken =
        count == 0
            || switch (kind) {
              case OPERATION -> take(rest);
              case CLOSE -> closer.test(rest.sessionId());
              case QUERY -> true;
            };
    left = isTaken ? left - Math.max(1, count) : 0;
    if (!isTaken) {
      return Action.ABORT;
    }
    return left > 0 ? Action.CONTINUE : Action.BREAK;
  }

  /** Returns whether nothing is left to do for a batch. One that the taker ignores is done. */
  private boolean take(Offers batch) {
    boolean isWhole = batch.count() <= left;
    long before = clientSequences.last(batch.sessionId());
    batch.limit(left);
    taker.accept(batch);
    return batch.isEmpty() && (isWhole || clientSequences.last(batch.sessionId()) == before);
  }

  public boolean isEmpty() {
    return queue.size() == 0;
  }
}
