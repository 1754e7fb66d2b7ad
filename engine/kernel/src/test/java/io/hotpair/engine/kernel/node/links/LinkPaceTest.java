package io.hotpair.engine.kernel.node.links;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import org.junit.jupiter.api.Test;

class LinkPaceTest {
  private static final int BACKLOG = 10_000;

  private final LinkPace pace = new LinkPace(Capacities.PRODUCTION.get(Capacity.LINK_BURST));

  private int outputsAt(long joinerApplied, int links) {
    pace.onJoinerAt(joinerApplied, links);
    int count = 0;
    for (; count < BACKLOG && pace.allowsOutput(); count++) {
      pace.onOutput();
    }
    return count;
  }

  @Test
  void shouldShareAQuarterOfTheJoinersProgressAmongTheLinks() {
    assertEquals(BACKLOG, outputsAt(LinkPace.NO_JOINER, 1));
    assertEquals(0, outputsAt(1_000, 1));
    assertEquals(25, outputsAt(1_100, 1));
    assertEquals(10, outputsAt(1_180, 2));
    assertEquals(512, outputsAt(1_000_000, 1));
    assertEquals(BACKLOG, outputsAt(LinkPace.NO_JOINER, 1));
  }
}
