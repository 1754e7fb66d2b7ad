package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.report.Json;
import io.hotpair.journal.manifest.BackupManifests;
import io.hotpair.journal.scan.JournalSegments;
import io.hotpair.journal.scan.SegmentReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the segments of a journal. */
@Command(
    name = "ls",
    description = {
      "Lists a journal's segments. Shows epochs, sequences, times, sizes and truncations.",
      "The exit code is 1 if a segment is damaged."
    })
final class ListCommand extends Tool.OfNode {
  private static final String ROW = "%-22s %9s %12s %12s %11s %9s %11s %11s  %-27s %-27s %s";

  @Option(names = "--json", description = "Print one JSON object per segment.")
  private boolean isJson;

  @Override
  int run(Lines lines) throws IOException {
    if (BackupManifests.isBackup(directory)) {
      BackupListing.print(directory, isJson, lines);
      return FINE;
    }
    List<SegmentReport> segments;
    try (ProgressBar bar = progressOf(directory)) {
      segments = JournalSegments.read(directory, bytes -> bar.onRead(bytes, 0));
    }
    if (!isJson) {
      lines.format(
          ROW,
          "segment",
          "epochs",
          "first",
          "last",
          "records",
          "cut",
          "on disk",
          "apparent",
          "begin",
          "end",
          "");
    }
    for (SegmentReport segment : segments) {
      if (isJson) {
        lines.print(json(segment));
      } else {
        text(lines, segment);
      }
    }
    Path outputs = Records.outputsIn(directory);
    if (!isJson && Files.isDirectory(outputs)) {
      String size = Sizes.text(DiskUsage.realBytes(outputs));
      lines.print("outputs (" + size + ") are in a separate journal, in " + outputs);
    }
    return segments.stream().allMatch(segment -> segment.damage().isEmpty()) ? FINE : FAILED;
  }

  private static void text(Lines lines, SegmentReport segment) throws IOException {
    boolean isEmpty = segment.records() == 0;
    lines.format(
        ROW,
        segment.path().getFileName(),
        isEmpty ? "-" : epochs(segment),
        segment.firstSequence(),
        isEmpty ? "-" : segment.lastSequence(),
        segment.records(),
        segment.cutRecords(),
        Sizes.text(DiskUsage.realBytes(segment.path())),
        Sizes.text(DiskUsage.apparentBytes(segment.path())),
        isEmpty ? "-" : Timestamps.text(segment.firstTimestampNs()),
        isEmpty ? "-" : Timestamps.text(segment.lastTimestampNs()),
        state(segment));
  }

  private static String epochs(SegmentReport segment) {
    String last = Long.toString(segment.lastEpoch());
    return segment.firstEpoch() == segment.lastEpoch() ? last : segment.firstEpoch() + "-" + last;
  }

  private static String state(SegmentReport segment) {
    if (!segment.damage().isEmpty()) {
      return "DAMAGED: " + segment.damage();
    }
    if (segment.isSuperseded()) {
      return "superseded";
    }
    return segment.cutRecords() > 0 ? "truncated after " + segment.lastSequence() : "";
  }

  private static Json json(SegmentReport segment) throws IOException {
    return new Json()
        .put("segment", segment.path().getFileName().toString())
        .put("previousEpoch", segment.previousEpoch())
        .put("firstEpoch", segment.firstEpoch())
        .put("lastEpoch", segment.lastEpoch())
        .put("firstSequence", segment.firstSequence())
        .put("lastSequence", segment.lastSequence())
        .put("records", segment.records())
        .put("cutRecords", segment.cutRecords())
        .put("superseded", segment.isSuperseded())
        .put("firstTimestampNs", segment.firstTimestampNs())
        .put("lastTimestampNs", segment.lastTimestampNs())
        .put("diskBytes", DiskUsage.realBytes(segment.path()))
        .put("apparentBytes", DiskUsage.apparentBytes(segment.path()))
        .put("damage", segment.damage());
  }
}
