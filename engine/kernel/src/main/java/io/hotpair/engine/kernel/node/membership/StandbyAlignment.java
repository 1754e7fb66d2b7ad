package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.journal.record.EpochTable;

/**
 * Decides how a standby aligns its journal with the primary's (P6). This class finds the common
 * prefix of the two journals, and determines which records to request. The standby's journal is
 * truncated at the end of that prefix. The prefix is found by comparing epochs and never by length,
 * as in Apache Kafka's KIP-101.
 */
public final class StandbyAlignment {
  /**
   * A joining replica starts to prepare for membership when its lag is at most this multiple of
   * {@link ProtocolSettings#admitLag}.
   */
  private static final int NEAR = 4;

  /**
   * A joining replica stops preparing for membership when its lag exceeds this multiple of {@link
   * ProtocolSettings#admitLag}. With such a lag, the replica needs all its time to catch up.
   */
  static final int FAR = 64;

  /** The next request that a standby sends to the primary. */
  public enum Wanted {
    NOTHING,

    /** An empty request, which ends the last one. The live stream delivers its remainder. */
    NO_MORE_RECORDS,
    /** A request for the end of the common prefix of the standby's and the primary's journals. */
    PREFIX,
    /**
     * A request for a snapshot, because the primary's journal no longer has the next record that
     * the standby needs.
     */
    SNAPSHOT,
    RECORDS
  }

  private final EpochTable epochs;
  private final LogTail tail;
  private final ProtocolSettings settings;
  private final CatchUpRequests catchUp;
  private boolean isPrefix;

  /** The primary is known to lack the records after this one, which this journal may still have. */
  private long mayShareTo = Long.MAX_VALUE;

  private long primaryFirst = 1;
  private boolean isBehind;
  private boolean isNear;
  private NodeRole role = NodeRole.RECOVERING;
  private long heldByPrimary;
  private long announced;
  private long nextRequestNs;
  private boolean isAlignRequestDue;
  private long stalledAt = -1;
  private long stalledSinceNs;
  private long firstWanted;

  StandbyAlignment(EpochTable epochs, LogTail tail, ProtocolSettings settings) {
    this.epochs = epochs;
    this.tail = tail;
    this.settings = settings;
    catchUp = new CatchUpRequests(settings.requestIntervalNs());
  }

  /** Restarts alignment for a new primary. */
  void reset() {
    isPrefix = false;
    mayShareTo = Long.MAX_VALUE;
    heldByPrimary = 0;
    announced = 0;
    primaryFirst = 1;
    isAlignRequestDue = true;
    startCatchUp();
  }

  /** Handles a new view. For an inactive node, or one that was, it may change who must be asked. */
  void onRole(NodeRole next) {
    if (role == NodeRole.INACTIVE || next == NodeRole.INACTIVE) {
      startCatchUp();
    }
    role = next;
  }

  /** See {@link CatchUpRequests#avoidsStandby}. */
  boolean avoidsStandby(long nowNs) {
    return catchUp.avoidsStandby(nowNs);
  }

  /** Returns whether this journal is known to be a prefix of the primary's. */
  boolean isPrefix() {
    return isPrefix;
  }

  /**
   * Checks a record from the live stream. Returns true if it is the next record and should be
   * accepted.
   */
  boolean onLive(long epoch, long sequence, long previousEpoch) {
    LogTail.Verdict verdict = judge(epoch, sequence, previousEpoch);
    if (verdict == LogTail.Verdict.NEXT) {
      isPrefix = true;
      isBehind = false;
    } else if (verdict == LogTail.Verdict.GAP && !isBehind) {
      startCatchUp();
    }
    if (!isBehind) {
      catchUp.onLive(tail.sequence());
    }
    return verdict == LogTail.Verdict.NEXT;
  }

  /** Checks a catch-up record. Returns true if it is the next record and should be accepted. */
  boolean onCatchUp(long epoch, long sequence, long previousEpoch) {
    // Records after a gap must not delay the retry: on a quiet cluster, their range lasts for
    // minutes.
    if (sequence <= tail.sequence() + 1) {
      catchUp.onReceived();
    }
    if (sequence <= tail.sequence()) {
      catchUp.onDuplicate();
    }
    return isPrefix && judge(epoch, sequence, previousEpoch) == LogTail.Verdict.NEXT;
  }

  /** Classifies a record, and restarts alignment if the record belongs to a different history. */
  private LogTail.Verdict judge(long epoch, long sequence, long previousEpoch) {
    LogTail.Verdict verdict = tail.judge(epoch, sequence, previousEpoch);
    if (verdict == LogTail.Verdict.UNALIGNED && isPrefix) {
      isPrefix = false;
      mayShareTo = Long.MAX_VALUE;
      isAlignRequestDue = true;
    }
    return verdict;
  }

  /**
   * Handles the append position that the primary has reported. The position reveals missing records
   * even if no live records arrive.
   */
  void onPrimaryHeld(long held, long nowNs) {
    heldByPrimary = held;
    long lag = held - tail.sequence();
    isNear = isPrefix && lag <= (isNear ? FAR : NEAR) * settings.admitLag();
    if (held <= tail.sequence()) {
      isBehind &= role == NodeRole.INACTIVE; // it keeps a request open, in place of the live stream
      stalledAt = -1;
    } else if (stalledAt != tail.sequence()) {
      stalledAt = tail.sequence();
      stalledSinceNs = nowNs;
    } else if (nowNs - stalledSinceNs > settings.requestIntervalNs()) {
      isBehind = true;
    }
  }

  /** Handles the members' commit position. An inactive node may hear only the hot standby. */
  void onAnnounced(long committed) {
    announced = committed;
  }

  /** Returns the primary's last reported append position, or 0 if there was no report yet. */
  public long heldByPrimary() {
    return heldByPrimary;
  }

  /** Returns whether this node was nearly caught up at the primary's last heartbeat. */
  boolean isNear() {
    return isNear;
  }

  /** Notes that records are missing, and discards the outstanding requests. */
  void startCatchUp() {
    isBehind = true;
    catchUp.restart();
  }

  /** Returns the last record that the primary may have too. An alignment request names it. */
  public Position searchEnd() {
    long sequence = Math.min(mayShareTo, epochs.lastSequence());
    return new Position(epochs.epochOf(sequence), sequence);
  }

  /**
   * Handles the current primary's reply to an alignment request. Returns the last record that both
   * journals may share. The caller must remove the later records before it takes any new one.
   */
  long onReply(PeerMessage.AlignReply reply) {
    primaryFirst = reply.firstSequence();
    boolean isCurrent = searchEnd().equals(new Position(reply.askedEpoch(), reply.askedSequence()));
    if (isPrefix || !isCurrent) {
      return epochs.lastSequence();
    }
    long ownEpoch = epochs.floorEpoch(reply.prefixEpoch());
    long ownEnd = epochs.endOf(ownEpoch);
    boolean isShared = ownEpoch == reply.prefixEpoch();
    long end = isShared ? Math.min(ownEnd, reply.prefixEnd()) : ownEnd;
    assert end <= epochs.lastSequence() : "the shared prefix lies within this journal";
    assert ownEpoch <= reply.prefixEpoch() : "each round of an alignment goes back";
    isPrefix = isShared;
    mayShareTo = end;
    isAlignRequestDue = !isShared;
    startCatchUp();
    return end;
  }

  /** Returns the request to send to the primary now. */
  public Wanted wanted(long nowNs) {
    if (!isPrefix) {
      return isAlignDue(nowNs) ? Wanted.PREFIX : Wanted.NOTHING;
    }
    if (needsSnapshot()) {
      return Wanted.SNAPSHOT;
    }
    if (!isBehind && catchUp.takeEnd()) {
      firstWanted = tail.sequence() + 1;
      return Wanted.NO_MORE_RECORDS;
    }
    if (role == NodeRole.INACTIVE && Math.max(heldByPrimary, announced) <= tail.sequence()) {
      catchUp.onReceived(); // an open request is not overdue while there is nothing to send
    }
    firstWanted =
        isBehind
            ? catchUp.due(tail.sequence(), role.isBystander(), nowNs)
            : CatchUpRequests.NOTHING;
    return firstWanted == CatchUpRequests.NOTHING ? Wanted.NOTHING : Wanted.RECORDS;
  }

  /**
   * Returns the first sequence to request after {@link #wanted} has returned {@link
   * Wanted#RECORDS}.
   */
  public long firstWanted() {
    return firstWanted;
  }

  /** Notes that the records up to {@code lastSequence} were requested. */
  public void onAsked(long lastSequence) {
    assert isPrefix : "records are requested only after the common prefix is known";
    catchUp.onAsked(firstWanted, lastSequence);
  }

  /** Returns whether the primary will not send the next record that this node lacks. */
  public boolean needsSnapshot() {
    return tail.sequence() + 1 < primaryFirst;
  }

  /** Returns whether the lag is small now. Unlike {@link #isNear}, this has no hysteresis. */
  public boolean isCaughtUp() {
    return heldByPrimary - tail.sequence() <= NEAR * settings.admitLag();
  }

  private boolean isAlignDue(long nowNs) {
    if (!isAlignRequestDue && nowNs - nextRequestNs < 0) {
      return false;
    }
    isAlignRequestDue = false;
    nextRequestNs = nowNs + settings.requestIntervalNs();
    return true;
  }
}
