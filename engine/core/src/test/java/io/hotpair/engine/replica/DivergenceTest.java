package io.hotpair.engine.replica;

import static io.hotpair.engine.replica.PairHarness.field;
import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.testing.AnswerCounter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The nodes detect a service that is not deterministic. */
@Tag("slow")
class DivergenceTest {
  private static final int DIGEST_INTERVAL = 4;
  private static final long CLOCK_READ_AT = 100;
  private static final int WINDOW = 32;

  /** No further operations are needed, because heartbeats repeat the digests. */
  private static final long OFFERED = CLOCK_READ_AT + 2 * DIGEST_INTERVAL + WINDOW;

  @TempDir private Path directory;
  private final AtomicReferenceArray<Throwable> failures = new AtomicReferenceArray<>(2);
  private final AtomicLongArray divergedAt = new AtomicLongArray(2);
  private final List<AutoCloseable> opened = new ArrayList<>();

  @RepeatedTest(4)
  void shouldDropTheStandbyAndLogEvidenceOnBothNodesWhenTheServiceReadsAClock() throws IOException {
    try (PairHarness pair =
        new PairHarness(directory, "unicast", 2, () -> new ClockReadingService(CLOCK_READ_AT))) {
      Replica[] replicas = {launch(pair, 0), launch(pair, 1)};
      await("both in their places", () -> isWhole(replicas));
      int primary = primary(replicas);
      int hot = 1 - primary;
      AnswerCounter answers = new AnswerCounter();
      try (HotpairClient client = pair.connect(answers)) {
        client.awaitOpen(10_000);
        UnsafeBuffer operation = new UnsafeBuffer(new byte[Long.BYTES]);
        long[] offered = new long[1];
        await(
            "the hot node has found out",
            client::poll,
            () -> {
              if (offered[0] < OFFERED
                  && offered[0] - answers.count() < WINDOW
                  && client.offer(operation, 0, 8) > 0) {
                offered[0]++;
              }
              return failures.get(hot) != null && divergedAt.get(hot) > 0;
            });
        CloseHelper.close(replicas[hot]);
        long before = offered[0];
        await(
            "the primary carries on alone",
            client::poll,
            () -> {
              if (offered[0] < before + WINDOW && client.offer(operation, 0, 8) > 0) {
                offered[0]++;
              }
              return answers.count() == before + WINDOW;
            });
      }
      assertInstanceOf(DivergenceException.class, failures.get(hot));
      assertEquals(null, failures.get(primary));
      assertEquals(ReplicaRole.PRIMARY, replicas[primary].role());
      CloseHelper.closeAll(opened);
      String found = divergences(hot).get(0);
      checkEvidence(found, primary);
      assertEquals(Long.valueOf(field(found, "sequence")), divergedAt.get(hot));
      // The standby's last heartbeat lets the primary detect the same divergence.
      List<String> seen = divergences(primary);
      checkEvidence(
          seen.stream()
              .filter(event -> field(event, "sequence").equals(field(found, "sequence")))
              .findFirst()
              .orElseThrow(() -> new AssertionError(found + " not in " + seen)),
          hot);
    } finally {
      CloseHelper.closeAll(opened);
    }
  }

  /**
   * Checks that the first digest after the divergence detected it, and that the event gives the
   * range to search.
   */
  private static void checkEvidence(String event, int peerId) {
    long sequence = Long.parseLong(field(event, "sequence"));
    long agreed = Long.parseLong(field(event, "agreedSequence"));
    assertEquals(0, sequence % DIGEST_INTERVAL);
    assertTrue(sequence >= CLOCK_READ_AT, event);
    assertTrue(sequence <= OFFERED + WINDOW, event);
    assertTrue(agreed < sequence && agreed <= CLOCK_READ_AT + WINDOW, event);
    assertEquals(String.valueOf(peerId), field(event, "peer"));
    assertNotEquals(field(event, "ownDigest"), field(event, "peerDigest"));
  }

  private List<String> divergences(int nodeId) throws IOException {
    return Files.readAllLines(log(nodeId)).stream()
        .filter(event -> field(event, "event").equals("divergence"))
        .toList();
  }

  private Path log(int nodeId) {
    return directory.resolve("events-" + nodeId + ".jsonl");
  }

  private Replica launch(PairHarness pair, int nodeId) {
    Settings settings =
        pair.settings(nodeId).with(Setting.DIGEST_INTERVAL, Integer.toString(DIGEST_INTERVAL));
    try {
      EventLog log = EventLog.open(log(nodeId), "node-" + nodeId);
      Replica replica =
          Replica.launch(
              new ReplicaContext()
                  .settings(settings)
                  .eventLog(log)
                  .failureHandler(failure -> failures.set(nodeId, failure))
                  .roleListener(listener(nodeId))
                  .service(new ClockReadingService(CLOCK_READ_AT)));
      opened.add(0, log);
      opened.add(0, replica);
      return replica;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private RoleListener listener(int nodeId) {
    return new RoleListener() {
      @Override
      public void onDiverged(long sequence) {
        divergedAt.set(nodeId, sequence);
      }
    };
  }

  private static int primary(Replica[] replicas) {
    return replicas[0].role() == ReplicaRole.PRIMARY
        ? 0
        : replicas[1].role() == ReplicaRole.PRIMARY ? 1 : -1;
  }

  /**
   * Returns whether the cluster is fully redundant. A failed node would never get its role, so its
   * failure fails the test.
   */
  private boolean isWhole(Replica[] replicas) {
    for (int id = 0; id < replicas.length; id++) {
      Throwable failure = failures.get(id);
      if (failure != null) {
        throw new AssertionError("node " + id + " has ended: " + failure, failure);
      }
    }
    int primary = primary(replicas);
    return primary >= 0 && replicas[1 - primary].role() == ReplicaRole.HOT;
  }
}
