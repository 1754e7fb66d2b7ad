package io.hotpair.engine.kernel.client;

import org.agrona.DirectBuffer;

/**
 * A message from a node to a client or subscriber. This flyweight is valid only while it is being
 * handled.
 */
public final class Reply {
  /** What a reply reports. */
  public enum Kind {
    ANSWER,
    NO_ANSWER,
    SKIPPED,
    /** The sequence field holds a time before which all answers outside the window were made. */
    NAME_TIME,
    QUERY_ANSWER,
    /** The answer to a query, followed by a position (Q2). */
    QUERY_POSITION,
    QUERY_REFUSED,
    STALLED,
    /** The primary is working, but requests wait behind a backlog (L5). */
    BACKLOG,
    SESSION_OPENED,
    SESSION_NAME,
    CHECKSUMS,
    SESSION_REFUSED,
    SESSION_CLOSED,
    /**
     * The nodes have left the timeline of the earlier replies. The sequence is the last record of
     * both (X2).
     */
    NEW_TIMELINE,
    OUTPUT,
    OUTPUT_PACK,
    OUTPUTS_UP_TO,
    OUTPUTS_GONE,
    OUTPUTS_REFUSED
  }

  Kind kind;
  int nodeId;
  long recipientId;
  long number;
  long sequence;
  DirectBuffer buffer;
  int offset;
  int length;
  long arrival;

  /**
   * Sets the header. {@code number} is a client sequence, or the number of a query or an output.
   */
  public Reply header(Kind kind, int nodeId, long recipientId, long number, long sequence) {
    this.kind = kind;
    this.nodeId = nodeId;
    this.recipientId = recipientId;
    this.number = number;
    this.sequence = sequence;
    return this;
  }

  public Reply payload(DirectBuffer buffer, int offset, int length) {
    this.buffer = buffer;
    this.offset = offset;
    this.length = length;
    return this;
  }

  /** Sets the reply's place among all replies on its stream. The replies of a batch share one. */
  public Reply arrival(long arrival) {
    this.arrival = arrival;
    return this;
  }

  public Kind kind() {
    return kind;
  }

  public long number() {
    return number;
  }

  public long sequence() {
    return sequence;
  }

  /** Returns whether this reply concerns the subscription with the given id. */
  public boolean isForSubscriber(long id) {
    return switch (kind) {
      case OUTPUT, OUTPUT_PACK, OUTPUTS_UP_TO, OUTPUTS_GONE, OUTPUTS_REFUSED -> recipientId == id;
      default -> false;
    };
  }

  public String text() {
    return buffer.getStringWithoutLengthUtf8(offset, length);
  }
}
