package io.hotpair.journal.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.Volume;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Traces the system calls that change segments. A power cut rarely shows a missing fsync of a
 * directory, because most file systems commit directory changes in their order anyway.
 */
@Tag("slow")
class FsyncOrderTest {
  private static final SegmentId BASE = new SegmentId(1, 1, 1, true);
  private static final SegmentId LATER = new SegmentId(2, 1, 5, false);
  private static final Pattern CALL = Pattern.compile("(fsync|rename).*?/(segments[^\">]*)");

  @TempDir private Path directory;

  private List<String> callsOf(String change) throws IOException {
    assumeTrue(Program.succeeds("strace", "-V"), "needs strace");
    for (SegmentId segment : List.of(BASE, LATER)) {
      Path path = Files.createDirectories(new SegmentStore(directory).path(segment));
      Files.writeString(path.resolve("data.cq4"), "records");
    }
    Path trace = directory.resolve("trace");
    List<Object> words =
        new ArrayList<>(List.of("strace", "-fy", "-e", "trace=fsync,/^rename", "-o", trace));
    words.addAll(Program.java(List.of(), Change.class, change, directory).builder().command());
    Program.of(words.toArray()).expect(0);
    return Files.readAllLines(trace).stream()
        .map(CALL::matcher)
        .filter(Matcher::find)
        .map(call -> call.group(1) + " " + call.group(2))
        .toList();
  }

  @Test
  void shouldFsyncACopyBeforeItGetsTheSegmentsName() throws IOException {
    String draft = "segments/.tmp-rewritten-" + LATER;
    assertEquals(
        List.of(
            "fsync segments",
            "fsync " + draft + "/data.cq4",
            "fsync " + draft,
            "rename " + draft,
            "fsync segments"),
        callsOf("rewrite"));
  }

  @Test
  void shouldFsyncEachPrunedNameBeforeTheNext() throws IOException {
    assertEquals(
        List.of(
            "rename segments/" + BASE,
            "fsync segments",
            "rename segments/" + LATER,
            "fsync segments"),
        callsOf("prune"));
  }

  @Test
  void shouldFsyncEarlierRemovalsBeforeABaseIsRemoved() throws IOException {
    assertEquals(
        List.of(
            "rename segments/" + LATER,
            "fsync segments",
            "rename segments/" + BASE,
            "fsync segments"),
        callsOf("remove"));
  }

  /** Makes one change to the segments in a directory. */
  static final class Change {
    private Change() {}

    public static void main(String[] arguments) throws IOException {
      SegmentStore store = new SegmentStore(Path.of(arguments[1]));
      switch (arguments[0]) {
        case "rewrite" -> {
          try (HeldSegment held =
              new HeldSegment(store.path(LATER), Volume.of(store.directory()))) {
            DurableFiles.deleteTree(store.path(LATER));
            held.rewrite(Long.MAX_VALUE);
          }
        }
        case "prune" -> {
          try (SegmentPruner pruner = new SegmentPruner(store, null)) {
            pruner.add(BASE, null);
            pruner.add(LATER, null);
            pruner.resume();
          }
        }
        default -> store.remove(List.of(LATER, BASE));
      }
    }
  }
}
