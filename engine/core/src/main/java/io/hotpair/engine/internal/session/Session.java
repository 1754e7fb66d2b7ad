package io.hotpair.engine.internal.session;

/** One client's session, as every node has it. Apply thread only. */
public final class Session {
  private final long id;
  private final int responseStreamId;
  private final String responseChannel;
  private final ReplyCache replies;
  private long lastClientSequence;
  private long linkEpoch;

  /**
   * The client chooses the id. The response channel is empty for an in-process client; of a link it
   * is component and stream. The window is a power of two.
   */
  public Session(long id, int responseStreamId, String responseChannel, int window) {
    this.id = id;
    this.responseStreamId = responseStreamId;
    this.responseChannel = responseChannel;
    replies = new ReplyCache(isRemote() ? window : 1);
  }

  /** Takes note that an operation was applied. */
  public void onApplied(long clientSequence) {
    lastClientSequence = clientSequence;
  }

  public long id() {
    return id;
  }

  /**
   * Whether its client is another process, which may ask for answers again, and no engine that
   * embeds a replica.
   */
  public boolean isRemote() {
    return id > 0;
  }

  /** Whether it is that of a stream of another component. */
  public boolean isLink() {
    return LinkSession.isLink(id);
  }

  /** Epoch of the last output that a link has brought; 0 if there was none. */
  public long linkEpoch() {
    return linkEpoch;
  }

  void linkEpoch(long epoch) {
    linkEpoch = epoch;
  }

  /** Stream on which the client hears answers. */
  public int responseStreamId() {
    return responseStreamId;
  }

  /** Channel on which the client hears answers; empty for an in-process client. */
  public String responseChannel() {
    return responseChannel;
  }

  /** Client sequence of the last operation that was applied; 0 if there was none. */
  public long lastClientSequence() {
    return lastClientSequence;
  }

  /** Its last answers. */
  public ReplyCache replies() {
    return replies;
  }
}
