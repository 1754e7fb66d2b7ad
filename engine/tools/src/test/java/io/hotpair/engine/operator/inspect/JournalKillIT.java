package io.hotpair.engine.operator.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeatedly kills a process at random times while it appends to, rolls and truncates the same
 * journal. Use {@code -Djournal.kills=200} for more kills, and {@code -Dhotpair.test.seed=N} to
 * repeat a run's random choices.
 */
class JournalKillIT {
  private static final int KILLS = Integer.getInteger("journal.kills", 10);
  private static final long KEPT_RECORDS = 30_000;
  private static final int MOST_LINES = 300;
  private static final int OPENING_KILLS = 8;
  private static final int MOST_PAUSE_US = 3_000;
  private static final int SIGKILL_EXIT = 137;

  private final ReportedRecords reported = new ReportedRecords();

  @TempDir Path directory;

  @Test
  void shouldRecoverAllReportedRecordsAfterEveryKill() throws Exception {
    long seed = Long.getLong("hotpair.test.seed", 1);
    Random random = new Random(seed);
    long recovered = 0;
    long beyond = 0;
    for (int kill = 1; kill <= KILLS; kill++) {
      startAndKill(random);
      try (ChronicleJournal journal = KilledAppender.open(directory)) {
        long last = reported.last();
        reported.requireIn(journal);
        recovered = reported.last();
        beyond += Math.max(0, recovered - last);
        journal.prune(recovered - KEPT_RECORDS);
      }
      String verified = ToolRun.fine("verify", directory);
      assertTrue(verified.startsWith("intact: ") || recovered == 0, verified);
      assertTrue(recovered == 0 || verified.contains("to " + recovered + ")"), verified);
      assertEquals(recovered, reported.last());
    }
    System.out.printf(
        Locale.ROOT,
        "%d kills: %,d records, all that was told was there each time, and verify agreed; %,d more"
            + " were found than were told%n",
        KILLS,
        recovered,
        beyond);
    assertTrue(recovered > 0);
  }

  private void startAndKill(Random random) throws IOException, InterruptedException {

    Process process =
        Program.java(List.of(), KilledAppender.class, directory, random.nextLong()).start();
    try (BufferedReader output = process.inputReader(StandardCharsets.US_ASCII)) {
      // Sometimes kill the process while it opens the journal, which follows the first line.
      int lines = random.nextInt(OPENING_KILLS) == 0 ? 1 : 1 + random.nextInt(MOST_LINES);
      for (int i = 0; i < lines; i++) {
        String line = output.readLine();
        assertTrue(line != null, "the process ended by itself");
        reported.onLine(line);
      }
      LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(random.nextInt(MOST_PAUSE_US)));
      // Kill through the handle: Process.destroyForcibly would close the pipe and lose unread
      // lines.
      assertTrue(process.toHandle().destroyForcibly());
      assertTrue(process.waitFor(20, TimeUnit.SECONDS));
      assertEquals(SIGKILL_EXIT, process.exitValue());
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        // The output may end in the middle of a line. Only complete lines count.
        if (isComplete(line)) {
          reported.onLine(line);
        }
      }
    } finally {
      process.destroyForcibly();
    }
  }

  private static boolean isComplete(String line) {
    return line.endsWith(KilledAppender.END_MARKER);
  }
}
