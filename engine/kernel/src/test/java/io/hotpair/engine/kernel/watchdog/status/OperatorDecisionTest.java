package io.hotpair.engine.kernel.watchdog.status;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static io.hotpair.engine.kernel.watchdog.FakeSite.SECOND;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.watchdog.FakeDirectory;
import io.hotpair.engine.kernel.watchdog.FakeSite;
import io.hotpair.engine.kernel.watchdog.MemoryRegister;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision.Kind;
import io.hotpair.engine.protocol.View;
import org.junit.jupiter.api.Test;

/**
 * Tests that an operator's decision applies only once, and that a copied register makes no
 * decisions.
 */
class OperatorDecisionTest {
  private static final OperatorDecision FORCE =
      new OperatorDecision(Kind.FORCE, 1, OperatorDecision.UNNAMED);

  private static void assertSpent(FakeSite site, OperatorDecision decision, String why) {
    View view = site.view();
    assertFails(
        SpentDecisionException.class, () -> site.watchdog.carryOut(decision, site.nowNs), why);
    site.run(100 * MS);
    assertEquals(view, site.view());
  }

  /** Retries as the command does, until the decision is carried out or fails permanently. */
  private static void carryOut(FakeSite site, OperatorDecision decision) {
    for (int i = 0; i < 1_000; i++) {
      try {
        if (site.watchdog.carryOut(decision, site.nowNs)) {
          return;
        }
      } catch (IllegalStateException e) {
        // not yet possible
      }
      site.run(10 * MS);
    }
    throw new AssertionError("not within 10 s: " + decision + ", " + site.events);
  }

  @Test
  void shouldLeaveAHealthyPairAloneWhenAStartScriptForces() {
    FakeSite site = FakeSite.whole(2);
    site.startWatchdog();
    site.run(10 * MS);
    assertSpent(site, FORCE, "the primary is serving");
    assertTrue(site.isWhole());
  }

  @Test
  void shouldForceOnceFromAStartScript() {
    FakeSite site = FakeSite.whole(2);
    site.killAll();
    site.startWatchdog();
    site.start(1);
    carryOut(site, FORCE);
    site.run(100 * MS);
    assertTrue(site.node(1).isPrimary());
    site.start(0);
    site.run(SECOND);
    assertTrue(site.isWhole(), site.events.toString());
    site.startWatchdog();
    assertSpent(site, FORCE, "carried out before");
    site.killAll();
    site.startWatchdog();
    site.start(1);
    site.run(SECOND);
    assertSpent(site, FORCE, "hotpair promote --node 1");
  }

  @Test
  void shouldForceForTheVersionThatWasNamedBeforeTheWatchdogWasStartedAgain() {
    FakeSite site = FakeSite.whole(2);
    site.killAll();
    site.run(SECOND);
    for (FakeDirectory directory : site.directories) {
      directory.putBack(new FakeDirectory(directory.host, "/new"));
    }
    site.startAll();
    site.run(SECOND);
    long version = site.view().version();
    assertTrue(site.hasEvent("refused", "hotpair promote"), site.events.toString());
    site.startWatchdog();
    site.run(100 * MS);
    assertTrue(site.view().version() > version, "the roll is called again");
    carryOut(site, new OperatorDecision(Kind.FORCE, 0, version));
    site.run(SECOND);
    assertTrue(site.isWhole(), site.events.toString());
  }

  @Test
  void shouldNotForceForAnotherVersion() {
    FakeSite site = FakeSite.whole(2);
    long version = site.view().version();
    assertSpent(site, new OperatorDecision(Kind.FORCE, 1, version - 1), "was made for view");
    site.watchdog.carryOut(new OperatorDecision(Kind.FORCE, 1, version), site.nowNs);
    site.run(SECOND);
    assertTrue(site.node(1).isPrimary());
    assertTrue(site.isWhole());
    assertSpent(site, new OperatorDecision(Kind.FORCE, 1, version), "was made for view");
  }

  @Test
  void shouldGrantNothingFromACopyOfTheRegisterBeforeAllMembersFollowIt() {
    FakeSite site = FakeSite.whole(2);
    MemoryRegister original = site.register;
    site.register = original.copiedElsewhere();
    site.startWatchdog();
    View view = site.view();
    site.kill(0);
    site.run(SECOND);
    assertEquals(view, site.view(), "node 0 may serve under the original");
    assertTrue(site.hasEvent("waiting", "[0]"), site.events.toString());
    site.start(0);
    site.run(SECOND);
    assertTrue(site.isWhole(), site.events.toString());
    assertFalse(site.directories[0].registerId == original.id());
  }

  @Test
  void shouldAcceptAConfirmationThatNoOtherWatchdogIsActive() {
    FakeSite site = FakeSite.whole(2);
    site.register = site.register.copiedElsewhere();
    site.startWatchdog();
    long version = site.view().version();
    site.watchdog.carryOut(new OperatorDecision(Kind.ACCEPT_REGISTER, -1, version), site.nowNs);
    site.run(30 * MS);
    assertTrue(site.view().version() > version, "without waiting for the other one's silence");
    assertTrue(site.isWhole(), site.events.toString());
  }

  /**
   * Histories are distinguished only by their epochs, so two with the same epoch would be confused
   * (P6).
   */
  @Test
  void shouldNeverForceTwoHistoriesWithOneEpoch() {
    FakeSite site = FakeSite.whole(2);
    site.killAll();
    long[] epochs = new long[2];
    for (int id = 0; id < 2; id++) {
      // A lost register is re-created twice, and the two registers are unaware of each other.
      site.register = new MemoryRegister(0, 1).seeded(id);
      site.startWatchdog();
      site.start(id);
      site.run(100 * MS);
      site.watchdog.force(id, site.nowNs);
      site.run(100 * MS);
      assertTrue(site.node(id).isPrimary(), site.events.toString());
      epochs[id] = site.directories[id].journal.epoch();
      site.killAll();
    }
    assertNotEquals(epochs[0], epochs[1]);
  }

  @Test
  void shouldForceWhereAMemberCannotBeAskedAboutAMovedRegister() {
    FakeSite site = FakeSite.whole(2);
    site.kill(0);
    site.register = site.register.copiedElsewhere();
    site.startWatchdog();
    site.run(100 * MS);
    carryOut(site, FORCE);
    site.run(SECOND);
    assertTrue(site.node(1).isPrimary(), site.events.toString());
  }
}
