package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.hotpair.engine.events.EventLog;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class IsolatedFaultsTest {
  /** Describing this error fails, as it does while the heap is full. */
  private static final class Indescribable extends OutOfMemoryError {
    private final Error full;

    Indescribable(Error full) {
      this.full = full;
    }

    @Override
    public String getMessage() {
      throw full;
    }

    @Override
    public StackTraceElement[] getStackTrace() {
      throw full;
    }
  }

  @ParameterizedTest
  @MethodSource("io.hotpair.testing.FullHeap#errors")
  void shouldContinueIfTheReportOfACallbackRunsOutOfMemory(Error full, @TempDir Path directory)
      throws Exception {
    try (EventLog log = EventLog.open(directory.resolve("events.jsonl"), "node-0")) {
      IsolatedFaults faults = new IsolatedFaults(log);
      assertDoesNotThrow(() -> faults.onCallbackFailed("onQuery", "", new Indescribable(full)));
    }
  }
}
