package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.journal.EpochTable;

/**
 * P6: finds the prefix that a follower's journal shares with its primary's, cuts the rest, and has
 * the missing records sent. The prefix is found by epochs, never by length, as in KIP-101 of Apache
 * Kafka.
 */
final class FollowerAlignment {
  /** So many times the lag at which it may be admitted behind, a newcomer gets ready for it. */
  private static final int NEAR = 4;

  /** And so many times behind it gives that up again: all its time is needed to catch up. */
  private static final int FAR = 64;

  /** What a follower asks its primary for. */
  enum Wanted {
    NOTHING,
    /** Where its journal ends in the primary's. */
    PREFIX,
    /** The primary's journal begins too late for it. */
    SNAPSHOT,
    RECORDS
  }

  private final EpochTable epochs;
  private final LogTail tail;
  private final ProtocolSettings settings;
  private final CatchUpRequests catchUp;
  private boolean isPrefix;
  private long primaryFirst = 1;
  private boolean isBehind;
  private boolean isNear;
  private long heldByPrimary;
  private long nextRequestNs;
  private boolean isAlignRequestDue;
  private long stalledAt = -1;
  private long stalledSinceNs;
  private long firstWanted;

  FollowerAlignment(EpochTable epochs, LogTail tail, ProtocolSettings settings) {
    this.epochs = epochs;
    this.tail = tail;
    this.settings = settings;
    catchUp = new CatchUpRequests(settings.requestIntervalNs());
  }

  /** Starts anew with a primary: nothing is known of how its journal relates to this one. */
  void reset() {
    isPrefix = false;
    heldByPrimary = 0;
    primaryFirst = 1;
    isAlignRequestDue = true;
    startCatchUp();
  }

  /** Whether this journal is known to be a prefix of the primary's. */
  boolean isPrefix() {
    return isPrefix;
  }

  /** Whether a record of the live stream follows the tail, and so is to be taken in. */
  boolean onLive(long epoch, long sequence, long previousEpoch) {
    LogTail.Verdict verdict = judge(epoch, sequence, previousEpoch);
    if (verdict == LogTail.Verdict.NEXT) {
      isPrefix = true;
      isBehind = false;
      catchUp.onLive();
    } else if (verdict == LogTail.Verdict.GAP && !isBehind) {
      startCatchUp();
    }
    return verdict == LogTail.Verdict.NEXT;
  }

  /** The same of a record out of the primary's journal. */
  boolean onCatchUp(long epoch, long sequence, long previousEpoch) {
    catchUp.onHeard();
    return isPrefix && judge(epoch, sequence, previousEpoch) == LogTail.Verdict.NEXT;
  }

  /** A record that continues another history than this journal's has it aligned again. */
  private LogTail.Verdict judge(long epoch, long sequence, long previousEpoch) {
    LogTail.Verdict verdict = tail.judge(epoch, sequence, previousEpoch);
    if (verdict == LogTail.Verdict.UNALIGNED && isPrefix) {
      isPrefix = false;
      isAlignRequestDue = true;
    }
    return verdict;
  }

  /**
   * The primary says how far its journal reaches: shows what is missing when no live record does.
   */
  void onPrimaryHeld(long held, long nowNs) {
    heldByPrimary = held;
    long lag = held - tail.sequence();
    isNear = isPrefix && lag <= (isNear ? FAR : NEAR) * settings.admitLag();
    if (held <= tail.sequence()) {
      isBehind = false;
      stalledAt = -1;
    } else if (stalledAt != tail.sequence()) {
      stalledAt = tail.sequence();
      stalledSinceNs = nowNs;
    } else if (nowNs - stalledSinceNs > settings.requestIntervalNs()) {
      isBehind = true;
    }
  }

  /** The last record that the primary was heard to have; 0 if it has not been heard yet. */
  long heldByPrimary() {
    return heldByPrimary;
  }

  /** Whether little is missing, as of the primary's last heartbeat. */
  boolean isNear() {
    return isNear;
  }

  /** Records are missing, and what was asked for does not count any more. */
  void startCatchUp() {
    isBehind = true;
    catchUp.startAnew();
  }

  /**
   * The primary of the present epoch says how its journal relates to this one. Returns the last
   * record that both share, as far as is known: this journal is to be cut behind it.
   */
  long onReply(PeerMessage.AlignReply reply) {
    primaryFirst = reply.firstSequence();
    boolean isOfNow =
        reply.askedEpoch() == epochs.lastEpoch() && reply.askedSequence() == epochs.lastSequence();
    if (isPrefix || !isOfNow) {
      return epochs.lastSequence();
    }
    long ownEpoch = epochs.floorEpoch(reply.prefixEpoch());
    long ownEnd = epochs.endOf(ownEpoch);
    boolean isShared = ownEpoch == reply.prefixEpoch();
    long end = isShared ? Math.min(ownEnd, reply.prefixEnd()) : ownEnd;
    isPrefix = isShared;
    isAlignRequestDue = !isShared;
    startCatchUp();
    return end;
  }

  /** What the primary is to be asked for now. */
  Wanted wanted(long nowNs) {
    if (!isPrefix) {
      return isAlignDue(nowNs) ? Wanted.PREFIX : Wanted.NOTHING;
    }
    if (tail.sequence() + 1 < primaryFirst) {
      return Wanted.SNAPSHOT;
    }
    firstWanted = isBehind ? catchUp.due(tail.sequence(), nowNs) : CatchUpRequests.NOTHING;
    return firstWanted == CatchUpRequests.NOTHING ? Wanted.NOTHING : Wanted.RECORDS;
  }

  /** The first of the {@link Wanted#RECORDS}. */
  long firstWanted() {
    return firstWanted;
  }

  /** They were asked for, up to one. */
  void onAsked(long lastSequence) {
    catchUp.onAsked(firstWanted, lastSequence);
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
