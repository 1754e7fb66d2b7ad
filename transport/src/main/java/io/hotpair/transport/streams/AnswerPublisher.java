package io.hotpair.transport.streams;

import io.aeron.Aeron;
import io.aeron.ErrorCode;
import io.aeron.ExclusivePublication;
import io.aeron.exceptions.AeronEvent;
import io.aeron.exceptions.RegistrationException;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameCheck;
import io.hotpair.transport.frame.PublicationSink;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.memory.BufferNeed;
import io.hotpair.transport.memory.StreamBudget;
import io.hotpair.transport.message.AnswerSender;
import io.hotpair.transport.message.AnswerWriter;
import io.hotpair.transport.message.BatchingSessions;
import io.hotpair.transport.sbe.AnswerStatus;
import java.io.File;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends answers to one client. The stream is opened asynchronously, so the publisher never blocks.
 * Not thread-safe. Publishing does not allocate.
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

  /**
   * The delay before a retry when the driver has no counter, file descriptor or memory for the
   * stream. Other clients may have released theirs by then.
   */
  private static final long RETRY_NS = 1_000_000_000;

  private final Aeron aeron;
  private final ClusterId cluster;
  private final int nodeId;
  private final BatchingSessions sessions;

  /** Null if the driver's memory is not limited. */
  private final StreamBudget budget;

  private StreamBudget.Lease lease;
  private int termLength = DriverSettings.ANSWER_TERM_LENGTH;
  private boolean hasWarned;
  private ChannelSpec spec;
  private long registrationId;
  private boolean isReopened;

  /** Until the current stream has connected, no answer may wait in a batch and count as sent. */
  private boolean hasConnected;

  private ExclusivePublication publication;
  private AnswerWriter writer;
  private String failure;
  private boolean isRetryPending;
  private long retryNs = System.nanoTime();
  private boolean closed;

  AnswerPublisher(
      Aeron aeron,
      int nodeId,
      ChannelSpec spec,
      ClusterId cluster,
      StreamBudget budget,
      BatchingSessions sessions) {
    this.sessions = sessions;
    this.aeron = aeron;
    this.cluster = cluster;
    this.nodeId = nodeId;
    this.spec = spec;
    this.budget = budget;
    isRetryPending = !tryOpen(termLength);
  }

  private AnswerPublisher(int nodeId, String failure) {
    this.aeron = null;
    this.sessions = null;
    this.cluster = null;
    this.nodeId = nodeId;
    this.spec = null;
    this.budget = null;
    this.registrationId = Aeron.NULL_VALUE;
    this.failure = failure;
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
    if (failure == null && publication == null) {
      lookUp();
    }
    if (failure != null) {
      return State.FAILED;
    }
    return publication != null && publication.isConnected() ? State.OPEN : State.CONNECTING;
  }

  /** Returns an error message that names the channel, or null if the publisher has not failed. */
  public String failure() {
    return failure;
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
        return state == State.CONNECTING ? notYet() : SendResult.CLOSED;
      }
      isReopened = false;
      hasConnected = true;
    }
    if (AnswerWriter.PREFIX_LENGTH + length > publication.maxMessageLength()) {
      SendResult result = flush();
      return result == SendResult.SENT ? openForLong(sessionId, length) : result;
    }
    return writer.publish(status, sessionId, clientSequence, sequence, payload, offset, length);
  }

  @Override
  public SendResult flush() {
    return publication == null ? SendResult.SENT : writer.flush();
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (publication != null) {
      publication.close();
    } else if (failure == null && !isRetryPending) {
      aeron.asyncRemovePublication(registrationId);
    }
    releaseMemory();
  }

  /**
   * Switches to a stream with longer terms, which can carry longer answers. The driver still sends
   * the rest of the old stream, possibly after answers on the new stream. This is safe because
   * clients accept answers in any order. Until there is memory, the old stream stays open, and
   * carries the reason for the wait.
   */
  private SendResult openForLong(long sessionId, int length) {
    boolean isRetryDue = System.nanoTime() - retryNs >= 0;
    if (tryOpen(DriverSettings.termLength(length))) {
      publication.close();
      publication = null;
      isReopened = true;
      hasConnected = false;
      return SendResult.BACK_PRESSURED;
    }
    if (isRetryDue) {
      reportShortage(sessionId, length);
    }
    return publication.isConnected() ? SendResult.BACK_PRESSURED : SendResult.NOT_CONNECTED;
  }

  private void reportShortage(long sessionId, int length) {
    String text =
        "Node %s lacks the shared memory to send %s bytes, so the %s are waiting. On that node, %s"
            .formatted(nodeId, length, spec.purpose(), BufferNeed.WAY_OUT);
    UnsafeBuffer reason = new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    writer.publish(AnswerStatus.TAKES_NOTHING, sessionId, 0, 0, reason, 0, reason.capacity());
    if (!hasWarned) {
      hasWarned = true;
      aeron.context().errorHandler().onError(new AeronEvent(text));
    }
  }

  /** Asks the driver for a new stream, unless a retry is not due or there is no memory. */
  private boolean tryOpen(int newTermLength) {
    if (System.nanoTime() - retryNs < 0) {
      return false;
    }
    if (budget != null) {
      StreamBudget.Lease next = budget.lease(StreamBudget.Pool.ANSWERS, 0, newTermLength);
      if (next == null) {
        retryNs = System.nanoTime() + RETRY_NS;
        return false;
      }
      releaseMemory();
      lease = next;
    }
    if (newTermLength != termLength) {
      termLength = newTermLength;
      spec = spec.withTerms(termLength);
    }
    registrationId = aeron.asyncAddExclusivePublication(spec.channel(), spec.streamId());
    return true;
  }

  private void releaseMemory() {
    if (lease != null) {
      String file = "publications/" + registrationId + ".logbuffer";
      budget.release(lease, new File(aeron.context().aeronDirectory(), file));
      lease = null;
    }
  }

  /**
   * Reports back pressure while the stream is being reopened, because the client was connected and
   * will reconnect soon.
   */
  private SendResult notYet() {
    return isReopened ? SendResult.BACK_PRESSURED : SendResult.NOT_CONNECTED;
  }

  private void lookUp() {
    if (isRetryPending && !tryOpen(termLength)) {
      return;
    }
    isRetryPending = false;
    try {
      publication = aeron.getExclusivePublication(registrationId);
      if (publication != null) {
        writer = new AnswerWriter(nodeId, new PublicationSink(publication, cluster), sessions);
      }
    } catch (RegistrationException e) {
      releaseMemory();
      if (isResourceShortage(e.errorCode())) {
        isRetryPending = true;
        retryNs = System.nanoTime() + RETRY_NS;
      } else {
        failure = "cannot answer the client: " + e.getMessage();
      }
    }
  }

  /**
   * Returns whether the error means that the driver lacks a resource, rather than that the channel
   * is invalid.
   */
  private static boolean isResourceShortage(ErrorCode code) {
    return code == ErrorCode.GENERIC_ERROR
        || code == ErrorCode.STORAGE_SPACE
        || code == ErrorCode.RESOURCE_TEMPORARILY_UNAVAILABLE;
  }
}
