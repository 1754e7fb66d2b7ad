package io.hotpair.journal.manifest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.manifest.BackupFile.Snapshot;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.record.SkipTable.Skip;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;

/** The text of a manifest: one keyword and its values per line, and a checksum at the end. */
public final class BackupManifestCodec {
  private static final long FORMAT = 1;
  private static final String HEADER = "hotpair-backup";
  private static final int TRAILER_LENGTH = trailer(new byte[0], 0).length();

  private final EpochTable epochs = new EpochTable();
  private final List<Segment> journal = new ArrayList<>();
  private final List<Segment> outputs = new ArrayList<>();
  private final List<Snapshot> snapshots = new ArrayList<>();
  private final List<Skip> skips = new ArrayList<>();

  private BackupManifestCodec() {}

  /** Returns the content of the manifest's file. */
  public static byte[] encode(BackupManifest manifest) {
    StringBuilder text = new StringBuilder();
    BackupManifest.Source source = manifest.source();
    line(text, HEADER, FORMAT);
    String name = URLEncoder.encode(source.clusterName(), UTF_8);
    line(text, "source " + name, source.clusterId(), source.registerId(), source.nodeId());
    line(text, "end", manifest.lastSequence(), manifest.untilNs());
    EpochTable table = manifest.epochs();
    for (int i = 0; i < table.size(); i++) {
      line(text, "epoch", table.epochAt(i), table.firstSequenceAt(i));
    }
    manifest.skips().rows().forEach(skip -> text.append(skip.line()));
    for (BackupFile file : manifest.files()) {
      if (file instanceof Snapshot it) {
        values(text, "snapshot", it.sequence(), it.epoch(), it.timestampNs(), it.outputs());
      } else if (file instanceof Segment it) {
        String log = it.log().directory();
        values(text, log, it.first(), it.last(), it.firstNs(), it.lastNs(), it.recordBytes());
      }
      line(text, "", file.length(), file.checksum());
    }
    byte[] body = text.toString().getBytes(ISO_8859_1);
    return text.append(trailer(body, body.length)).toString().getBytes(ISO_8859_1);
  }

  private static void line(StringBuilder text, String keyword, long... values) {
    values(text, keyword, values);
    text.append('\n');
  }

  private static void values(StringBuilder text, String keyword, long... values) {
    text.append(keyword);
    for (long value : values) {
      text.append(' ').append(value);
    }
  }

  public static String trailer(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return String.format(Locale.ROOT, "checksum %08x", crc.getValue()) + '\n';
  }

  /**
   * Parses the content of a manifest's file.
   *
   * @throws IllegalArgumentException with the reason, if it is not a valid manifest.
   */
  public static BackupManifest decode(byte[] bytes) {
    int length = bytes.length - TRAILER_LENGTH;
    require(
        length > 0
            && trailer(bytes, length).equals(new String(bytes, length, TRAILER_LENGTH, ISO_8859_1)),
        "wrong checksum");
    List<String[]> lines =
        new String(bytes, 0, length, ISO_8859_1).lines().map(it -> it.split(" ", -1)).toList();
    long format = numbers(lines.get(0), HEADER, 1)[0];
    require(format == FORMAT, "it has format " + format + ", and this build reads " + FORMAT);
    require(lines.size() > 3, "too few lines");
    return new BackupManifestCodec().parse(lines);
  }

  private BackupManifest parse(List<String[]> lines) {
    String[] words = lines.get(1);
    require(words.length == 5 && words[0].equals("source"), "no source");
    BackupManifest.Source source =
        new BackupManifest.Source(
            URLDecoder.decode(words[1], UTF_8),
            Long.parseLong(words[2]),
            Long.parseLong(words[3]),
            Integer.parseInt(words[4]));
    long[] end = numbers(lines.get(2), "end", 2);
    lines.subList(3, lines.size()).forEach(line -> parseRow(line, end[0]));
    epochs.restoreEnd(end[0]);
    return new BackupManifest(
        source, epochs, end[1], journal, outputs, snapshots, new SkipTable(skips));
  }

  private void parseRow(String[] line, long lastSequence) {
    switch (line[0]) {
      case "epoch" -> {
        long[] row = numbers(line, "epoch", 2);
        epochs.restore(row[0], row[1]);
      }
      case "skip" -> skips.add(Skip.parse(line));
      case "snapshot" -> {
        long[] row = numbers(line, "snapshot", 6);
        long previous = snapshots.isEmpty() ? 0 : snapshots.get(snapshots.size() - 1).sequence();
        require(previous < row[0] && row[0] <= lastSequence, "snapshots out of order");
        snapshots.add(new Snapshot(row[0], row[1], row[2], row[3], row[4], row[5]));
      }
      case "journal" -> parseSegment(line, Log.JOURNAL, journal, lastSequence);
      default -> parseSegment(line, Log.OUTPUTS, outputs, Long.MAX_VALUE - 1);
    }
  }

  private static void parseSegment(String[] line, Log log, List<Segment> segments, long limit) {
    long[] row = numbers(line, log.directory(), 7);
    long previous = segments.isEmpty() ? 0 : segments.get(segments.size() - 1).last();
    require(previous < row[0] && row[0] <= row[1] && row[1] <= limit, "segments out of order");
    segments.add(new Segment(log, row[0], row[1], row[2], row[3], row[4], row[5], row[6]));
  }

  private static long[] numbers(String[] line, String keyword, int count) {
    require(line.length == count + 1 && line[0].equals(keyword), "an unknown line");
    long[] numbers = new long[count];
    for (int i = 0; i < count; i++) {
      numbers[i] = Long.parseLong(line[i + 1]);
    }
    return numbers;
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
