package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import org.junit.jupiter.api.Test;

/** The frames of the release before the last pass the transport's checks (V1). */
class OldBuildTest {
  private final FakeSite site = new FakeSite(2);

  /** As the first to register, it would give the cluster a version that the watchdog lacks. */
  @Test
  void shouldRefuseANodeThatSharesNoVersionWithTheWatchdog() {
    site.roster = Roster.alone(new WireVersions(10, 10));
    site.startWatchdog();
    FakeProcess old = site.start(0);
    old.wire = new WireVersions(5, 9);
    site.run(FakeSite.SECOND);

    assertContains(old.refusal, "Upgrade the older one to a build that supports version 10");
    assertEquals(0, site.watchdog.wireVersion());
  }
}
