package io.hotpair.engine.tools;

import io.hotpair.engine.report.Json;
import io.hotpair.journal.JournalSegments;
import io.hotpair.journal.SegmentReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Lists the segments of a journal. */
@Command(
    name = "ls",
    description = {
      "Lists the segments of a journal: epochs, sequences, times, sizes, and which records were"
          + " cut.",
      "Exit code 1 if a segment is damaged."
    },
    mixinStandardHelpOptions = true)
final class ListCommand implements Callable<Integer> {
  private static final String ROW = "%-22s %9s %12s %12s %11s %9s %11s %11s  %-27s %-27s %s";

  @Spec private CommandSpec spec;
  @Mixin private JournalDirectory directory;

  @Option(names = "--json", description = "one JSON object for each segment")
  private boolean isJson;

  @Override
  public Integer call() {
    return Tool.run(spec, this::list);
  }

  private int list() throws IOException {
    List<SegmentReport> segments;
    try (ProgressBar bar = ProgressBar.of(spec.commandLine().getErr(), directory.path())) {
      segments =
          JournalSegments.read(
              directory.path(),
              bytes -> {
                if (bar.isDue()) {
                  bar.show(bytes, 0);
                }
              });
    }
    boolean isWhole = true;
    try (Lines lines = new Lines(spec.commandLine().getOut())) {
      if (!isJson) {
        row(
            lines,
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
        isWhole &= segment.damage().isEmpty();
      }
      Path outputs = Records.outputsIn(directory.path());
      if (!isJson && Files.isDirectory(outputs)) {
        lines.line().append("outputs (").append(Sizes.text(DiskUsage.realBytes(outputs)));
        lines.line().append(") are a journal of their own, in ").append(outputs);
        lines.end();
      }
    }
    return isWhole ? Tool.FINE : Tool.FAILED;
  }

  private static void row(Lines lines, Object... cells) {
    lines.line().append(String.format(Locale.ROOT, ROW, cells).stripTrailing());
    lines.end();
  }

  private static void text(Lines lines, SegmentReport segment) throws IOException {
    boolean isEmpty = segment.records() == 0;
    row(
        lines,
        segment.path().getFileName(),
        isEmpty ? "-" : epochs(segment),
        segment.firstSequence(),
        isEmpty ? "-" : segment.lastSequence(),
        segment.records(),
        segment.cutRecords(),
        Sizes.text(DiskUsage.realBytes(segment.path())),
        Sizes.text(DiskUsage.apparentBytes(segment.path())),
        isEmpty ? "-" : Moments.text(segment.firstTimestampNs()),
        isEmpty ? "-" : Moments.text(segment.lastTimestampNs()),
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
    return segment.cutRecords() > 0 ? "cut behind " + segment.lastSequence() : "";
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
