package io.hotpair.engine.kernel.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/**
 * Tests that a waiting node receives the reason for the wait, so that it can pass the reason on to
 * clients.
 */
class WaitReasonTest {
  private static final long MS = 1_000_000;

  private static String told(FakeSite site, FakeProcess process) {
    site.watchdog.onClaim(process.request().as(process.incarnation), site.nowNs);
    return process.refusal;
  }

  @Test
  void shouldNameTheNodesThatTheClusterWaitsFor() {
    FakeSite site = new FakeSite(2);
    FakeProcess first = site.start(0);
    site.run(500 * MS);
    String why = told(site, first);
    assertTrue(why.startsWith("FIRST_START_INCOMPLETE: ") && why.contains("node 1"), why);

    site.start(1);
    site.run(500 * MS);
    assertEquals("", told(site, first));
  }
}
