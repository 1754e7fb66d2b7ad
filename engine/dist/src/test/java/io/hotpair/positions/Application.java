package io.hotpair.positions;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.testing.Await;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One process of the example's fat jar, which a test can call, kill and restart. */
final class Application implements AutoCloseable {
  static final Await WAIT = new Await(Duration.ofMinutes(3), Duration.ofMillis(100));

  static final Path JAR = TestFiles.HOME.resolve("docs/positions/target/positions.jar");

  private static final String JAVA =
      System.getProperty("hotpair.java", System.getProperty("java.home") + "/bin/java");
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final String name;
  private final int port;
  private final Path log;
  private final List<String> command = new ArrayList<>(List.of(JAVA));
  private volatile ChildProcess process;

  /** An HTTP response. The status is 0 if there was none. */
  record Reply(int status, String body) {}

  Application(Path directory, String name, int port, List<String> options) {
    this.name = name;
    this.port = port;
    log = directory.resolve(name + ".out");
    command.addAll(JvmOptions.list());
    command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-Djava.io.tmpdir=" + directory, "-jar", JAR.toString()));
    command.addAll(List.of("--server.port=" + port, "--hotpair.dir=" + directory.resolve(name)));
    command.addAll(options);
  }

  void start() throws IOException {
    process = ChildProcess.start(name, command, log);
  }

  /** Sends SIGKILL. */
  void kill() throws InterruptedException {
    process.kill();
    process.awaitEnd(Long.MAX_VALUE);
  }

  Reply get(String path) throws InterruptedException {
    return send(request(path));
  }

  Reply put(String path, String json) throws InterruptedException {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .PUT(HttpRequest.BodyPublishers.ofString(json)));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .timeout(REQUEST_TIMEOUT);
  }

  private static Reply send(HttpRequest.Builder request) throws InterruptedException {
    try {
      HttpResponse<String> response =
          HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return new Reply(response.statusCode(), response.body());
    } catch (IOException e) {
      return new Reply(0, e.toString());
    }
  }

  /** Waits until the response to a GET contains the text. */
  void await(String path, String text) throws Exception {
    WAIT.until(
        () ->
            text + " at " + path + " of " + name + ": " + get(path) + "\n" + Files.readString(log),
        () -> {
          process.requireAlive();
          return get(path).body().contains(text);
        });
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
