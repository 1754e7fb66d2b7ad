package io.hotpair.transport.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.memory.StreamBudget.Lease;
import io.hotpair.transport.memory.StreamBudget.Pool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamBudgetTest implements StreamBudget.Memory {
  private static final int TERM = DriverSettings.DATA_TERM_LENGTH;
  private static final int SHORT_TERM = DriverSettings.ANSWER_TERM_LENGTH;
  private static final Topology TOPOLOGY =
      Topology.builder(Topology.Mode.MULTICAST)
          .node(0, "127.0.0.1")
          .node(1, "127.0.0.1")
          .longestOperation(2048)
          .build();

  private long capacity = 256 << 20;
  private long room = Long.MAX_VALUE;
  private long others;
  private long claim;
  private long nowNs;
  private int nextSessionId = 1;
  private StreamBudget budget = budgetOf(BufferNeed.ofNode(TOPOLOGY));

  private StreamBudget budgetOf(BufferNeed need) {
    return new StreamBudget(need.reserves(DriverSettings.COUNTERS_LENGTH), this, () -> nowNs);
  }

  private List<Lease> fill(Pool pool, int termLength) {
    List<Lease> leases = new ArrayList<>();
    while (leases.size() < 10_000 && budget.hasRoom(pool, nextSessionId, termLength)) {
      leases.add(budget.lease(pool, nextSessionId++, termLength));
    }
    return leases;
  }

  /** The figures in docs/deploy.md. */
  @ParameterizedTest
  @CsvSource({"45, 1", "64, 3", "128, 13", "256, 43", "512, 102"})
  void shouldRefuseSessionsWhileItCanStillSendTheRefusal(long mebibytes, int sessions) {
    capacity = mebibytes << 20;
    int accepted = 0;
    while (budget.lease(Pool.INGRESS, accepted, TERM) != null) {
      assertNotNull(budget.lease(Pool.ANSWERS, 0, SHORT_TERM));
      if (budget.isFull()) {
        break;
      }
      accepted++;
    }
    assertEquals(sessions, accepted);
  }

  /** A restarted node opens all answer streams before any ingress stream. */
  @ParameterizedTest
  @CsvSource({"64, 3", "128, 13", "256, 43", "512, 102"})
  void shouldTakeTheSameWideClientsAfterARestart(long mebibytes, int sessions) {
    capacity = mebibytes << 20;
    int accepted = 0;
    while (budget.lease(Pool.INGRESS, accepted, TERM) != null
        && leaseAnswers() != null
        && !budget.isFull()) {
      accepted++;
    }
    assertEquals(sessions, accepted);

    budget = budgetOf(BufferNeed.ofNode(TOPOLOGY));
    for (int i = 0; i < sessions; i++) {
      assertNotNull(leaseAnswers());
    }
    assertTrue(fill(Pool.INGRESS, TERM).size() >= sessions);
  }

  private Lease leaseAnswers() {
    Lease wide = budget.leaseWide();
    return wide != null ? wide : budget.lease(Pool.ANSWERS, 0, SHORT_TERM);
  }

  @Test
  void shouldWidenAnotherStreamWhenOneHasClosed() {
    capacity = 128 << 20;
    budget.release(budget.leaseWide(), null);
    assertNotNull(budget.leaseWide());
  }

  @Test
  void shouldLeaveTheHeadroomWhenClosedWideStreamsLinger() {
    for (Lease wide = budget.leaseWide(); wide != null; wide = budget.leaseWide()) {
      budget.release(wide, null);
    }
    assertTrue(fill(Pool.ANSWERS, 2 * SHORT_TERM).size() >= 10);
  }

  @ParameterizedTest
  @CsvSource({"INGRESS, 64", "INGRESS, 1024", "INGRESS, 16384", "ANSWERS, 256", "ANSWERS, 16384"})
  void shouldKeepThePeersReserves(Pool pool, int termKib) {
    long clientBytes = fill(pool, termKib << 10).size() * BufferNeed.logLength(termKib << 10);
    assertTrue(clientBytes > 0 && clientBytes < 190 << 20);
    assertTrue(fill(Pool.REPLICATION, DriverSettings.RECORD_TERM_LENGTH).size() >= 2);
    assertTrue(fill(Pool.CONTROL, SHORT_TERM).size() >= 9);
    assertTrue(claim <= capacity);
  }

  @Test
  void shouldBoundAWatchdogsStreams() {
    capacity = 64 << 20;
    budget = budgetOf(BufferNeed.ofWatchdog(TOPOLOGY));
    assertEquals(1, fill(Pool.CONTROL, DriverSettings.MAX_TERM_LENGTH).size());
    assertEquals(2, fill(Pool.CONTROL, SHORT_TERM).size());
  }

  @Test
  void shouldCountAnEndedStreamUntilItIsUnmapped() {
    budget.release(fill(Pool.INGRESS, TERM).get(0), null);
    budget.onEndOfIngress(1);
    assertEquals(0, fill(Pool.INGRESS, TERM).size());
    nowNs += StreamBudget.LINGER_NS;
    assertEquals(1, fill(Pool.INGRESS, TERM).size());
  }

  @ParameterizedTest
  @CsvSource({"CONTROL, 256", "REPLICATION, 4096"})
  void shouldOnlyDelayClientsWhileAPeersClosedStreamsLinger(Pool pool, int termKib) {
    connectAllButOneClient();
    List<Lease> ofPeer = fill(pool, termKib << 10);
    assertTrue(budget.isFull(), "streams that are in use count");

    ofPeer.forEach(lease -> budget.release(lease, null));
    assertFalse(budget.isFull());
    assertFalse(budget.hasRoom(Pool.INGRESS, nextSessionId, TERM));

    nowNs += StreamBudget.LINGER_NS;
    assertNotNull(budget.lease(Pool.INGRESS, nextSessionId, TERM));
    assertFalse(budget.isFull());
  }

  @ParameterizedTest
  @CsvSource({"CONTROL, 256, 24", "REPLICATION, 4096, 3"})
  void shouldOnlyDelayClientsWhileAPeersReplacedStreamsAreOpen(Pool pool, int termKib, int images) {
    connectAllButOneClient();
    for (int i = 0; i < images; i++) {
      assertNotNull(budget.lease(pool, 1, termKib << 10));
    }
    assertFalse(budget.isFull());
    assertFalse(budget.hasRoom(Pool.INGRESS, nextSessionId, TERM));
  }

  @Test
  void shouldNotMistakeAPeerForAClientWithTheSameSessionId() {
    connectAllButOneClient();
    fill(Pool.INGRESS, TERM);
    assertNotNull(budget.lease(Pool.CONTROL, 1, SHORT_TERM));
    assertTrue(budget.isFull());
  }

  private void connectAllButOneClient() {
    capacity = 128 << 20;
    for (int i = 0; i < 12; i++) {
      assertNotNull(budget.lease(Pool.INGRESS, nextSessionId++, TERM));
    }
  }

  @Test
  void shouldKeepAPausedClientsMemoryForAWhile() {
    List<Lease> leases = fill(Pool.INGRESS, TERM);
    budget.release(leases.get(0), null);
    budget.release(leases.get(1), null);
    nowNs += StreamBudget.LINGER_NS;
    assertEquals(0, fill(Pool.INGRESS, TERM).size());

    long before = claim;
    others = capacity;
    assertNotNull(budget.lease(Pool.INGRESS, 1, TERM));
    assertNull(budget.lease(Pool.INGRESS, 1, TERM), "each further image needs its own memory");
    assertEquals(before, claim);

    others = 0;
    nowNs += StreamBudget.HOLD_NS;
    assertEquals(1, fill(Pool.INGRESS, TERM).size());
  }

  @Test
  void shouldLeaveHeadroomForConnectedClients() {
    fill(Pool.INGRESS, TERM);
    fill(Pool.ANSWERS, SHORT_TERM);
    assertNotNull(budget.lease(Pool.INGRESS, 1, TERM));
    assertNotNull(budget.lease(Pool.ANSWERS, 0, TERM));
  }

  @Test
  void shouldCountAnswersThatTheDriverStillHolds(@TempDir Path directory) throws IOException {
    Path file = Files.createFile(directory.resolve("buffer"));
    budget.release(fill(Pool.ANSWERS, TERM).get(0), file.toFile());
    nowNs += StreamBudget.HOLD_NS;
    assertFalse(budget.hasRoom(Pool.ANSWERS, 0, TERM));
    Files.delete(file);
    budget.sample();
    assertTrue(budget.hasRoom(Pool.ANSWERS, 0, TERM));
  }

  @Test
  void shouldSeeWhatAnotherDriverHasClaimedSinceTheLastSample() {
    assertTrue(budget.hasRoom(Pool.INGRESS, 1, DriverSettings.MAX_TERM_LENGTH));
    others = capacity - claim;
    assertNull(budget.lease(Pool.INGRESS, 1, DriverSettings.MAX_TERM_LENGTH));
    assertEquals(capacity, others + claim);
  }

  @Override
  public long capacity() {
    return capacity;
  }

  @Override
  public long free() {
    return capacity;
  }

  @Override
  public long claimedByOthers() {
    return others;
  }

  @Override
  public void claim(long bytes) {
    claim = bytes;
  }

  @Test
  void shouldRefuseOnlyNewSessionsAtTheMemoryLimit() {
    room = 128 << 20;
    int accepted = 0;
    while (budget.lease(Pool.INGRESS, accepted, TERM) != null
        && leaseAnswers() != null
        && !budget.isAtLimit()) {
      accepted++;
    }
    assertEquals(12, accepted);

    room = 0; // the heap has grown before a restart
    budget = budgetOf(BufferNeed.ofNode(TOPOLOGY));
    assertTrue(fill(Pool.INGRESS, TERM).size() > accepted);
    assertTrue(budget.isAtLimit());
  }

  @Override
  public long room() {
    return room;
  }
}
