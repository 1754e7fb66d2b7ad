package io.hotpair.engine.internal.duty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.kernel.model.NodeRole;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoleNoticesTest {
  private static final long LONG_NS = 2 * Notices.SETTLING_NS;

  private final Notices notices = new Notices();
  private final RoleNotices place =
      new RoleNotices(
          notices,
          List.of(
              InetSocketAddress.createUnresolved("10.0.0.3", 1),
              InetSocketAddress.createUnresolved("10.0.0.4", 1)));
  private long nowNs;

  /** Returns the notices after a period in which nothing was applied. */
  private List<Notice> afterAWhile(NodeRole role, long watchdogSilentNs, long primarySilentNs) {
    for (int i = 0; i < 2; i++) {
      place.update(role, watchdogSilentNs, primarySilentNs, 7, nowNs);
      nowNs += LONG_NS;
    }
    notices.tell(System.nanoTime());
    return notices.current();
  }

  private static void assertOne(List<Notice> found, String key, String words) {
    assertEquals(List.of(key), found.stream().map(Notice::key).toList());
    assertTrue(found.get(0).text().contains(words), found.toString());
  }

  @Test
  void shouldRaiseANoticeWhileTheWatchdogIsSilent() {
    assertOne(afterAWhile(NodeRole.PRIMARY, Long.MAX_VALUE, 0), "watchdog", "10.0.0.3 or 10.0.0.4");
    assertOne(afterAWhile(NodeRole.PRIMARY, LONG_NS, 0), "watchdog", "no failover");
    assertEquals(List.of(), afterAWhile(NodeRole.PRIMARY, 1, 0));
  }

  @Test
  void shouldReportWhatKeepsANodeFromItsRole() {
    assertOne(
        afterAWhile(NodeRole.RECOVERING, 1, 0),
        "place",
        "ROLE_PENDING: The watchdog has not given this node a role");
    assertOne(
        afterAWhile(NodeRole.CATCHING_UP, 1, Long.MAX_VALUE),
        "place",
        "PRIMARY_UNREACHABLE: This node can reach the watchdog");
    assertEquals(List.of(), afterAWhile(NodeRole.HOT, 1, 1));
  }

  @Test
  void shouldRaiseNoNoticeWhileARoleIsStillExpected() {
    place.update(NodeRole.RECOVERING, Long.MAX_VALUE, 0, 7, nowNs);
    for (int applied = 8; applied < 20; applied++) {
      nowNs += Notices.SETTLING_NS / 2;
      place.update(NodeRole.RECOVERING, 1, 0, applied, nowNs);
    }
    notices.tell(System.nanoTime());
    assertEquals(List.of(), notices.current());
  }
}
