package io.hotpair.engine.internal.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.snapshot.HistoryBudget;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.journal.writer.SegmentUsage;
import io.hotpair.journal.writer.SegmentedJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputRetentionTest {
  private static final long LIMIT = 4 << 20;
  private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
  private static final Limit LEAST =
      Capacities.PRODUCTION.with(Capacity.LEAST_HISTORY_BYTES, 1).get(Capacity.LEAST_HISTORY_BYTES);
  private static final long NO_HOLD = Long.MAX_VALUE;
  private static final OutputLimits ROOMY = new OutputLimits(16 * LIMIT, 24 * HOUR_MS, false);

  @TempDir private Path directory;
  private final UnsafeBuffer record = new UnsafeBuffer(new byte[128 << 10]);
  private final RecordWriter writer = new RecordWriter();
  private final Settings settings =
      Settings.defaults().with(Setting.OUTPUT_LOG_BYTES, LIMIT).with(Setting.OUTPUT_LOG_HOURS, 24);
  private long spareBytes = Long.MAX_VALUE;
  private final HistoryBudget budget = new HistoryBudget(() -> spareBytes, 0, LEAST, () -> 0);
  private OutputRetention retention;
  private ChronicleJournal log;
  private long copiedBytes;
  private long nowMs = 1_000 * HOUR_MS;

  @BeforeEach
  void open() {
    retention = new OutputRetention(OutputLimits.of(settings), budget, () -> copiedBytes);
    log =
        ChronicleJournal.open(
            OutputLimits.of(settings)
                .configure(
                    new ChronicleJournal.Context()
                        .directory(directory)
                        .clusterName("test")
                        .nodeId(0)));
  }

  @AfterEach
  void close() {
    log.close();
  }

  private void append(int length, long heldFrom) {
    long position = log.lastSequence() + 1;
    int total = writer.encode(record, 0, RecordKind.OUTPUT, -1, position, length);
    writer.stamp(1, position, TimeUnit.MILLISECONDS.toNanos(nowMs)).seal();
    log.append(record, 0, total);
    upkeep(heldFrom);
  }

  private void upkeep(long heldFrom) {
    log.maintain();
    if (retention.isDue(log, nowMs)) {
      retention.run(log, heldFrom, nowMs);
    }
  }

  private long bytes() {
    return log.usage().stream().mapToLong(SegmentUsage::bytes).sum();
  }

  /** Returns the deleted log files that this process still has mapped or open. */
  private List<String> deletedButHeld() throws IOException {
    List<String> held = new ArrayList<>(Files.readAllLines(Path.of("/proc/self/maps")));
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
      for (Path descriptor : descriptors.toList()) {
        try {
          held.add(Files.readSymbolicLink(descriptor).toString());
        } catch (NoSuchFileException e) {
          // closed since it was listed
        }
      }
    }
    String prefix = directory.toRealPath().toString();
    return held.stream().filter(f -> f.contains(prefix) && f.endsWith("(deleted)")).toList();
  }

  @Test
  @Tag("slow")
  void shouldStayWithinTheLimitWithTheLongestOutputsAndReleaseDeletedFiles() throws IOException {
    for (int i = 0; i < 80; i++) {
      append(64 << 10, NO_HOLD);
      assertTrue(bytes() <= LIMIT, bytes() + " bytes after output " + log.lastSequence());
      if (i == 1) {
        try (JournalCursor subscriber = log.cursor(1)) {
          assertTrue(subscriber.next());
        }
      }
    }
    assertTrue(log.firstSequence() > 1);
    assertTrue(bytes() > LIMIT / 2, "pruned too much: " + log.usage());
    log.maintain();
    assertEquals(List.of(), deletedButHeld());
  }

  @Test
  void shouldKeepWhatALinkNeedsAndThenCatchUpInOneRun() {
    for (int i = 0; i < 72; i++) {
      append(64 << 10, 1);
    }
    assertEquals(1, log.firstSequence());
    assertTrue(bytes() > LIMIT);
    retention.run(log, NO_HOLD, nowMs);
    assertTrue(bytes() <= LIMIT, log.usage().toString());
  }

  @Test
  void shouldExpireTheOutputsOfAServiceThatHasFew() {
    for (int hour = 0; hour < 36; hour += 2) {
      append(64, NO_HOLD);
      nowMs += 2 * HOUR_MS;
    }
    long keptHours = 2 * (log.lastSequence() + 1 - log.firstSequence());
    assertTrue(keptHours >= 24 && keptHours <= 34, keptHours + " hours: " + log.usage());
  }

  @Test
  void shouldMakeRoomForCopiedOutputs() {
    for (int i = 0; i < 56; i++) {
      append(64 << 10, NO_HOLD);
    }
    long before = bytes();

    copiedBytes = LIMIT / 2;
    upkeep(NO_HOLD);

    assertTrue(bytes() < before, log.usage().toString());
  }

  /** Fills three segments and starts a fourth, which together are far below the size limit. */
  private List<SegmentUsage> fillSegments() {
    retention = new OutputRetention(ROOMY, budget, () -> copiedBytes);
    while (log.usage().size() < 4) {
      append(64 << 10, 1);
    }
    return log.usage();
  }

  @Test
  void shouldKeepASegmentWhoseLastOutputIsTheFirstThatALinkNeeds() {
    long last = fillSegments().get(0).lastSequence();
    nowMs += 100 * HOUR_MS;

    retention.run(log, last, nowMs);
    assertEquals(1, log.firstSequence());

    retention.run(log, last + 1, nowMs);
    assertEquals(last + 1, log.firstSequence());
  }

  @Test
  void shouldKeepOutputsUntilTheyAreOlderThanTheLimitAndNeverDeleteTheActiveSegment() {
    long firstActive = fillSegments().get(3).firstSequence();
    nowMs += ROOMY.maxAgeMs();

    retention.run(log, NO_HOLD, nowMs);
    assertEquals(1, log.firstSequence());

    retention.run(log, NO_HOLD, nowMs + 1);
    assertEquals(firstActive, log.firstSequence());
  }

  @Test
  void shouldDeleteOnlyWhatExceedsTheSizeLimitAndSpareTheLastFullSegment() {
    List<SegmentUsage> segments = fillSegments();
    copiedBytes = ROOMY.maxBytes() - bytes() - ROOMY.segmentBytes();
    retention.run(log, NO_HOLD, nowMs);
    assertEquals(1, log.firstSequence());

    copiedBytes++;
    retention.run(log, NO_HOLD, nowMs);
    assertEquals(segments.get(1).firstSequence(), log.firstSequence());

    copiedBytes = ROOMY.maxBytes();
    retention.run(log, NO_HOLD, nowMs);
    assertEquals(segments.get(2).firstSequence(), log.firstSequence());
  }

  @Test
  void shouldNotTakeASegmentForExpiredIfItIsTruncatedDuringTheRun() {
    fillSegments();
    SegmentedJournal truncated =
        Silent.except(
            SegmentedJournal.class,
            (method, arguments) ->
                switch (method) {
                  case "usage" -> log.usage();
                  case "cursor" -> Silent.of(JournalCursor.class);
                  case "prune" -> {
                    log.prune((long) arguments[0]);
                    yield null;
                  }
                  default -> null;
                });

    retention.run(truncated, NO_HOLD, nowMs);

    assertEquals(1, log.firstSequence());
  }

  @Test
  void shouldDeleteOnlyForSpaceByDefault() {
    List<SegmentUsage> segments = fillSegments();
    retention = new OutputRetention(OutputLimits.of(Settings.defaults()), budget, () -> 0);
    retention.run(log, NO_HOLD, nowMs + 10_000 * HOUR_MS);
    assertEquals(1, log.firstSequence());
    assertEquals(segments.getLast().firstSequence(), retention.firstToSend());

    spareBytes = 0;
    retention.run(log, segments.get(1).lastSequence(), nowMs);
    assertEquals(segments.get(1).firstSequence(), log.firstSequence(), "a link needs the rest");
  }

  @Test
  void shouldKeepTheMinimumOnAFullDisk() {
    List<SegmentUsage> segments = fillSegments();
    long least = bytes() - segments.get(0).bytes();
    Capacities capacities = Capacities.PRODUCTION.with(Capacity.LEAST_HISTORY_BYTES, least);
    retention =
        new OutputRetention(
            OutputLimits.of(Settings.defaults()),
            new HistoryBudget(() -> 0, 0, capacities.get(Capacity.LEAST_HISTORY_BYTES), () -> 0),
            () -> 0);

    retention.run(log, NO_HOLD, nowMs);

    assertEquals(segments.get(1).firstSequence(), log.firstSequence());
    assertEquals(0, retention.firstToSend());
  }

  @Test
  void shouldIgnoreTheFreeSpaceWithASizeOfItsOwn() {
    fillSegments();
    spareBytes = 0;

    retention.run(log, NO_HOLD, nowMs);

    assertEquals(List.of(1L, 0L), List.of(log.firstSequence(), retention.firstToSend()));
  }
}
