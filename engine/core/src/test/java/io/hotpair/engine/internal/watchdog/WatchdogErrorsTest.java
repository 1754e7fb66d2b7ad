package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.exceptions.AeronException;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchdogErrorsTest {
  @TempDir private Path directory;

  @Test
  void shouldReportTheFirstFatalErrorAndNoNetworkErrors() throws IOException {
    List<Throwable> failures = new ArrayList<>();
    RegisterException failure = new RegisterException("disk full");
    try (EventLog log = EventLog.open(directory.resolve("events.jsonl"), "watchdog")) {
      WatchdogErrors errors = new WatchdogErrors(log, failures::add);
      errors.onError(new AeronException("no route"));
      errors.onError(new AgentTerminationException(failure));
      errors.onError(failure);
    }
    assertEquals(List.of(failure), failures);
  }
}
