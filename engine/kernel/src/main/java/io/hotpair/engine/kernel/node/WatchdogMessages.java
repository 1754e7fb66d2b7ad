package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.node.membership.FollowedRegister;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Decides which views a node stores and installs, and to which watchdog it gives a promise. Used on
 * the sequencing thread.
 */
public final class WatchdogMessages {
  private final Node node;
  private final FollowedRegister followed;
  private final LongConsumer watchdogTime;

  /** Why a view was sent. */
  public enum Origin {
    WATCHDOG,
    /** The watchdog is shutting down cleanly. */
    SHUTDOWN,
    /** Another member has relayed the view, which is therefore no sign of the watchdog's life. */
    RELAY
  }

  /** A view's fixed fields. The caller reuses one instance, because views are also heartbeats. */
  public static final class ViewHeader {
    public Origin origin = Origin.WATCHDOG;
    public Timeline timeline = Timeline.ROOT;
    public long registerId;
    public long version;
    public int edition;
    public long epoch;
    public int primaryId;
    public int targetId;
    public long targetIncarnation;
    public long hostTimeNs;
  }

  /**
   * Creates the handler.
   *
   * @param watchdogTime receives the wall clock of the watchdog that the node follows.
   */
  public WatchdogMessages(Node node, FollowedRegister followed, LongConsumer watchdogTime) {
    this.node = node;
    this.followed = followed;
    this.watchdogTime = watchdogTime;
  }

  /**
   * Handles a view. A node heeds only its own timeline (R2) and register (I8), and stores a view
   * before it acts on it.
   *
   * @param content decodes the whole view. It allocates, so it is called only for news.
   */
  public void onView(ViewHeader view, Supplier<StoredView> content, long nowNs) {
    if (!node.timeline().mayFollow(view.timeline) || !followed.onRegisterId(view.registerId)) {
      return;
    }
    boolean mayInstall = node.timeline().onView(view.timeline, view.primaryId);
    if (view.origin == Origin.RELAY) {
      if (mayInstall && node.is(view.targetId, view.targetIncarnation)) {
        installRelayed(content.get());
      }
      return;
    }
    watchdogTime.accept(view.hostTimeNs);
    if (node.outputs() != null) {
      node.outputs().onCurrentEpoch(view.epoch);
    }
    boolean isNewer = node.isNewerView(view.targetId, view.targetIncarnation, view.version, nowNs);
    if (view.origin == Origin.SHUTDOWN) {
      node.protocol().onWatchdogEnd();
    } else if (mayInstall) {
      storeAndInstall(view, content, isNewer);
    }
  }

  private void installRelayed(StoredView relayed) {
    if (node.keptRegister().onRelayedView(relayed)) {
      node.onView(relayed.view());
    }
  }

  private void storeAndInstall(ViewHeader view, Supplier<StoredView> content, boolean isNewer) {
    StoredRegister stored = node.keptRegister();
    if (!isNewer && (stored == null || !stored.isOutdated(view.version, view.edition))) {
      return;
    }
    StoredView received = content.get();
    if (stored != null && node.is(view.targetId, view.targetIncarnation)) {
      stored.onView(received, view.edition);
    }
    if (isNewer) {
      node.onView(received.view());
    }
  }

  /** A watchdog that gets no promise still gets a response, from which it learns the timeline. */
  public void onPrepare(Timeline timeline, StoredRegister.PrepareRequest request) {
    boolean mayPromise = node.timeline().mayFollow(timeline);
    node.keptRegister().onPrepareRequest(mayPromise ? request : request.withoutPromise());
  }
}
