package io.hotpair.transport;

import io.aeron.protocol.HeaderFlyweight;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.collections.Hashing;

/**
 * A question of a receiver whether a stream's sender lives, or its answer: a frame with Aeron's
 * header, the ids of session and stream where a receiver's reports have them, and a number. An
 * answer also states the earliest term id and term offset at which the receiver may join the
 * stream; the answers of older builds lack these two fields.
 */
final class LifeFrame {
  static final byte QUESTION = 'Q';
  static final byte ANSWER = 'A';

  private static final VarHandle INT =
      MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final int SESSION_OFFSET = HeaderFlyweight.MIN_HEADER_LENGTH;
  private static final int STREAM_OFFSET = SESSION_OFFSET + Integer.BYTES;
  private static final int NUMBER_OFFSET = STREAM_OFFSET + Integer.BYTES;
  private static final int TERM_ID_OFFSET = NUMBER_OFFSET + Long.BYTES;
  private static final int TERM_OFFSET_OFFSET = TERM_ID_OFFSET + Integer.BYTES;
  private static final int LENGTH_WITH_POSITION = TERM_OFFSET_OFFSET + Integer.BYTES;

  /** The length without a join position. */
  static final int LENGTH = TERM_ID_OFFSET;

  private final ByteBuffer frame = ByteBuffer.allocateDirect(LENGTH_WITH_POSITION);

  /** Encodes a question. The buffer is reused by the next call. */
  ByteBuffer question(int sessionId, int streamId, long number) {
    return encode(QUESTION, LENGTH, sessionId, streamId, number);
  }

  /** Encodes the answer to a question. The buffer is reused by the next call. */
  ByteBuffer answer(ByteBuffer question, int termId, int termOffset) {
    encode(ANSWER, LENGTH_WITH_POSITION, sessionId(question), streamId(question), number(question));
    INT.set(frame, TERM_ID_OFFSET, termId);
    INT.set(frame, TERM_OFFSET_OFFSET, termOffset);
    return frame;
  }

  private ByteBuffer encode(byte type, int length, int sessionId, int streamId, long number) {
    frame.clear().limit(length);
    INT.set(frame, 0, length);
    frame.put(HeaderFlyweight.TYPE_FIELD_OFFSET, type);
    INT.set(frame, SESSION_OFFSET, sessionId);
    INT.set(frame, STREAM_OFFSET, streamId);
    LONG.set(frame, NUMBER_OFFSET, number);
    return frame;
  }

  static boolean hasJoinPosition(ByteBuffer answer) {
    return answer.position() >= LENGTH_WITH_POSITION;
  }

  static int joinTermId(ByteBuffer answer) {
    return intAt(answer, TERM_ID_OFFSET);
  }

  static int joinTermOffset(ByteBuffer answer) {
    return intAt(answer, TERM_OFFSET_OFFSET);
  }

  static int intAt(ByteBuffer datagram, int offset) {
    return (int) INT.get(datagram, offset);
  }

  static int sessionId(ByteBuffer datagram) {
    return (int) INT.get(datagram, SESSION_OFFSET);
  }

  static int streamId(ByteBuffer datagram) {
    return (int) INT.get(datagram, STREAM_OFFSET);
  }

  /** Where a sender's introduction has it. */
  static int setupSessionId(ByteBuffer datagram) {
    return (int) INT.get(datagram, SESSION_OFFSET + Integer.BYTES);
  }

  /** Where a sender's introduction has it. */
  static int setupStreamId(ByteBuffer datagram) {
    return (int) INT.get(datagram, STREAM_OFFSET + Integer.BYTES);
  }

  /** Session and stream in one, of this and of any report of a receiver. */
  static long stream(ByteBuffer datagram) {
    return Hashing.compoundKey(sessionId(datagram), streamId(datagram));
  }

  static long number(ByteBuffer datagram) {
    return (long) LONG.get(datagram, NUMBER_OFFSET);
  }
}
