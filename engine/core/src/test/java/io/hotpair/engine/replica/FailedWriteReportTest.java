package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.Operation;
import io.hotpair.testing.AnswerCounter;
import io.hotpair.testing.LongStateService;
import java.nio.file.Path;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that stops on an I/O error reports it, so that its restart needs a roll call (J4). */
@Tag("slow")
class FailedWriteReportTest {
  @TempDir private Path directory;
  private volatile Error fault;

  private final class Failing extends LongStateService {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      if (fault != null) {
        throw fault;
      }
      return 0;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldDistrustTheBootIdOnlyAfterAnIoError(boolean isIoError) {
    try (PairHarness pair = new PairHarness(directory, Failing::new).startAll()) {
      await("both are members", pair::isWhole);
      int primary = pair.primary();
      pair.stop(1 - primary);
      fault =
          isIoError ? new InternalError("a fault in a mapped file") : new AssertionError("a bug");
      try (HotpairClient client = pair.connect(new AnswerCounter())) {
        await("room", client::poll, () -> client.offer(new UnsafeBuffer(new byte[1]), 0, 1) > 0);
        await("the primary stops", client::poll, () -> pair.failure(primary) != null);
        pair.stop(primary);
      }
      View before = pair.view();
      fault = null;

      pair.start(primary);

      await("a cold start", () -> pair.view().epoch() > before.epoch());
      int rollCalls = isIoError ? 1 : 0;
      assertEquals(before.version() + rollCalls + 1, pair.view().version());
    }
  }
}
