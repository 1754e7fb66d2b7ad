package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.ProtocolSettings;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.state.LossEpoch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.EpochTable;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 1 receives the digests of node 0, either as the hot standby or as the primary. */
class DigestComparisonTest {
  private static final int INTERVAL = 4;
  private static final Member OTHER = new Member(0, 1);
  private static final Member SELF = new Member(1, 1);

  private final List<List<Object>> divergences = new ArrayList<>();
  private final DigestLog own = new DigestLog(INTERVAL);
  private final EpochTable epochs = new EpochTable();
  private final LossEpoch lossEpoch = new LossEpoch();
  private ReplicaProtocol protocol;
  private DigestComparison comparison;

  @BeforeEach
  void open() {

    protocol = new ReplicaProtocol(1, epochs, ProtocolSettings.DEFAULT, Durability.MAPPED);
    protocol.onRegistered(1);
    comparison = new DigestComparison(own, protocol, lossEpoch, recording());
    installView(1, OTHER);
  }

  private long onDigest(long sequence, long digest) {
    return comparison.onDigest(0, epochs.lastEpoch(), sequence, digest);
  }

  @Test
  void shouldNotTakeAnotherHistoryForADivergence() {
    own.put(4, 40);
    assertEquals(0, comparison.onDigest(0, epochs.lastEpoch() + 1, 4, 41));
    assertEquals(List.of(), divergences);
  }

  @Test
  void shouldTakeAcceptedResultsForOldOnlyOnceThePrimaryHasThemToo() {
    LongStream.rangeClosed(2, 12).forEach(sequence -> epochs.onRecord(1, sequence));
    lossEpoch.onResultsReplaced(0, 8, 1);
    own.put(4, 40);
    own.put(8, 80);
    onDigest(4, 40);
    installView(2, OTHER);
    onDigest(8, 80);
    LongStream.rangeClosed(14, 16).forEach(sequence -> epochs.onRecord(2, sequence));
    own.put(16, 160);
    onDigest(16, 161);
    comparison.onDigest(2, 2, 16, 160);
    assertTrue(lossEpoch.isReplacementUnreported());

    onDigest(16, 160);
    assertFalse(lossEpoch.isReplacementUnreported());
  }

  @Test
  void shouldReportTheDivergenceAndTheLastMatchingSequence() {
    own.put(4, 40);
    own.put(8, 80);
    assertEquals(0, onDigest(4, 40));
    assertEquals(8, onDigest(8, 81));
    assertEquals(List.of(List.of(4L, 8L, 80L, 0, 81L)), divergences);
  }

  @Test
  void shouldCompareADigestBetweenTheIntervalsOnlyAtTheSameSequence() {
    own.put(4, 40);
    own.put(6, 60);
    assertEquals(0, onDigest(5, 50));
    assertEquals(0, onDigest(4, 40));
    assertEquals(0, onDigest(6, DigestLog.NONE));
    assertEquals(6, onDigest(6, 61));
    assertEquals(List.of(List.of(4L, 6L, 60L, 0, 61L)), divergences);
  }

  @Test
  void shouldReportADivergenceOnceAndStayIfItIsThePrimary() {
    installView(2, SELF);
    own.put(4, 40);
    assertEquals(0, onDigest(4, 41));
    assertEquals(0, onDigest(4, 41));
    assertEquals(List.of(List.of(0L, 4L, 40L, 0, 41L)), divergences);
  }

  @Test
  void shouldCompareADigestThatArrivedEarly() {
    own.put(4, 40);
    assertEquals(0, onDigest(8, 81));
    assertEquals(0, onDigest(12, 120));
    own.put(8, 80);
    assertEquals(8, onDigest(16, 160), "16 is ahead again: 8 is what can be compared");
    assertEquals(List.of(List.of(0L, 8L, 80L, 0, 81L)), divergences);
  }

  @Test
  void shouldSaveTheNextEarlyDigestAfterAMatch() {
    assertEquals(0, onDigest(4, 40));
    own.put(4, 40);
    assertEquals(0, onDigest(8, 81));
    own.put(8, 80);
    assertEquals(8, onDigest(12, 120));
    assertEquals(List.of(List.of(4L, 8L, 80L, 0, 81L)), divergences);
  }

  @Test
  void shouldDiscardADigestFromAnotherView() {
    assertEquals(0, onDigest(4, 41));
    installView(2, OTHER);
    own.put(4, 40);
    assertEquals(0, onDigest(8, 80));
    own.put(8, 80);
    assertEquals(0, onDigest(12, 120));
    assertEquals(List.of(), divergences);
  }

  @Test
  void shouldNotWaitForADigestFromAnotherView() {
    assertEquals(0, onDigest(400, 41));
    installView(2, OTHER);
    own.put(4, 40);
    assertEquals(0, onDigest(8, 81));
    own.put(8, 80);
    assertEquals(8, onDigest(12, 120));
  }

  @Test
  void shouldDiscardADigestThatASnapshotSkipped() {
    assertEquals(0, onDigest(4, 41));
    own.put(400, 4);
    assertEquals(0, onDigest(404, 5));
    own.put(404, 6);
    assertEquals(404, onDigest(404, 5));
  }

  private void installView(long version, Member primary) {
    protocol.installView(new View(version, version, primary.nodeId(), List.of(OTHER, SELF)));
    epochs.onRecord(protocol.view().epoch(), epochs.lastSequence() + 1);
  }

  private NodeEvents recording() {
    return (NodeEvents)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {NodeEvents.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("onDivergence")) {
                divergences.add(Arrays.asList(arguments));
              }
              return null;
            });
  }
}
