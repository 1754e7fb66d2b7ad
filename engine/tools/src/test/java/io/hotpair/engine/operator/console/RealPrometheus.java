package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A Prometheus with the shipped configuration and alert rules, in a network namespace. */
public final class RealPrometheus implements AutoCloseable {
  private static final Path MONITORING = TestFiles.HOME.resolve("engine/dist/src/main/monitoring");
  static final Path RULES = MONITORING.resolve("alerts.yml");

  private final List<String> onHost;
  private final Processes processes;

  /** Starts to scrape the consoles at the given addresses. {@code onHost} enters the namespace. */
  public RealPrometheus(Path directory, List<String> onHost, List<String> consoles)
      throws IOException {
    this.onHost = onHost;
    // Shorten the alerts' pending periods from minutes to a second.
    String rules = Files.readString(RULES).replaceAll("for: \\d+m", "for: 1s");
    Files.writeString(directory.resolve("alerts.yml"), rules);
    Files.writeString(
        directory.resolve("prometheus.yml"),
        Files.readString(MONITORING.resolve("prometheus.yml"))
            .replace("interval: 5s", "interval: 1s")
            .replaceFirst(
                "targets: .*",
                "targets: ['%s']\n        labels: {cluster: prod, node: worker}"
                    .formatted(String.join("', '", consoles))));
    processes = new Processes(directory);
    processes.start(
        "prometheus",
        Program.of(
            onHost,
            "prometheus",
            "--config.file=" + directory.resolve("prometheus.yml"),
            "--storage.tsdb.path=" + directory.resolve("tsdb"),
            "--web.listen-address=127.0.0.1:9090"));
  }

  /** Skips the test if a program is missing, or a network lab cannot be created. */
  public static void assumeAvailable() {
    ShownSystem.assumePrograms("prometheus", "promtool", "curl");
  }

  /** Returns the query that lists an alert while it fires. */
  public static String firing(String alert) {
    return "ALERTS{alertname=\"" + alert + "\",alertstate=\"firing\"}";
  }

  public String ask(String query) {
    return Program.of(
            onHost,
            "curl",
            "-sG",
            "127.0.0.1:9090/api/v1/query",
            "--data-urlencode",
            "query=" + query)
        .run()
        .out();
  }

  public void awaitAnswer(String query, String part, boolean isThere) {
    assertDoesNotThrow(
        () -> Await.COMMANDS.state(() -> ask(query), answer -> answer.contains(part) == isThere),
        query);
  }

  /** Returns the dashboard's queries, rewritten to match any cluster. */
  public static List<String> dashboard() throws IOException {
    return Pattern.compile("\"expr\": \"((?:[^\"\\\\]|\\\\.)+)\"")
        .matcher(Files.readString(MONITORING.resolve("grafana.json")))
        .results()
        .map(found -> found.group(1).replace("\\\"", "\"").replace("=\"$cluster\"", "=~\".+\""))
        .toList();
  }

  @Override
  public void close() {
    processes.close();
  }
}
