package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.state.SendQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** The apply thread's state for one subscriber, regardless of which thread owns the feed. */
final class Subscriber extends SendQueue.Sender {
  private static final int MAX_STATUS_REPEATS = 4;
  private static final long IDLE_STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Where the subscriber's feed is. */
  enum State {
    /** The apply thread has outputs to send, unless the feed is stopped. */
    SENDING,
    /** All outputs have been sent. */
    CAUGHT_UP,
    /** The thread of {@link LaggingFeeds} owns the feed. */
    LAGGING,
    REMOVED;

    boolean mayBecome(State next) {
      return switch (next) {
        case SENDING -> this == CAUGHT_UP || this == LAGGING;
        case CAUGHT_UP -> this == SENDING;
        case LAGGING -> this == SENDING || this == CAUGHT_UP;
        case REMOVED -> true;
      };
    }
  }

  final AheadCheck ahead = new AheadCheck();
  final StreamPacks packs;

  /** The pack that the feed has sent or tried last. */
  long pack = PackSlab.NONE;

  State state = State.SENDING;
  Feed feed;
  FollowRequest latest;

  @Nullable String refusal;
  long heardNs;

  private final ToIntFunction<Subscriber> send;
  private long reportedNumber = -1;
  private int statusRepeats;
  private long reportedAtNs;
  private int reportedRules;

  /** Whether the stream, which busy subscribers may share, has refused the last report. */
  private boolean isStatusDue;

  Subscriber(Feed feed, StreamPacks packs, ToIntFunction<Subscriber> send, long nowNs) {
    this.packs = packs;
    this.feed = feed;
    this.send = send;
    latest = feed.request();
    heardNs = nowNs;
  }

  boolean isLagging() {
    return state == State.LAGGING;
  }

  /** Every node orders the claims of one owner in the same way. */
  boolean startedAfter(Subscriber other) {
    return latest.startedNs() != other.latest.startedNs()
        ? latest.startedNs() > other.latest.startedNs()
        : latest.followerId() > other.latest.followerId();
  }

  /**
   * Sends the stream's last output number to the subscriber. A new number is sent several times in
   * case of loss, and is then repeated at a lower rate.
   */
  void report(long last, int rules, long nowNs) {
    statusRepeats = last == reportedNumber ? statusRepeats + 1 : 0;
    reportedNumber = last;
    if (statusRepeats < MAX_STATUS_REPEATS || nowNs - reportedAtNs >= IDLE_STATUS_INTERVAL_NS) {
      reportedAtNs = nowNs;
      reportedRules = rules;
      isStatusDue = !feed.sendStatus(last, rules);
    }
  }

  /** Has the next reports sent even if the number has not changed. */
  void reportAgain() {
    statusRepeats = 0;
  }

  @Override
  protected int takeTurn() {
    if (isStatusDue()) {
      isStatusDue = !feed.sendStatus(reportedNumber, reportedRules);
    }
    return hasOutputs() ? send.applyAsInt(this) : 0;
  }

  @Override
  protected boolean hasUnsent() {
    return hasOutputs() || isStatusDue();
  }

  private boolean hasOutputs() {
    return state == State.SENDING && !feed.isStopped();
  }

  boolean isStatusDue() {
    return isStatusDue && state != State.LAGGING && state != State.REMOVED;
  }
}
