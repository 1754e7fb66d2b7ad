package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.watchdog.ports.SuccessorPreference;
import io.hotpair.engine.protocol.View;
import org.junit.jupiter.api.Test;

/** Tests switchovers, in which another member becomes primary while all are alive (P11). */
class MoveTest {
  private static final int ANY = -1;

  private static String whyNot(FakeSite site, int from, int to) {
    return assertFails(RuntimeException.class, () -> site.watchdog.move(from, to, site.nowNs));
  }

  @Test
  void shouldKeepTheMembersAndBeginAnEpoch() {
    FakeSite site = FakeSite.whole(3);
    View before = site.view();
    int target = (before.primaryId() + 1) % 3;
    site.watchdog.move(ANY, target, site.nowNs);
    View after = site.view();
    assertEquals(target, after.primaryId());
    assertEquals(before.members(), after.members());
    assertEquals(before.epoch() + 1, after.epoch());
    site.run(100 * MS);
    assertEquals(after, site.view());
    assertTrue(site.node(target).isPrimary());
  }

  @Test
  void shouldFreeANodeForOtherThings() {
    FakeSite site = FakeSite.whole(2);
    int primary = site.view().primaryId();
    site.watchdog.move(primary, ANY, site.nowNs);
    assertEquals(1 - primary, site.view().primaryId());
  }

  @Test
  void shouldRespectAnObjectionToANode() {
    FakeSite site = FakeSite.whole(3);
    int primary = site.view().primaryId();
    int drained = (primary + 1) % 3;
    site.watchdog.prefer(
        new SuccessorPreference() {
          @Override
          public boolean isPreferred(int nodeId, int otherId) {
            return nodeId == drained;
          }

          @Override
          public String objection(int nodeId) {
            return nodeId == drained ? "its host is drained" : "";
          }
        });
    assertEquals("its host is drained", whyNot(site, ANY, drained));
    site.watchdog.move(primary, ANY, site.nowNs);
    assertEquals((primary + 2) % 3, site.view().primaryId());
  }

  @Test
  void shouldExplainARefusedSwitchover() {
    FakeSite site = FakeSite.whole(2);
    int primary = site.view().primaryId();
    View before = site.view();
    assertEquals("node " + primary + " is primary already", whyNot(site, ANY, primary));
    assertTrue(whyNot(site, 1 - primary, ANY).contains("is not primary"));
    site.kill(1 - primary);
    site.run(500 * MS);
    assertTrue(site.view().version() > before.version());
    assertTrue(whyNot(site, ANY, 1 - primary).contains("is not hot"));
    assertTrue(whyNot(site, primary, ANY).contains("is alone"));
  }
}
