package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.SessionIds;

/** The replicated state of one client session. Used only on the apply thread. */
public final class Session {
  /**
   * The parameter that carries a client key's name in a response channel. If a client uses its own
   * key, the transport appends this parameter and the key's name to the channel.
   */
  private static final String KEY_PARAMETER = "|alias=";

  private final long id;
  private final int responseStreamId;
  private final String responseChannel;
  private final String clientKey;
  private final BlockPool pool;
  private String name = "";
  private int window;
  private ReplyCache replies;

  /** The checksums of the name's operations, or null unless the session has its name. */
  private OperationChecksums checksums;

  private boolean isClosedByService;
  private Naming naming = Naming.ANONYMOUS;
  private long lastClientSequence;
  private long firstGeneration;
  private NameTimes times = new NameTimes();
  private long linkEpoch;
  private long linkCluster;

  /** A session's relation to a durable name. A session only moves forward through these states. */
  enum Naming {
    ANONYMOUS,
    NAMED,
    /** A later session has opened this session's name. */
    FENCED,
    RELEASED
  }

  /**
   * Creates a session.
   *
   * @param id the session id, which the client has chosen.
   * @param responseChannel the client's address. It is empty for an in-process client. For a link,
   *     it names the source component and stream.
   * @param window the session window, a power of two.
   * @param pool the memory for the cached answers and checksums.
   */
  public Session(
      long id, int responseStreamId, String responseChannel, int window, BlockPool pool) {
    this.pool = pool;
    this.id = id;
    this.responseStreamId = responseStreamId;
    this.responseChannel = responseChannel;
    int keyAt = responseChannel.lastIndexOf(KEY_PARAMETER);
    clientKey = keyAt < 0 ? "" : responseChannel.substring(keyAt + KEY_PARAMETER.length());
    this.window = window;
    replies = new ReplyCache(isRemote() ? window : 1, pool);
  }

  /** Returns how many unanswered operations the client may have. As many answers are cached. */
  public int window() {
    return window;
  }

  /** Changes the window, and keeps the cached answers and checksums that still fit. */
  void window(int value) {
    window = value;
    if (cachesReplies()) {
      replies = replies.withWindow(value);
    }
    checksums = checksums == null ? null : checksums.withWindow(value);
  }

  /** Records that an operation was applied. */
  public void onApplied(long clientSequence) {
    lastClientSequence = clientSequence;
  }

  /** Attaches this session to a name that has no cached answers or checksums yet. */
  void takeName(String value, long lastApplied) {
    attach(
        value, lastApplied, new ReplyCache(window, pool), OperationChecksums.ofName(window, pool));
  }

  /** Fences a name's holder, and inherits its client sequence, cached answers and checksums. */
  void takeNameFrom(Session earlier) {
    attach(earlier.name, earlier.lastClientSequence, earlier.replies, earlier.checksums);
    firstGeneration = earlier.firstGeneration;
    times = earlier.times;
    earlier.times = new NameTimes();
    if (earlier.window != window) {
      times.onWindowChanged();
    }
    earlier.detach(Naming.FENCED);
  }

  private void attach(
      String value, long lastApplied, ReplyCache cached, OperationChecksums ofName) {
    assert !hasLostName() : "a session that has lost its name takes no other";
    clearCaches();
    name = value;
    checksums = ofName;
    naming = Naming.NAMED;
    lastClientSequence = lastApplied;
    replies = cached;
    window(window); // the former holder may have had another window
  }

  /**
   * Detaches this session from its name. The session also gives up its reply cache, because the
   * name's next holder uses the same client sequences for different operations.
   */
  void loseName(Naming how) {
    clearCaches();
    detach(how);
  }

  private void detach(Naming how) {
    assert how == Naming.FENCED || how == Naming.RELEASED : "a lost name stays lost";
    naming = how;
    replies = new ReplyCache(1, pool);
    checksums = null;
  }

  /** Notes that the session has closed. A name keeps its last holder's caches. */
  void onClosed() {
    if (naming != Naming.NAMED) {
      clearCaches();
    }
  }

  private void clearCaches() {
    replies.clear();
    if (checksums != null) {
      checksums.clear();
    }
  }

  /** Returns the number of blocks that the caches have taken from the pool. */
  int blocks() {
    return replies.blocks() + (checksums == null ? 0 : checksums.blocks());
  }

  /** Returns the name that this session has or had, or an empty string. */
  public String name() {
    return name;
  }

  /** Sets the name of a session that has lost it. */
  void formerName(String value) {
    name = value;
  }

  /** Returns the checksums of the name's latest operations, or null if the session has no name. */
  public OperationChecksums checksums() {
    return checksums;
  }

  /**
   * Returns whether the service has closed this session. The session then changes nothing, and only
   * waits for its SESSION_CLOSE record, so that its last answers can still be sent.
   */
  public boolean isClosedByService() {
    return isClosedByService;
  }

  void onClosedByService() {
    isClosedByService = true;
  }

  /**
   * Returns the generation with which this session's name was created. The result is 0 without a
   * name, and for a name that was created under rules version 6.
   */
  public long firstGeneration() {
    return firstGeneration;
  }

  public NameTimes times() {
    return times;
  }

  void firstGeneration(long generation) {
    firstGeneration = generation;
  }

  Naming naming() {
    return naming;
  }

  /**
   * Returns whether the session was fenced or has released its name. Its operations are then no
   * longer applied.
   */
  public boolean hasLostName() {
    return naming == Naming.FENCED || naming == Naming.RELEASED;
  }

  /**
   * Returns whether this session's answers are cached. Caching is needed if a remote client, or the
   * next holder of the session's name, may ask for the answers again.
   */
  boolean cachesReplies() {
    return isRemote() || naming == Naming.NAMED;
  }

  /**
   * Returns the name of the client's own key. Returns an empty string if the client uses the
   * cluster's key or no key.
   */
  public String clientKey() {
    return clientKey;
  }

  /** Describes the sender of this session's operations for an operator. */
  public String sender() {
    if (isLink()) {
      return "the link " + responseChannel;
    }
    return (isRemote() ? "session " : "in-process session ")
        + id
        + (name.isEmpty() ? "" : ", name '" + name + "'")
        + (clientKey.isEmpty() ? "" : ", client key '" + clientKey + "'");
  }

  public long id() {
    return id;
  }

  /**
   * Returns whether the client is another process, as opposed to an in-process client or a link.
   */
  public boolean isRemote() {
    return SessionIds.isRemote(id);
  }

  /** Returns whether this session belongs to a link from another component. */
  public boolean isLink() {
    return LinkSession.isLink(id);
  }

  /** Returns the epoch of the last output that a link has delivered, or 0 if there was none. */
  public long linkEpoch() {
    return linkEpoch;
  }

  void linkEpoch(long epoch) {
    linkEpoch = epoch;
  }

  /** Returns the id of the cluster to which a link is bound, or 0 if it is not bound yet. */
  public long linkCluster() {
    return linkCluster;
  }

  void bindLink(long clusterId) {
    if (!LinkSession.isBindingFinal(linkCluster, lastClientSequence)) {
      linkCluster = clusterId;
    }
  }

  /** Moves a link's position. After a move back, the same numbers are applied again (K3). */
  void moveLink(LinkMove move) {
    lastClientSequence = move.number();
    linkEpoch = move.epoch();
    linkCluster = move.clusterId();
  }

  /** Returns the Aeron stream id on which the client receives answers. */
  public int responseStreamId() {
    return responseStreamId;
  }

  /**
   * Returns the Aeron channel on which the client receives answers. It is empty for an in-process
   * client.
   */
  public String responseChannel() {
    return responseChannel;
  }

  /** Returns the client sequence of the last applied operation, or 0 if there was none. */
  public long lastClientSequence() {
    return lastClientSequence;
  }

  /** Returns the cache of this session's latest answers. */
  public ReplyCache replies() {
    return replies;
  }
}
