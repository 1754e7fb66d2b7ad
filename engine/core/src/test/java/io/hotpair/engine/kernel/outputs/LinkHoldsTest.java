package io.hotpair.engine.kernel.outputs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;

class LinkHoldsTest {
  private static final String RISK = LinkHolds.nameOf("executions", "trading.risk");
  private static final String CLEARING = LinkHolds.nameOf("executions", "trading.clearing");
  private final LinkHolds holds = new LinkHolds(List.of(RISK, CLEARING));
  private final long risk = LinkHolds.newFollowerId(RISK, ThreadLocalRandom.current().nextLong());
  private final long clearing =
      LinkHolds.newFollowerId(CLEARING, ThreadLocalRandom.current().nextLong());

  @Test
  void shouldRetainEverythingUntilEachLinkHasReported() {
    assertEquals(1, holds.heldFrom());
    holds.onFollow(risk, 0, 50, 100);
    holds.onFollow(risk, 50, 60, 120);
    assertEquals(1, holds.heldFrom());
  }

  @Test
  void shouldReleaseWhatEveryLinkHasReceived() {
    holds.onFollow(risk, 0, 50, 100);
    holds.onFollow(clearing, 0, 50, 100);
    holds.onFollow(risk, 70, 80, 160);
    assertEquals(1, holds.heldFrom(), "clearing has nothing yet");
    holds.onFollow(clearing, 49, 80, 160);
    assertEquals(1, holds.heldFrom(), "one is missing of what there was");
    holds.onFollow(clearing, 50, 90, 180);
    assertEquals(101, holds.heldFrom());
    holds.onFollow(clearing, 90, 90, 180);
    assertEquals(101, holds.heldFrom(), "risk has not said more");
    holds.onFollow(risk, 90, 90, 180);
    assertEquals(161, holds.heldFrom());
  }

  @Test
  void shouldContinueWithTheNextProcessOfALink() {
    LinkHolds one = new LinkHolds(List.of(RISK));
    one.onFollow(risk, 0, 10, 10);
    one.onFollow(LinkHolds.newFollowerId(RISK, ThreadLocalRandom.current().nextLong()), 10, 20, 20);
    assertEquals(11, one.heldFrom());
  }

  @Test
  void shouldRetainNothingForOtherSubscribers() {
    LinkHolds none = new LinkHolds(List.of());
    none.onFollow(risk, 0, 10, 10);
    none.onFollow(7, 0, 10, 10);
    assertEquals(Long.MAX_VALUE, none.heldFrom());
  }
}
