package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.Operation;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.segment.WriteErrors;
import io.hotpair.testing.AnswerCounter;
import io.hotpair.testing.LongStateService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that stops on an I/O error reports it, so that its restart needs a roll call (J4). */
@Tag("slow")
class FailedWriteReportTest {
  @TempDir private Path directory;
  private volatile boolean isServiceFailing;
  private PairHarness pair;
  private int primary;

  private final class Failing extends LongStateService {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      if (isServiceFailing) {
        throw new UncheckedIOException(new IOException("a file of the service"));
      }
      return 0;
    }
  }

  @BeforeEach
  void startPrimaryAlone() {
    pair =
        new PairHarness(
            directory,
            Failing::new,
            settings -> settings.with(Setting.JOURNAL_SEGMENT_RECORDS, 1000));
    pair.startAll();
    await("both are members", pair::isWhole);
    primary = pair.primary();
    pair.stop(1 - primary);
    await("the primary is alone", () -> pair.view().members().size() == 1);
  }

  @AfterEach
  void close() {
    pair.close();
  }

  @Test
  void shouldDistrustTheBootIdAfterTheVolumeWasLost() throws IOException {
    Path segments = pair.journal(primary).resolve("segments");
    Path unmounted = Files.move(segments, directory.resolve("unmounted"));
    // The node would create a missing directory again.
    Files.createFile(segments);
    assertInstanceOf(JournalException.class, offerUntilThePrimaryStops());
    Files.delete(segments);
    Files.move(unmounted, segments);
    Files.deleteIfExists(pair.journal(primary).resolve(WriteErrors.FILE_NAME));

    assertEquals(1, rollCallsOfARestart());
  }

  @Test
  void shouldTrustTheBootIdAfterAnIoErrorOfTheService() {
    isServiceFailing = true;
    offerUntilThePrimaryStops();
    isServiceFailing = false;

    assertEquals(0, rollCallsOfARestart());
  }

  private Throwable offerUntilThePrimaryStops() {
    UnsafeBuffer operation = new UnsafeBuffer(new byte[1]);
    try (HotpairClient client = pair.connect(new AnswerCounter())) {
      await(
          "the primary stops",
          () -> client.poll() + (client.offer(operation, 0, 1) > 0 ? 1 : 0),
          () -> pair.failure(primary) != null);
      pair.stop(primary);
    }
    return pair.failure(primary);
  }

  private long rollCallsOfARestart() {
    View before = pair.view();
    pair.start(primary);
    await("a cold start", () -> pair.view().epoch() > before.epoch());
    return pair.view().version() - before.version() - 1;
  }
}
