package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.report.HostsReport;
import io.hotpair.benchmarks.report.Summary;
import io.hotpair.benchmarks.result.HostsResult;
import io.hotpair.benchmarks.result.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The directory of a benchmark's results. The report is rewritten after each run, so that a later
 * failure loses nothing. Thread-safe.
 */
final class ReportFiles {
  private static final String REPORT = "report.html";

  private final Path directory;
  private @Nullable HostsResult latest;

  /** Refuses a directory that is in use, or cannot be created. */
  ReportFiles(Path directory) {
    this.directory = directory;
    Path existing = directory.toAbsolutePath();
    while (Files.notExists(existing)) {
      existing = existing.getParent();
    }
    if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
      throw new IllegalArgumentException(
          existing + " is not a writable directory. Give another --out");
    }
    String[] names = directory.toFile().list();
    if (names != null && names.length > 0) {
      throw new IllegalArgumentException(
          directory + " is not empty. Give a new directory as --out");
    }
  }

  synchronized void add(Message.Latencies latencies) throws IOException {
    new HistogramLogs(Files.createDirectories(directory)).append(latencies);
  }

  synchronized void write(HostsResult result) throws IOException {
    latest = result;
    replace("results.json", MessageLines.toJson(result) + "\n");
    replace(REPORT, HostsReport.of(result));
  }

  private void replace(String name, String text) throws IOException {
    Path draft = Files.createDirectories(directory).resolve(name + ".new");
    Files.move(
        Files.writeString(draft, text), directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Returns the main results for a terminal, or nothing if there are none. */
  synchronized String summary() {
    return latest == null
        ? ""
        : "\n"
            + Summary.conclusion(latest).stream()
                .map(sentence -> Terminal.wrap(sentence) + "\n")
                .collect(Collectors.joining())
            + "\n"
            + Summary.of(latest)
            + "\nThe report has "
            + latest.warnings().size()
            + " warnings: "
            + directory.resolve(REPORT)
            + "\n";
  }

  Path directory() {
    return directory;
  }
}
