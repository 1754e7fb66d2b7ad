package io.hotpair.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.Membership;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.record.SkipTable.Skip;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.scan.JournalScan;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The files of a journal. Each input changes one file of a small valid journal, which is then read
 * as the journal tools and a starting node read it.
 */
final class JournalTargets {
  private static final Path DIRECTORY = Path.of("journal");
  private static final int RECORDS = 6;
  private static final int SEGMENT_RECORDS = 4;

  private final Map<Path, byte[]> original = new TreeMap<>();

  private JournalTargets() throws IOException {
    try (ChronicleJournal journal = open()) {
      for (int sequence = 1; sequence <= RECORDS; sequence++) {
        byte[] record = record(sequence);
        journal.append(new UnsafeBuffer(record), 0, record.length);
      }
      journal.storeSkips(new SkipTable(List.of(new Skip(1, 2), new Skip(2, 3))));
      journal.force();
    }
    Files.writeString(
        DIRECTORY.resolve("MEMBERSHIP"), "format=1\nvolume=5\ncluster=7\nregister=3\nversion=2\n");
    for (Path file : TestFiles.walk(DIRECTORY).filter(Files::isRegularFile).toList()) {
      original.put(file, Files.readAllBytes(file));
    }
  }

  static List<Target> all() throws IOException {
    JournalTargets journal = new JournalTargets();
    List<Target> targets = new ArrayList<>();
    for (String name : List.of("NODE", "INCARNATION", "MEMBERSHIP", "SEGMENT", "FORCED", "SKIPS")) {
      targets.add(journal.replacing(name));
    }
    targets.add(journal.patching("journal-records", ".cq4", journal.firstEntryOfLastSegment()));
    targets.add(journal.patching("chronicle-data", ".cq4", 0));
    targets.add(journal.patching("chronicle-metadata", ".cq4t", 0));
    return targets;
  }

  /** Returns a valid record; the epoch changes with every second record. */
  private static byte[] record(int sequence) {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
    RecordWriter writer = new RecordWriter();
    writer.encode(buffer, 0, RecordKind.OPERATION, 1, sequence, sequence);
    writer.stamp((sequence + 1) / 2, sequence, sequence).seal();
    return Target.copy(buffer, 0, writer.length());
  }

  /** The input is the whole content of a small file. */
  private Target replacing(String name) {
    Path file = last(name);
    return new Target(
        "journal-" + name.toLowerCase(Locale.ROOT),
        input -> readWith(file, input),
        List.of(original.get(file)));
  }

  /**
   * Returns a target whose input is a list of patches, because a Chronicle Queue file is large and
   * mostly zeros. Each patch is the index of a non-zero word, followed by the bytes to write there.
   */
  private Target patching(String name, String suffix, int fromOffset) {
    Path file = last(suffix);
    ByteBuffer content = ByteBuffer.wrap(original.get(file));
    int[] words =
        IntStream.range(fromOffset / Integer.BYTES, content.capacity() / Integer.BYTES)
            .map(word -> word * Integer.BYTES)
            .filter(offset -> content.getInt(offset) != 0)
            .toArray();
    Target.Decoder decoder =
        input -> {
          byte[] patched = content.array().clone();
          for (byte[] patch : Target.split(input)) {
            if (patch.length > Short.BYTES) {
              int offset = words[ByteBuffer.wrap(patch).getChar() % words.length];
              int length = Math.min(patch.length - Short.BYTES, patched.length - offset);
              System.arraycopy(patch, Short.BYTES, patched, offset, length);
            }
          }
          return readWith(file, patched);
        };
    List<byte[]> unchanged = new ArrayList<>();
    for (int word : new int[] {0, words.length / 2, words.length - 1}) {
      ByteBuffer patch = ByteBuffer.allocate(Short.BYTES + Integer.BYTES);
      patch.putShort((short) word).putInt(content.getInt(words[word]));
      unchanged.add(Target.join(List.of(patch.array())));
    }
    return new Target(name, decoder, unchanged);
  }

  /** Chronicle's header and index come before this offset; an entry starts with its length. */
  private int firstEntryOfLastSegment() {
    String content = new String(original.get(last(".cq4")), ISO_8859_1);
    return content.indexOf(new String(record(SEGMENT_RECORDS + 1), ISO_8859_1)) - Integer.BYTES;
  }

  private Path last(String suffix) {
    return original.keySet().stream()
        .filter(file -> file.toString().endsWith(suffix))
        .reduce((first, second) -> second)
        .orElseThrow();
  }

  private boolean readWith(Path changed, byte[] content) throws IOException {
    IoUtil.delete(DIRECTORY.toFile(), false);
    for (Map.Entry<Path, byte[]> file : original.entrySet()) {
      Files.createDirectories(file.getKey().getParent());
      Files.write(file.getKey(), file.getKey().equals(changed) ? content : file.getValue());
    }
    List<Runnable> readers =
        List.of(
            () -> Membership.open(DIRECTORY),
            () -> readAll(JournalScan.open(DIRECTORY)),
            () -> readAll(JournalReader.open(DIRECTORY).cursor(1)),
            () -> {
              try (ChronicleJournal journal = open()) {
                readAll(journal.cursor(1));
              }
            });
    boolean isAccepted = true;
    for (Runnable reader : readers) {
      try {
        reader.run();
      } catch (JournalException e) {
        isAccepted = false;
      }
    }
    return isAccepted;
  }

  private static ChronicleJournal open() {
    return ChronicleJournal.open(
        new ChronicleJournal.Context()
            .directory(DIRECTORY)
            .clusterName("pair")
            .nodeId(0)
            .blockBytes(256 << 10)
            .segmentMaxRecords(SEGMENT_RECORDS)
            .minFreeBytes(0));
  }

  /** Whatever the damage is, a reader must never return a record that was not written. */
  private static void readAll(JournalCursor cursor) {
    try (cursor) {
      for (int sequence = 1; cursor.next(); sequence++) {
        byte[] read = Target.copy(cursor.buffer(), cursor.offset(), cursor.length());
        if (!Arrays.equals(read, record(sequence))) {
          throw new AssertionError("record " + sequence + " is not the one that was written");
        }
      }
    }
  }
}
