package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Timeline;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineFilterTest {
  private static final long CLUSTER = 5;
  private static final Timeline PROMOTED = new Timeline(9, List.of());

  private final TimelineFilter.Newest newest = new TimelineFilter.Newest();
  private final TimelineFilter filter = new TimelineFilter(newest);

  @Test
  void shouldIgnoreANodeUntilItHasJoinedTheNewTimeline() {
    assertFalse(filter.onAnnounced(CLUSTER, 0, Timeline.ROOT));
    assertFalse(filter.isAbandoned(CLUSTER, 0));

    assertTrue(filter.onAnnounced(CLUSTER, 2, PROMOTED));
    assertTrue(filter.isAbandoned(CLUSTER, 0));
    assertFalse(filter.isAbandoned(CLUSTER, 2));

    assertFalse(filter.onAnnounced(CLUSTER, 0, PROMOTED));
    assertFalse(filter.isAbandoned(CLUSTER, 0));
  }

  @Test
  void shouldStayWithTheFirstOfTwoRivalsUntilAPromotionFollowsBoth() {
    filter.onAnnounced(CLUSTER, 2, PROMOTED);
    assertFalse(filter.onAnnounced(CLUSTER, 0, new Timeline(12, List.of())));
    assertTrue(filter.isAbandoned(CLUSTER, 0));

    assertTrue(filter.onAnnounced(CLUSTER, 0, new Timeline(15, List.of(12L, 9L))));
    assertFalse(filter.isAbandoned(CLUSTER, 0));
    assertTrue(filter.isAbandoned(CLUSTER, 2));
  }

  @Test
  void shouldKeepANewSessionFromTheOldTimelineOfItsClusterOnly() {
    filter.onAnnounced(CLUSTER, 2, PROMOTED);
    TimelineFilter later = new TimelineFilter(newest);

    later.onAnnounced(CLUSTER, 0, Timeline.ROOT);
    assertTrue(later.areAllAbandoned());
    later.onAnnounced(CLUSTER + 1, 1, Timeline.ROOT);

    assertFalse(later.areAllAbandoned());
    assertTrue(later.isAbandoned(CLUSTER, 0));
    assertFalse(later.isAbandoned(CLUSTER + 1, 1));
  }

  @Test
  void shouldRememberTheTimelinesOf256Clusters() {
    filter.onAnnounced(CLUSTER, 2, PROMOTED);
    for (int other = 1; other < 256; other++) {
      new TimelineFilter(newest).onAnnounced(CLUSTER + other, 0, Timeline.ROOT);
    }
    filter.onAnnounced(CLUSTER, 0, Timeline.ROOT);

    assertTrue(filter.isAbandoned(CLUSTER, 0));
  }
}
