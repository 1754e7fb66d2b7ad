package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.journal.record.EpochTable;
import org.jspecify.annotations.Nullable;

/**
 * A node's rules for timelines (R2): which watchdogs and peers the node heeds, and when it enters a
 * newer timeline. A timeline takes effect when its primary has stored it. Until then it exists only
 * in one register, and may never take effect. Used on the sequencing thread.
 */
public final class FollowedTimeline {
  private final ReplicaProtocol protocol;
  private final EpochTable epochs;
  private final @Nullable StoredRegister register;

  /** The newest timeline that a peer has stored. */
  private Timeline ofPeer = Timeline.ROOT;

  /** The epoch of the last record that a peer in that timeline has committed and fsynced. */
  private long peerEpoch;

  private Timeline conflicting;

  public FollowedTimeline(
      ReplicaProtocol protocol, EpochTable epochs, @Nullable StoredRegister register) {
    this.protocol = protocol;
    this.epochs = epochs;
    this.register = register;
  }

  /** Returns the timeline of the node's stored view. */
  public Timeline stored() {
    return storedView().timeline();
  }

  private StoredView storedView() {
    return register == null ? StoredView.NONE : register.kept();
  }

  /**
   * Returns whether the node may register with, or promise to, a watchdog of the given timeline.
   */
  public boolean mayFollow(Timeline ofWatchdog) {
    return ofWatchdog.covers(stored()) && !ofPeer.descendsFrom(ofWatchdog);
  }

  /** Handles the timeline in a node's heartbeat, and returns whether the heartbeat counts. */
  public boolean onPeer(Timeline timeline, long fsyncedEpoch) {
    Timeline own = stored();
    if (timeline.descendsFrom(own)) {
      protocol.suspendCommits();
      if (!ofPeer.descendsFrom(timeline)) {
        peerEpoch = ofPeer.is(timeline) ? Math.max(peerEpoch, fsyncedEpoch) : fsyncedEpoch;
        ofPeer = timeline;
      }
    } else if (timeline.conflictsWith(own)) {
      conflicting = timeline;
    }
    return timeline.is(own);
  }

  /**
   * Handles a view from the register that the node follows, and returns whether the node may store
   * and install it. Within a timeline, journals are compared by their epochs. A node whose
   * abandoned records have a higher epoch therefore stays outside until the timeline has overtaken
   * that epoch.
   */
  public boolean onView(Timeline timeline, int primaryId) {
    if (timeline.is(stored())) {
      return true;
    }
    protocol.suspendCommits();
    boolean isOlder = epochs.lastEpoch() < timeline.id();
    return timeline.is(ofPeer)
        ? isOlder || epochs.lastEpoch() <= peerEpoch
        : isOlder && primaryId == protocol.self().nodeId();
  }

  /**
   * Returns whether this node's records after {@code lastShared} may have been acknowledged (R3).
   * They are provably uncommitted if every later epoch began with all committed records.
   */
  public boolean mayBeAcknowledged(long lastShared) {
    long lossEpoch = storedView().loss().epoch();
    // Until the common prefix is found, the epoch of lastShared may be an abandoned one too.
    return lossEpoch > 0 && (epochs.epochOf(lastShared) < lossEpoch || !protocol.isPrefix());
  }

  /** Returns the timeline that has replaced this node's and that it has yet to enter, or null. */
  public Timeline successor() {
    return ofPeer.descendsFrom(stored()) && epochs.lastSequence() > 0 ? ofPeer : null;
  }

  /** Returns a conflicting timeline that a peer has reported since the last call, or null. */
  public Timeline takeConflict() {
    Timeline taken = conflicting;
    conflicting = null;
    return taken != null && taken.conflictsWith(stored()) ? taken : null;
  }
}
