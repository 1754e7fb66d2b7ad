package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.status.LinkBacklog;
import io.hotpair.engine.internal.status.ProcessState;
import io.hotpair.testing.AnswerCounter;
import io.hotpair.testing.Await;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both nodes of a link's source show the link's backlog in their counters. */
@Tag("slow")
class LinkBacklogTest {
  private static final String TARGET = "counter";
  private static final int OPERATIONS = 100;

  @TempDir private Path sourceDirectory;
  @TempDir private Path targetDirectory;

  @Test
  void shouldRiseWhileTheTargetIsDownAndReturnToZero() {
    try (PairHarness source = new PairHarness(sourceDirectory, PublishingService::new)) {
      for (int id = 0; id < 2; id++) {
        source.launch(
            id,
            new ReplicaContext()
                .settings(source.settings(id))
                .feeds(PublishingService.STREAM, ofTarget(Settings.defaults())));
      }
      await("the source is fully redundant", source::isWhole);
      awaitBacklog(source, 0, 0);

      publish(source);
      awaitBacklog(source, OPERATIONS, 2 * OPERATIONS); // each operation also has an owner's output

      try (PairHarness target =
          new PairHarness(targetDirectory, CountingService::new, LinkBacklogTest::ofTarget)) {
        for (int id = 0; id < 2; id++) {
          target.launch(id, linked(source, target, id));
        }
        awaitBacklog(source, 0, 0);
      }
    }
  }

  @Test
  void shouldReportAnUndeclaredLink() {

    try (PairHarness source = new PairHarness(sourceDirectory, PublishingService::new);
        PairHarness target =
            new PairHarness(targetDirectory, CountingService::new, LinkBacklogTest::ofTarget)) {
      source.startAll();
      target.launch(0, linked(source, target, 0));
      target.launch(1, linked(source, target, 1));
      for (int id = 0; id < 2; id++) {
        Path directory = source.journal(id);
        await(
            "the source names the link",
            () -> ProcessState.of(directory).get(0).noticeCodes().containsValue("LINK_UNDECLARED"));
      }
    }
  }

  private static ReplicaContext linked(PairHarness source, PairHarness target, int id) {
    return new ReplicaContext()
        .settings(target.settings(id))
        .link("crier", PublishingService.STREAM, source.settings(0));
  }

  private static Settings ofTarget(Settings settings) {
    return settings.with(Setting.CLUSTER, TARGET);
  }

  private static void publish(PairHarness source) {
    try (HotpairClient client = source.connect(new AnswerCounter())) {
      UnsafeBuffer operation = new UnsafeBuffer(new byte[2 * Long.BYTES]);
      for (int i = 0; i < OPERATIONS; i++) {
        await("room", client::poll, () -> client.offer(operation, 0, operation.capacity()) > 0);
      }
      await("all operations are answered", client::poll, () -> client.unanswered() == 0);
    }
  }

  private static void awaitBacklog(PairHarness source, long lag, long held) {
    Map<String, LinkBacklog> expected =
        Map.of("cries -> " + TARGET, new LinkBacklog(OptionalLong.of(lag), OptionalLong.of(held)));
    for (int id = 0; id < 2; id++) {
      Path directory = source.journal(id);
      Await.THREADS.state(() -> ProcessState.of(directory).get(0).links(), expected::equals);
    }
  }
}
