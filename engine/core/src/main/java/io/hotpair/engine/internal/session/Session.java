package io.hotpair.engine.internal.session;

/** One client's session, as every node has it. Apply thread only. */
public final class Session {
  /** The transport appends this and the key's name to the channel of a client with its own key. */
  private static final String KEY_PARAMETER = "|alias=";

  private final long id;
  private final int responseStreamId;
  private final String responseChannel;
  private ReplyCache replies;
  private Naming naming = Naming.ANONYMOUS;
  private long lastClientSequence;
  private long linkEpoch;

  /** A session's relation to a durable name. It only moves down this list. */
  enum Naming {
    ANONYMOUS,
    NAMED,
    /** A later session has opened the name. */
    FENCED,
    RELEASED
  }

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

  /** Makes this the session of a name, which continues with the name's numbers and answers. */
  void name(long lastApplied, ReplyCache cached) {
    naming = Naming.NAMED;
    lastClientSequence = lastApplied;
    replies = cached;
  }

  /** Gives up the cache too: a successor reuses this session's later client sequences. */
  void loseName(Naming how) {
    naming = how;
    replies = new ReplyCache(1);
  }

  Naming naming() {
    return naming;
  }

  /** Whether it was fenced or has released its name. None of its operations is applied then. */
  public boolean hasLostName() {
    return naming == Naming.FENCED || naming == Naming.RELEASED;
  }

  /** Whether answers are cached, because this client or its successor may ask for them again. */
  boolean cachesReplies() {
    return isRemote() || naming == Naming.NAMED;
  }

  /** The name of the client's own key; empty if it has the cluster's key or none. */
  String clientKey() {
    int at = responseChannel.lastIndexOf(KEY_PARAMETER);
    return at < 0 ? "" : responseChannel.substring(at + KEY_PARAMETER.length());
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
