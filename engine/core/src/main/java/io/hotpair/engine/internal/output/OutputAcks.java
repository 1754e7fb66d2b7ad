package io.hotpair.engine.internal.output;

import java.nio.ByteBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Carries subscribers' acknowledgements from the sequencing thread to the apply thread. They are
 * hints, so an acknowledgement is dropped if the queue is full.
 */
public final class OutputAcks {
  /** Receives acknowledgements. */
  @FunctionalInterface
  public interface Handler {
    /**
     * Handles a subscriber's acknowledgement of all outputs up to {@code number}.
     *
     * @param ask the subscriber's latest request, as in {@link FollowRequest#ask}.
     * @param isOwn whether this node's copy of the last output arrived first.
     * @param after the number in the subscriber's previous acknowledgement.
     * @param checksumSum the sum of the checksums of the outputs since then.
     */
    void onAck(long followerId, int ask, boolean isOwn, long after, long number, int checksumSum);
  }

  private static final int TYPE = 1;
  private static final int CAPACITY = 1 << 14;
  private static final int AFTER = Long.BYTES;
  private static final int NUMBER = AFTER + Long.BYTES;
  private static final int ASK = NUMBER + Long.BYTES;
  private static final int CHECKSUM_SUM = ASK + Integer.BYTES;
  private static final int IS_OWN = CHECKSUM_SUM + Integer.BYTES;
  private static final int LENGTH = IS_OWN + Byte.BYTES;

  private final Handler handler;
  private final MessageHandler decoder = this::onMessage;
  private final UnsafeBuffer message = new UnsafeBuffer(new byte[LENGTH]);

  /** Null until the first acknowledgement, because many nodes never have a subscriber. */
  private volatile OneToOneRingBuffer queue;

  OutputAcks(Handler handler) {
    this.handler = handler;
  }

  /** Queues the arguments of {@link Handler#onAck}. Call this on the sequencing thread. */
  public void add(
      long followerId, int ask, boolean isOwn, long after, long number, int checksumSum) {
    if (queue == null) {
      int bytes = CAPACITY + RingBufferDescriptor.TRAILER_LENGTH;
      queue = new OneToOneRingBuffer(new UnsafeBuffer(ByteBuffer.allocateDirect(bytes)));
    }
    message.putLong(0, followerId);
    message.putLong(AFTER, after);
    message.putLong(NUMBER, number);
    message.putInt(ASK, ask);
    message.putInt(CHECKSUM_SUM, checksumSum);
    message.putByte(IS_OWN, (byte) (isOwn ? 1 : 0));
    queue.write(TYPE, message, 0, LENGTH);
  }

  /** Passes the queued acknowledgements to the handler. Call this on the apply thread. */
  void poll() {
    OneToOneRingBuffer current = queue;
    if (current != null) {
      current.read(decoder);
    }
  }

  private void onMessage(int type, MutableDirectBuffer buffer, int index, int length) {
    handler.onAck(
        buffer.getLong(index),
        buffer.getInt(index + ASK),
        buffer.getByte(index + IS_OWN) != 0,
        buffer.getLong(index + AFTER),
        buffer.getLong(index + NUMBER),
        buffer.getInt(index + CHECKSUM_SUM));
  }
}
