package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.node.LogRig;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FollowedSitesTest {
  private static final Sites SITES =
      new Sites(List.of(new Site("east", 0b0011), new Site("west", 0b1100)));

  private final FollowedSites sites = new FollowedSites();
  private StoredView stored = StoredView.NONE;

  private void store(long epoch, Timeline timeline) {
    View view = LogRig.view(epoch, epoch, 0, 0, 10);
    stored =
        new StoredView(
            1, view, List.of(), List.of(), -1, 0, timeline, LastLoss.NONE, SiteState.STEADY);
  }

  private FollowedSites.History historyWith(long... epochsAndCounts) {
    sites.onJournal(new LogRig().with(epochsAndCounts).epochs);
    return sites.history();
  }

  @Test
  void shouldKnowWhichNodesAreInTheInactiveSite() {
    assertFalse(sites.exist());
    sites.configure(SITES, () -> stored);
    sites.onView(LogRig.view(1, 1, 0, 0, 10));

    assertTrue(sites.exist());
    assertEquals(2, sites.activeNodes());
    assertEquals(List.of(2, 3), IntStream.range(0, 4).filter(sites::isInactive).boxed().toList());
  }

  @Test
  void shouldAdoptATimelineOnceTheJournalHasReachedItsView() {
    sites.configure(SITES, () -> stored);
    assertNull(historyWith());
    store(1, Timeline.ROOT);
    FollowedSites.History first = historyWith(1, 5);
    assertEquals(new FollowedSites.History(Timeline.ROOT, 0), first);
    assertSame(first, historyWith(1, 6));

    Timeline next = new Timeline(3, List.of());
    store(4, next);
    assertSame(first, historyWith(1, 7, 3, 2));
    assertEquals(new FollowedSites.History(next, 7), historyWith(1, 7, 3, 2, 4, 1));
  }
}
