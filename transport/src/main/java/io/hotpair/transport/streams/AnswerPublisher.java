package io.hotpair.transport.streams;

import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.frame.FrameCheck;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.memory.BufferNeed;
import io.hotpair.transport.message.AnswerSender;
import io.hotpair.transport.message.AnswerWriter;
import io.hotpair.transport.message.Recipients;
import io.hotpair.transport.sbe.AnswerStatus;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends messages to one session or subscriber, on the stream that all recipients at its address
 * share. The stream is opened asynchronously, so the publisher never blocks. Not thread-safe.
 * Publishing does not allocate in the steady state.
 */
public final class AnswerPublisher implements AnswerSender {
  /** The connection state of the publisher. */
  public enum State {
    /** The driver is still opening the stream, or the client is not currently subscribed. */
    CONNECTING,
    /** The client is subscribed. */
    OPEN,
    /** The stream could not be opened. {@link AnswerPublisher#failure} gives the reason. */
    FAILED,
    /** The publisher has been closed. */
    CLOSED
  }

  private final AnswerStreams streams;
  private final ChannelSpec address;
  private final int nodeId;
  private final AnswerWriter writer;

  /** Why the client's address is invalid, or null. */
  private final String invalidAddress;

  private AnswerStream stream;

  /** The stream with longer terms that this recipient waits for, or null. */
  private AnswerStream longer;

  /** Until the stream has connected, no answer may wait in a batch and count as sent. */
  private boolean hasConnected;

  private boolean hasWarned;
  private long nextReportNs = System.nanoTime();
  private boolean closed;

  AnswerPublisher(AnswerStreams streams, ChannelSpec address, int nodeId, Recipients recipients) {
    this.streams = streams;
    this.address = address;
    this.nodeId = nodeId;
    invalidAddress = null;
    stream = streams.acquire(address, DriverSettings.ANSWER_TERM_LENGTH);
    writer = new AnswerWriter(stream.batcher(), recipients);
  }

  private AnswerPublisher(int nodeId, String invalidAddress) {
    streams = null;
    address = null;
    writer = null;
    this.nodeId = nodeId;
    this.invalidAddress = invalidAddress;
  }

  /** Returns a failed publisher, for a client whose response channel is invalid. */
  static AnswerPublisher failed(int nodeId, String failure) {
    return new AnswerPublisher(nodeId, failure);
  }

  /** Returns the current connection state. */
  public State state() {
    if (closed) {
      return State.CLOSED;
    }
    if (failure() != null) {
      return State.FAILED;
    }
    return stream.isConnected() ? State.OPEN : State.CONNECTING;
  }

  /** Returns an error message that names the channel, or null if the publisher has not failed. */
  public String failure() {
    return invalidAddress != null ? invalidAddress : stream.failure();
  }

  /**
   * Sends one answer.
   *
   * @param clientSequence the client sequence of the answered operation, or 0 if the answer is
   *     about the session itself.
   * @param sequence the sequence number of the record that contains the operation.
   * @param length the length of the response in bytes, from 0 to {@link
   *     io.hotpair.transport.channel.Topology#MAX_PAYLOAD_LENGTH}.
   * @return the result, which is {@link SendResult#CLOSED} if the publisher has failed or is
   *     closed.
   * @throws IllegalArgumentException if the payload is too long.
   */
  @Override
  public SendResult publish(
      AnswerStatus status,
      long sessionId,
      long clientSequence,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length) {
    FrameCheck.requirePayload(length);

    if (!hasConnected || closed) {
      State state = state();
      if (state != State.OPEN) {
        return state == State.CONNECTING ? SendResult.NOT_CONNECTED : SendResult.CLOSED;
      }
      hasConnected = true;
    }
    if (!stream.carries(length)) {
      SendResult result = flush();
      if (result == SendResult.SENT) {
        result = moveToLongerTerms(sessionId, length);
      }
      if (result != SendResult.SENT) {
        return result;
      }
    }
    return writer.publish(status, sessionId, clientSequence, sequence, payload, offset, length);
  }

  @Override
  public int datagramPayloadLength() {
    return stream == null ? 0 : Math.max(0, stream.maxPayloadLength() - AnswerWriter.PREFIX_LENGTH);
  }

  @Override
  public SendResult flush() {
    return hasConnected && !closed ? writer.flush() : SendResult.SENT;
  }

  @Override
  public void close() {
    if (!closed && writer != null) {
      writer.close();
      releaseLonger();
      streams.release(address, stream);
    }
    closed = true;
  }

  /**
   * Moves this recipient to a stream that can carry a long payload, once that stream has connected.
   * The other recipients stay where they are, and do not wait. The driver may deliver the rest of
   * the old stream after messages on the new one. This is safe because clients accept answers in
   * any order.
   *
   * @return SENT if the recipient has moved.
   */
  private SendResult moveToLongerTerms(long sessionId, int length) {
    if (longer == null || !longer.carries(length)) {
      releaseLonger();
      longer = streams.acquire(address, DriverSettings.termLength(length));
    }
    if (longer.isConnected()) {
      streams.release(address, stream);
      stream = longer;
      writer.moveTo(stream.batcher());
      longer = null;
      return SendResult.SENT;
    }
    if (longer.failure() != null) {
      return SendResult.CLOSED;
    }
    if (longer.lacksMemory() && System.nanoTime() - nextReportNs >= 0) {
      nextReportNs = System.nanoTime() + AnswerStream.RETRY_NS;
      reportShortage(sessionId, length);
    }
    return stream.isConnected() ? SendResult.BACK_PRESSURED : SendResult.NOT_CONNECTED;
  }

  private void releaseLonger() {
    if (longer != null) {
      streams.release(address, longer);
      longer = null;
    }
  }

  private void reportShortage(long sessionId, int length) {
    String text =
        "Node %s lacks the shared memory to send %s bytes, so the %s are waiting. On that node, %s"
            .formatted(nodeId, length, address.purpose(), BufferNeed.WAY_OUT);
    UnsafeBuffer reason = new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    writer.publish(AnswerStatus.TAKES_NOTHING, sessionId, 0, 0, reason, 0, reason.capacity());
    if (!hasWarned) {
      hasWarned = true;
      streams.warn(text);
    }
  }
}
