package io.hotpair.engine.internal.session;

import org.agrona.DirectBuffer;

/** The way to one client. Apply thread only; never blocks. */
public interface AnswerChannel extends AutoCloseable {
  @FunctionalInterface
  interface Opener {
    /** Begins to open the channel on which a client hears answers. */
    AnswerChannel open(int responseStreamId, String responseChannel);
  }

  enum Status {
    OK,
    REPEAT,
    SESSION_OPENED,
    SESSION_CLOSED,
    /** Nothing is taken from clients for now; says why, in UTF-8. */
    TAKES_NOTHING,
    /** There is no room for another session. */
    SESSION_REFUSED,
    /** The operation was applied, but its answer cannot be given; the reason comes with it. */
    NO_ANSWER,
    /** To a question, whose number stands in place of the client sequence. */
    QUERY_ANSWERED,
    /** There is no answer to a question; the reason comes with it. */
    QUERY_REFUSED,
    /** Carries a {@link NameReply}. */
    SESSION_NAME,
    /** Not an answer, but something said unasked: a record of the output log. */
    OUTPUT,
    /** The last number of a stream, in place of the client sequence. */
    OUTPUTS_UP_TO,
    /** The first number that this node still has, in place of the client sequence. */
    OUTPUTS_GONE,
    /** Nothing is sent to a follower; says why, in UTF-8. */
    OUTPUTS_REFUSED;

    /** Whether it is no answer, but concerns who follows what the service says unasked. */
    public boolean isAboutOutputs() {
      return compareTo(OUTPUT) >= 0;
    }
  }

  enum Result {
    SENT,
    /** No room now. */
    BACK_PRESSURED,
    /** The client does not listen, or not yet. */
    NOT_CONNECTED,
    /** The channel cannot be used, now or later. */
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

  @Override
  void close();
}
