package io.hotpair.engine.kernel.state;

import org.agrona.DirectBuffer;

/**
 * A channel from a node to one session or subscriber. One thread uses it at a time, and it never
 * blocks. Channels to the same address may share a stream.
 */
public interface AnswerChannel extends AutoCloseable {
  @FunctionalInterface
  interface Opener {
    /** Starts to open a channel to a client's response address. */
    AnswerChannel open(int responseStreamId, String responseChannel);
  }

  enum Status {
    OK,
    REPEAT,
    SESSION_OPENED,
    SESSION_CLOSED,
    /** Intake is paused. The payload is the reason, in UTF-8. */
    TAKES_NOTHING,
    /** The primary is working off a backlog (L5). The payload is that of SESSION_OPENED. */
    BACKLOG,
    /** The same, for a client whose session is not open yet. The payload is the reason. */
    BACKLOG_BEFORE_OPENING,
    /** There is no room for another session. */
    SESSION_REFUSED,
    /** The operation was applied, but its answer is unavailable. The payload is the reason. */
    NO_ANSWER,
    /** An operator has skipped the operation. The payload says so. */
    SKIPPED,
    /** Precedes SESSION_NAME. The sequence field holds {@link NameTimes#olderNs}. */
    NAME_TIME,
    /** The answer to a query. The client sequence field holds the query's number. */
    QUERY_ANSWERED,
    /** The answer to a query, followed by the number and the epoch of an output (Q2). */
    QUERY_POSITION,
    /** The query was refused. The payload is the reason. */
    QUERY_REFUSED,
    /** Carries a {@link NameReply}. */
    SESSION_NAME,
    /** Carries {@link OperationChecksums}. The client sequence field holds the first number. */
    CHECKSUMS,
    /** An output for a subscriber. The payload is a record of the output log. */
    OUTPUT,
    /** Consecutive outputs for a subscriber. The payload is an output pack. */
    OUTPUT_PACK,
    /** Reports a stream's latest output number, in the client sequence field. */
    OUTPUTS_UP_TO,
    /**
     * Reports the earliest output number that this node still has, in the client sequence field.
     */
    OUTPUTS_GONE,
    /** The subscription was refused. The payload is the reason, in UTF-8. */
    OUTPUTS_REFUSED;

    /** Returns whether this status is addressed to a subscriber. */
    public boolean isAboutOutputs() {
      return compareTo(OUTPUT) >= 0;
    }
  }

  enum Result {
    SENT,
    /** The channel has no room at the moment. */
    BACK_PRESSURED,
    /** The client has not connected yet, or has disconnected. */
    NOT_CONNECTED,
    /** The channel is permanently unusable. */
    CLOSED
  }

  Result send(
      Status status,
      long sessionId,
      long clientSequence,
      long sequence,
      DirectBuffer buffer,
      int offset,
      int length);

  /** Returns the length of the longest payload that fits in one datagram, or 0 if it is unknown. */
  default int datagramPayloadLength() {
    return 0;
  }

  /** Sends the answers that wait in a batch. Only answers with the status OK ever wait. */
  default Result flush() {
    return Result.SENT;
  }

  @Override
  void close();
}
