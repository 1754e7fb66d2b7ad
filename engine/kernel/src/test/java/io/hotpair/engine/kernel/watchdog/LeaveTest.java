package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members with corrupt files ask for a view without them (S10). */
class LeaveTest {
  private final FakeSite site = FakeSite.whole(2);
  private final View before = site.view();
  private final int primary = before.primaryId();
  private final int standby = 1 - primary;

  /** A fake node that has left joins again at once, so only the next view counts. */
  private View nextView() {
    site.run(100 * MS);
    return site.register.history().stream()
        .filter(view -> view.version() > before.version())
        .findFirst()
        .orElseThrow();
  }

  private static List<Integer> membersOf(View view) {
    return view.members().stream().map(Member::nodeId).toList();
  }

  @Test
  void shouldDropAStandby() {
    site.node(standby).isLeaving = true;

    View next = nextView();

    assertEquals(List.of(primary), membersOf(next));
    assertEquals(before.epoch(), next.epoch());
  }

  @Test
  void shouldReplaceAPrimary() {
    site.node(primary).isLeaving = true;

    View next = nextView();

    assertEquals(List.of(standby), membersOf(next));
    assertNotEquals(before.epoch(), next.epoch());
  }

  @Test
  void shouldKeepOneMemberIfBothAsk() {
    site.node(standby).isLeaving = true;
    site.node(primary).isLeaving = true;

    assertEquals(1, nextView().members().size());
  }

  @Test
  void shouldKeepAPrimaryWhoseStandbyIsDead() {
    site.kill(standby);
    site.run(500 * MS);
    View alone = site.view();

    site.node(primary).isLeaving = true;
    site.run(100 * MS);

    assertEquals(alone, site.view());
  }
}
