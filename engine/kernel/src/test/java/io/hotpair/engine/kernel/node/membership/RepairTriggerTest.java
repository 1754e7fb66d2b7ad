package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.EpochTable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RepairTriggerTest {
  private static final long SILENCE_NS = 100;
  private static final long DELAY_NS = 300;
  private static final long START_NS = 1_000;
  private static final long VERSION = 5;
  private static final int SELF = 0;
  private static final List<Member> MEMBERS =
      List.of(new Member(SELF, 1), new Member(1, 1), new Member(2, 1));
  private static final List<Member> OTHERS = MEMBERS.subList(1, 3);

  private final ReplicaProtocol protocol =
      new ReplicaProtocol(SELF, new EpochTable(), ProtocolSettings.DEFAULT, Durability.MAPPED);
  private RuntimeException corruption = new IllegalStateException("corrupt");
  private final RepairTrigger trigger =
      new RepairTrigger(protocol, () -> corruption, SILENCE_NS, DELAY_NS);

  private void install(long version, int primaryId, List<Member> members) {
    protocol.onRegistered(1);
    protocol.installView(new View(version, version, primaryId, members));
  }

  private void hear(int nodeId, long version, long atNs) {
    protocol.peers().onHeard(nodeId, 1, atNs);
    protocol.peers().onBeat(nodeId, 1, atNs, version);
  }

  private void hearWatchdog(long atNs) {
    protocol.isNewerView(SELF, 1, VERSION, atNs);
  }

  private boolean isDueWhileAllAreHeard(long nowNs) {
    hearWatchdog(nowNs);
    hear(1, VERSION, nowNs);
    return trigger.due(nowNs) != null;
  }

  @ParameterizedTest
  @CsvSource({
    "1, 5, 100, 100, true",
    "1, 5, 101, 0, false", // the primary is silent
    "1, 5, 0, 101, false", // the watchdog is silent
    "1, 4, 0, 0, false", // the primary has not installed the view
    "2, 5, 0, 0, false" // only another standby is heard
  })
  void shouldStopOutsideTheViewOnlyIfThePrimaryServes(
      int heardId, long version, long peerSilentNs, long watchdogSilentNs, boolean isDue) {
    install(VERSION, 1, OTHERS);
    hear(heardId, version, START_NS - peerSilentNs);
    hearWatchdog(START_NS - watchdogSilentNs);

    assertEquals(isDue ? corruption : null, trigger.due(START_NS));
  }

  @Test
  void shouldNotStopWithoutCorruption() {
    install(VERSION, 1, OTHERS);
    corruption = null;

    assertFalse(isDueWhileAllAreHeard(START_NS));
    assertFalse(protocol.isLeaving());
  }

  @ParameterizedTest
  @ValueSource(ints = {SELF, 1})
  void shouldServeUntilAViewHasRemovedTheMember(int primaryId) {
    install(VERSION - 1, primaryId, MEMBERS);
    for (long nowNs = START_NS; nowNs < START_NS + 10 * DELAY_NS; nowNs += SILENCE_NS) {
      hearWatchdog(nowNs);
      hear(1, VERSION - 1, nowNs);
      assertNull(trigger.due(nowNs));
      assertTrue(protocol.isLeaving());
    }

    protocol.installView(new View(VERSION, VERSION, 1, OTHERS));

    assertTrue(isDueWhileAllAreHeard(START_NS + 10 * DELAY_NS));
  }
}
