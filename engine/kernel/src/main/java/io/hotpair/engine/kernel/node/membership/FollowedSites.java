package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.EpochTable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows about the two sites (X1, X2). Used on the sequencing thread, unless a method
 * says otherwise.
 */
public final class FollowedSites {
  private Sites sites = Sites.NONE;
  private Supplier<StoredView> stored = () -> StoredView.NONE;
  private long inactive;
  private long roundTripNs;
  private int activeNodes;
  private volatile @Nullable History history;

  /**
   * The timeline to which a node's answers belong.
   *
   * @param lastShared the last record before that timeline.
   */
  public record History(Timeline timeline, long lastShared) {}

  public void configure(Sites configured, Supplier<StoredView> storedView) {
    sites = configured;
    stored = storedView;
  }

  public Sites configured() {
    return sites;
  }

  public boolean exist() {
    return sites.exist();
  }

  void onView(View view) {
    if (sites.exist()) {
      SiteState state = stored.get().siteState();
      inactive = sites.inactiveNodes(view, state);
      roundTripNs = state.roundTripNs();
      activeNodes = sites.active(view, state).nodeCount();
    }
  }

  /** Returns whether a node follows without being admitted, because it is in the inactive site. */
  public boolean isInactive(int nodeId) {
    return (inactive >>> nodeId & 1) != 0;
  }

  /** Returns the inactive nodes, with one bit per node id. */
  long inactiveNodes() {
    return inactive;
  }

  /** Returns the round trip between the sites during a switch, and otherwise 0. */
  public long roundTripNs() {
    return roundTripNs;
  }

  /** Returns the number of the active site's nodes, or 0 without sites or a view. */
  public int activeNodes() {
    return activeNodes;
  }

  /**
   * Adopts the stored timeline as the history, once the journal has reached the stored view's
   * epoch.
   */
  public void onJournal(EpochTable epochs) {
    if (!sites.exist()) {
      return;
    }
    StoredView view = stored.get();
    History known = history;
    boolean isNew = known == null || !known.timeline().is(view.timeline());
    if (isNew && epochs.lastEpoch() > 0 && epochs.lastEpoch() == view.view().epoch()) {
      history =
          new History(
              view.timeline(),
              epochs.endOf(epochs.floorEpoch(Math.max(0, view.timeline().id() - 1))));
    }
  }

  /**
   * Returns what this node tells its clients, or null. The object stays the same until it changes.
   * Thread-safe.
   */
  public @Nullable History history() {
    return history;
  }
}
