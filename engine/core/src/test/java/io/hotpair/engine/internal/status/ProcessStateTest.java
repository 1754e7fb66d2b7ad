package io.hotpair.engine.internal.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Severity;
import io.hotpair.engine.internal.text.Build;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ProcessStateTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final long NOW_NS = 100 * SECOND_NS;

  private final Map<String, Long> counters = new TreeMap<>();

  private static ProcessFile.Entry process(String name, boolean isAlive) {
    Path directory = Path.of("/var/lib/hotpair");
    return new ProcessFile.Entry(
        name,
        17,
        Build.CURRENT,
        null,
        isAlive,
        directory,
        directory,
        "",
        directory,
        new TreeMap<>(),
        0);
  }

  private ProcessState state(String name) {
    return ProcessState.of(process(name, true), counters, NOW_NS);
  }

  private void node(int id, long role, long member, long silentNs) {
    String node = "watchdog node " + id + " ";
    counters.put(node + "role", role);
    counters.put(node + "member", member);
    counters.put(node + "silent ns", silentNs);
    counters.put(node + "patience ns", SECOND_NS / 10);
  }

  @Test
  void shouldKeepALinksCountersApartFromTheNodes() {
    counters.put("node 0 held", 9L);
    counters.put("node 0 applied", 7L);
    Map<String, Object> without = state("node-0").toJson();
    assertEquals(Map.of(), without.get("links"));

    counters.put("node 0 link trades -> a: b: lag", 30L);
    counters.put("node 0 link trades -> a: b: held outputs", 40L);
    counters.put("node 0 link trades -> a: b: a newer build's counter", 1L);
    without.put("links", Map.of("trades -> a: b", Map.of("lag", 30L, "heldOutputs", 40L)));
    assertEquals(without, state("node-0").toJson());
  }

  @Test
  void shouldHaveATroubleForEachCriticalNoticeAndNoOther() {
    for (NoticeCode code : NoticeCode.values()) {
      Path path = Path.of("watchdog");
      var notices = new TreeMap<>(Map.of("key", code.message("Details.")));
      var entry =
          new ProcessFile.Entry(
              "watchdog", 1, Build.CURRENT, null, true, path, path, "", path, notices, 0);

      assertEquals(
          code.severity() == Severity.CRITICAL
              ? List.of("the notice " + code + " is critical")
              : List.of(),
          ProcessState.of(entry, Map.of("watchdog turned at ns", NOW_NS), NOW_NS).troubles());
    }
  }

  @Test
  void shouldTakeEveryNoticeOfALossAsCritical() {
    for (NoticeCode code : NoticeCode.values()) {
      if (code.impact().contains("LOST")) {
        assertEquals(Severity.CRITICAL, code.severity(), code.name());
      }
    }
    assertEquals(Severity.CRITICAL, NoticeCode.TIMELINE_CONFLICT.severity());
    assertEquals(Severity.CRITICAL, NoticeCode.SNAPSHOT_UNPROVEN.severity());
  }

  @Test
  void shouldDistinguishTheCurrentRoleFromTheLastReportedRole() {
    counters.put("watchdog turned at ns", NOW_NS);
    node(0, 4, 0, SECOND_NS / 20);
    node(1, 4, 1, 0);
    node(2, 3, 0, 7 * SECOND_NS);
    node(3, 0, 0, 9 * SECOND_NS);
    ProcessState watchdog = state("watchdog");
    assertEquals(
        List.of("dropped", "primary", "silent", "unknown"),
        watchdog.nodes().values().stream().map(NodeStatus::role).toList());
    assertEquals(
        List.of(
            "node 0 is not serving: it is dropped",
            "node 2 has sent no heartbeat for 7.0 s",
            "node 3 has sent no heartbeat yet"),
        watchdog.troubles());
  }

  @Test
  void shouldNotTrustTheDataOfAStalledWatchdog() {
    counters.put("watchdog turned at ns", NOW_NS - 5 * SECOND_NS);
    node(0, 4, 1, 0);
    ProcessState watchdog = state("watchdog");
    assertEquals("silent", watchdog.nodes().get(0).role());
    assertTrue(watchdog.troubles().get(0).startsWith("the process has been stalled for 5.0 s"));
  }

  @Test
  void shouldNameTheDiskThatANodeWaitsFor() {
    counters.put("node 0 role", 4L);
    counters.put("node 0 turned at ns", NOW_NS - 4 * SECOND_NS);
    counters.put("node 0 disk waits since ns", NOW_NS - 3 * SECOND_NS);
    ProcessState node = state("node-0");
    assertEquals("silent", node.own().role());
    assertEquals(
        "the disk is stalled: a write to /var/lib/hotpair has not returned for 3.0 s",
        node.troubles().get(0));
  }

  @Test
  void shouldCountAnObserverThatIsAwayAsNoMemberOfThePair() {
    counters.put("watchdog turned at ns", NOW_NS);
    node(0, 4, 1, 0);
    counters.put("watchdog node 2 role", 0L);
    counters.put("watchdog node 2 silent ns", 9 * SECOND_NS);
    assertEquals(List.of(), state("watchdog").troubles());
  }

  @Test
  void shouldShowNullForWhatAWatchdogHasNeverHeard() {
    counters.put("watchdog turned at ns", NOW_NS - 1_000);
    counters.put("watchdog primary node", -1L);
    counters.put("watchdog wire version", 0L);
    node(0, 0, 0, 9 * SECOND_NS);
    counters.put("watchdog node 2 role", 0L);
    counters.put("watchdog node 2 silent ns", Long.MAX_VALUE);
    Map<String, Object> json = state("watchdog").toJson();
    assertNulls(json, "primaryNode", "wireVersion");
    Map<?, ?> nodes = (Map<?, ?>) json.get("nodes");
    assertNulls((Map<?, ?>) nodes.get("0"), "silentNs", "lag");
    assertNulls((Map<?, ?>) nodes.get("2"), "silentNs", "lag");
  }

  @Test
  void shouldShowNullForWhatANodeHasNotMeasuredYet() {
    counters.put("node 0 turned at ns", 0L);
    counters.put("node 0 watchdog silent ns", 0L);
    counters.put("node 0 disk free bytes", 0L);
    assertNulls(state("node-0").toJson(), "watchdogSilentNs", "diskFreeBytes");
    counters.put("node 0 turned at ns", NOW_NS - 1_000);
    counters.put("node 0 watchdog silent ns", Long.MAX_VALUE);
    counters.put("node 0 disk low", 1L);
    assertNulls(state("node-0").toJson(), "watchdogSilentNs");
    assertEquals(0L, state("node-0").toJson().get("diskFreeBytes"));
  }

  private static void assertNulls(Map<?, ?> json, String... keys) {
    for (String key : keys) {
      assertTrue(json.containsKey(key), key);
      assertNull(json.get(key), key);
    }
  }

  @Test
  void shouldLeaveOutAKilledProcessThatWasReplaced() {
    ProcessFile.Entry killed = process("node-0", false);
    ProcessFile.Entry running = process("node-0", true);
    assertEquals(List.of(running), ProcessState.current(List.of(killed, running)));
    assertEquals(List.of(killed), ProcessState.current(List.of(killed, killed)));
  }

  @Test
  void shouldSayThatAProcessWasKilled() {
    ProcessState killed = ProcessState.of(process("node-0", false), Map.of(), 0);
    assertEquals(1, killed.troubles().size());
    assertTrue(killed.troubles().get(0).contains("crashed or was killed"));
    assertEquals(false, killed.toJson().get("alive"));
  }
}
