package io.hotpair.transport;

import io.aeron.Aeron;
import io.aeron.ErrorCode;
import io.aeron.ExclusivePublication;
import io.aeron.exceptions.RegistrationException;
import io.hotpair.transport.sbe.AnswerStatus;
import org.agrona.DirectBuffer;

/**
 * Sends answers to one client. It is opened in the background, so it never blocks. One thread;
 * publishing allocates nothing.
 */
public final class AnswerPublisher implements AnswerSender {
  /** How far it is. */
  public enum State {
    /** The driver is still opening it, or the client does not listen yet or any more. */
    CONNECTING,
    /** The client listens. */
    OPEN,
    /** It could not be opened: see {@link AnswerPublisher#failure}. */
    FAILED,
    /** It was closed. */
    CLOSED
  }

  /**
   * 1 s after the driver had no counter, file or memory for the stream it is asked again: others
   * may have left.
   */
  private static final long RETRY_NS = 1_000_000_000;

  private final Aeron aeron;
  private final ClusterId cluster;
  private final int nodeId;
  private ChannelSpec spec;
  private long registrationId;
  private boolean isReopened;
  private ExclusivePublication publication;
  private AnswerWriter writer;
  private String failure;
  private boolean isPutOff;
  private long retryNs;
  private boolean closed;

  AnswerPublisher(Aeron aeron, int nodeId, ChannelSpec spec, ClusterId cluster) {
    this.aeron = aeron;
    this.cluster = cluster;
    this.nodeId = nodeId;
    this.spec = spec;
    registrationId = aeron.asyncAddExclusivePublication(spec.channel(), spec.streamId());
  }

  private AnswerPublisher(int nodeId, String failure) {
    this.aeron = null;
    this.cluster = null;
    this.nodeId = nodeId;
    this.spec = null;
    this.registrationId = Aeron.NULL_VALUE;
    this.failure = failure;
  }

  /** One for a client that gave a channel which cannot be used. */
  static AnswerPublisher failed(int nodeId, String failure) {
    return new AnswerPublisher(nodeId, failure);
  }

  /**
   * How far it is.
   *
   * @return the state now.
   */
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

  /**
   * Why it failed.
   *
   * @return a message that names the channel, or null if it did not fail.
   */
  public String failure() {
    return failure;
  }

  /**
   * Sends one answer.
   *
   * @param status what kind of answer it is.
   * @param sessionId of the session.
   * @param clientSequence of the operation that is answered, 0 if the answer is about the session.
   * @param sequence of the record that carries the operation.
   * @param payload buffer that holds the service's answer.
   * @param offset where it begins.
   * @param length in bytes, 0 to {@link Topology#MAX_PAYLOAD_LENGTH}.
   * @return {@link SendResult#CLOSED} if it failed or was closed.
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
    if (publication != null
        && AnswerWriter.PREFIX_LENGTH + length > publication.maxMessageLength()) {
      openForLong(length);
    }
    if (publication == null || isReopened) {
      State state = state();
      if (state != State.OPEN) {
        return state == State.CONNECTING ? notYet() : SendResult.CLOSED;
      }
      isReopened = false;
    }
    return writer.publish(status, sessionId, clientSequence, sequence, payload, offset, length);
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (publication != null) {
      publication.close();
    } else if (failure == null && !isPutOff) {
      aeron.asyncRemovePublication(registrationId);
    }
  }

  /**
   * Goes on with a stream that carries longer answers. What the one before still has to send, the
   * driver sends, perhaps later than what follows: a client takes answers in any order.
   */
  private void openForLong(int length) {
    publication.close();
    publication = null;
    isReopened = true;
    spec = spec.carrying(length);
    registrationId = aeron.asyncAddExclusivePublication(spec.channel(), spec.streamId());
  }

  /** A client that listened before will listen soon. */
  private SendResult notYet() {
    return isReopened ? SendResult.BACK_PRESSURED : SendResult.NOT_CONNECTED;
  }

  private void lookUp() {
    if (isPutOff) {
      if (System.nanoTime() - retryNs < 0) {
        return;
      }
      isPutOff = false;
      registrationId = aeron.asyncAddExclusivePublication(spec.channel(), spec.streamId());
    }
    try {
      publication = aeron.getExclusivePublication(registrationId);
      if (publication != null) {
        writer = new AnswerWriter(nodeId, new PublicationSink(publication, cluster));
      }
    } catch (RegistrationException e) {
      if (isOfDriver(e.errorCode())) {
        isPutOff = true;
        retryNs = System.nanoTime() + RETRY_NS;
      } else {
        failure = "cannot answer the client: " + e.getMessage();
      }
    }
  }

  /** Whether the driver lacks something, and the channel may be as good as any. */
  private static boolean isOfDriver(ErrorCode code) {
    return code == ErrorCode.GENERIC_ERROR
        || code == ErrorCode.STORAGE_SPACE
        || code == ErrorCode.RESOURCE_TEMPORARILY_UNAVAILABLE;
  }
}
