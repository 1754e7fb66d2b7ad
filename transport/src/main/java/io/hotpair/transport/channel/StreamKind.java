package io.hotpair.transport.channel;

/** The kinds of stream. Each kind has its own stream id, so one port can carry several kinds. */
public enum StreamKind {
  /**
   * Heartbeats, acks, views, requests and responses. These messages are small, and their senders
   * repeat them.
   */
  CONTROL(101),
  /** The primary's live records. */
  RECORDS(102),
  /** Records from the primary's journal, for one replica that is catching up. */
  CATCH_UP(103),
  /** Messages from a client to all nodes. */
  INGRESS(104),
  /** Messages from a node to one client. */
  ANSWERS(105);

  private final int streamId;

  StreamKind(int streamId) {
    this.streamId = streamId;
  }

  /** Returns the Aeron stream id that this kind uses over UDP. */
  public int streamId() {
    return streamId;
  }

  @Override
  public String toString() {
    return switch (this) {
      case CONTROL -> "control";
      case RECORDS -> "record";
      case CATCH_UP -> "catch-up";
      case INGRESS -> "ingress";
      case ANSWERS -> "answer";
    };
  }
}
