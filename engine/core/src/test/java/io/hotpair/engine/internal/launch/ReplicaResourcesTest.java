package io.hotpair.engine.internal.launch;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.hotpair.engine.events.EventLog;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.LangUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaResourcesTest {
  private final List<String> closed = new ArrayList<>();

  private AutoCloseable failing(String name, Throwable failure) {
    return () -> {
      closed.add(name);
      LangUtil.rethrowUnchecked(failure);
    };
  }

  @Test
  void shouldCloseEverythingAndReportAFailedFsync(@TempDir Path directory) throws IOException {
    JournalException fsync = new JournalException("Input/output error");
    ReplicaResources resources = new ReplicaResources();
    EventLog log = resources.add(EventLog.open(directory.resolve("events.jsonl"), "node 0"));
    resources.add(failing("journal", fsync));
    resources.add(failing("snapshot", new AssertionError("writeSnapshot threw")));

    JournalException reported = resources.closeAll(log);

    assertEquals(List.of("snapshot", "journal"), closed);
    assertSame(fsync, reported.getCause());
    String events = Files.readString(log.file());
    assertContains(events, "FINAL_FSYNC_FAILED", "writeSnapshot threw");
  }
}
