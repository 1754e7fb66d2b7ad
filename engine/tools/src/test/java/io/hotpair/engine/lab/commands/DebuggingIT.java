package io.hotpair.engine.lab.commands;

import static io.hotpair.testing.TextAssertions.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.Response;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.engine.process.loading.ServiceJar;
import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows docs/develop/debug.md, with real processes and jdb. */
class DebuggingIT {
  private static final String SOURCE =
      """
      import io.hotpair.engine.service.*;
      import org.agrona.*;
      import org.agrona.concurrent.UnsafeBuffer;
      public final class Sum implements ReplicatedService {
        private final UnsafeBuffer sum = new UnsafeBuffer(new byte[8]);
        public int onOperation(Operation operation, MutableDirectBuffer answer) {
          answer.putLong(0, sum.addLongRelease(0, share(operation.buffer(), operation.offset())));
          return 8;
        }
        public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
          return share(query, offset);
        }
        static int share(DirectBuffer buffer, int offset) {
          return 100 / buffer.getByte(offset);
        }
        public void writeSnapshot(SnapshotOutput output) { output.frame(sum, 0, 8); }
        public void readSnapshot(SnapshotInput input) {
          input.poll((frame, offset, length) -> sum.putLong(0, frame.getLong(offset)));
        }
      }
      """;
  private static final String TRACE =
      "\tat Sum.share(Sum.java:14)\n\tat Sum.onOperation(Sum.java:7)";
  private static final Pattern KILL = Pattern.compile("kill -9 (\\d+)");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir private Path directory;

  private final int portBase = FreePorts.findBase();
  private final int debugPort = portBase + 90;
  private final List<Process> started = new ArrayList<>();
  private Path jar;
  private Path log;
  private ChildProcess dev;

  @BeforeEach
  void compile() throws IOException {
    compile(SOURCE);
  }

  private void compile(String source) throws IOException {
    jar = ServiceJar.of(directory, Files.writeString(directory.resolve("Sum.java"), source));
  }

  @AfterEach
  void stop() {
    if (dev != null) {
      dev.close();
    }
    started.forEach(Process::destroyForcibly);
  }

  private void start(String... options) throws IOException {
    stop();
    log = Files.createTempFile(directory, "dev", ".log");
    List<String> command = new ArrayList<>(CommandRun.launcher());
    command.addAll(
        List.of("dev", "--service=Sum", "--jar=" + jar, "--dir=" + directory.resolve("dev")));
    command.addAll(List.of("--port=" + (portBase + 99), "--set=hotpair.port.base=" + portBase));
    command.addAll(List.of(options));
    if (!command.contains("--debug=" + debugPort)) {
      command.add("--set=hotpair.patience.floor.us=" + TestTimeouts.FAILURE_DETECTION_US);
    }
    dev = ChildProcess.start("dev", command, log);
  }

  /** Waits until the cluster has been ready this many times, and returns the primary's process. */
  private ProcessHandle awaitReady(int times) {
    List<MatchResult> found =
        Await.PROCESSES.state(
            () -> {
              dev.requireAlive();
              return KILL.matcher(Files.readString(log)).results().toList();
            },
            all -> all.size() >= times);
    return ProcessHandle.of(Long.parseLong(found.get(times - 1).group(1))).orElseThrow();
  }

  private static String awaitText(Path file, String text) {
    return Await.PROCESSES.state(() -> Files.readString(file), all -> all.contains(text));
  }

  private AsyncClient connect() {
    return AsyncClient.connect(Settings.load(directory.resolve("dev/client.properties")));
  }

  /** Adds to the sum, and returns the earlier sum. */
  private long add(int divisor) {
    try (AsyncClient client = connect()) {
      return client.submit(new byte[] {(byte) divisor}, TIMEOUT).join().buffer().getLong(0);
    }
  }

  private Process run(Path output, Object... words) throws IOException {
    Process process =
        Program.of(words)
            .builder()
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    started.add(process);
    return process;
  }

  private static void type(Process process, String line) throws IOException {
    process.getOutputStream().write((line + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
  }

  private Process setBreakpoint(Path output) throws IOException {
    Process jdb =
        run(output, Program.JAVA.resolveSibling("jdb"), "-attach", "127.0.0.1:" + debugPort);
    type(jdb, "stop in Sum.onOperation");
    awaitText(output, "Set breakpoint");
    return jdb;
  }

  private void awaitSilence(int seconds) {
    Pattern silence = Pattern.compile("process_silent_seconds\\{[^}]*node-0[^}]*} (\\S+)");
    Await.COMMANDS.state(
        () ->
            Program.of("curl", "-s", "http://127.0.0.1:" + (portBase + 99) + "/metrics")
                .run()
                .out(),
        text ->
            silence
                .matcher(text)
                .results()
                .anyMatch(it -> Double.parseDouble(it.group(1)) > seconds));
  }

  @Test
  void shouldKeepThePrimaryAndTheSessionAtABreakpoint() throws Exception {
    start("--debug=" + debugPort, "--set=hotpair.session.timeout.ms=1000");
    ProcessHandle primary = awaitReady(1);
    assertContains(Files.readString(log), "node-0 at 127.0.0.1:" + debugPort, "node-0 is primary");
    Path output = directory.resolve("jdb");
    Process jdb = setBreakpoint(output);

    try (AsyncClient client = connect()) {
      CompletableFuture<Response> answer = client.submit(new byte[] {1}, TIMEOUT);
      awaitText(output, "Breakpoint hit");
      awaitSilence(1);
      CompletableFuture<Response> next = client.submit(new byte[] {1}, TIMEOUT);
      awaitSilence(5);
      assertFalse(next.isDone());
      type(jdb, "exit");
      assertEquals(0, answer.join().buffer().getLong(0));
      assertEquals(100, next.join().buffer().getLong(0));
    }
    assertFalse(Files.readString(log).contains("left the view"), Files.readString(log));

    primary.destroyForcibly();
    assertEquals(200, add(1));
  }

  @Test
  void shouldEndAFrozenNodeAndLeaveNoSharedMemory() throws Exception {
    start();
    ProcessHandle primary = awaitReady(1);
    List<ProcessHandle> all = ProcessHandle.of(dev.pid()).orElseThrow().children().toList();
    assertFalse(sharedMemoryOf(all).isEmpty());
    Program.of("kill", "-STOP", primary.pid()).expect(0);

    dev.terminate();

    assertTrue(dev.awaitEnd(TIMEOUT.toMillis()));
    assertEquals(0, dev.exitCode(), dev::lastLine);
    assertFalse(primary.isAlive());
    assertEquals(List.of(), sharedMemoryOf(all));
  }

  private static List<String> sharedMemoryOf(List<ProcessHandle> processes) {
    return Stream.of(Path.of("/dev/shm").toFile().list())
        .filter(name -> processes.stream().anyMatch(it -> name.contains("-" + it.pid() + "-")))
        .toList();
  }

  @Test
  void shouldShowAFrozenNodeAndShortEpochsInTheConsole() throws Exception {
    assumeTrue(Program.succeeds("chromium", "--version"), "needs chromium");
    start();
    awaitReady(1);
    start(); // a cold start takes its epoch from the clock
    ProcessHandle primary = awaitReady(1);
    String name = Files.readString(log).contains("node-0 is primary") ? "node 0" : "node 1";
    Program.of("kill", "-STOP", primary.pid()).expect(0);

    Pattern frozen =
        Pattern.compile(
            name
                + "</th><td[^>]*>[^<]*</td><td[^>]*>silent</td><td[^>]*>–</td>"
                + "(<td[^>]*>[^<]*</td>){3}<td[^>]*>([6-9]|\\d\\d+) s ago");
    String page =
        Await.COMMANDS.state(
            () ->
                Program.of(
                        "chromium",
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--user-data-dir=" + directory.resolve("browser"),
                        "--virtual-time-budget=2000",
                        "--dump-dom",
                        "http://127.0.0.1:" + (portBase + 99))
                    .expect(0),
            text -> frozen.matcher(text).find() && text.matches("(?s).*, epoch \\w[\\w.]*: .*"));

    assertFalse(Pattern.compile("(epoch|view) \\d{8}").matcher(page).find(), page);
  }

  @Test
  void shouldKeepItsBuildAcrossARecompileAndStartAfreshOnRequest() throws Exception {
    start();
    ProcessHandle primary = awaitReady(1);
    assertEquals(0, add(1));

    compile(SOURCE.replace("100 /", "200 /"));
    primary.destroyForcibly();
    awaitReady(2).destroyForcibly(); // the restarted node takes over
    assertEquals(100, add(1));
    assertEquals(200, add(1));

    start("--fresh");
    awaitReady(1);
    assertEquals(List.of(0L, 200L), List.of(add(1), add(1)));
    assertContains(Files.readString(log), "The old data is now in " + directory + "/dev.old-1");
    assertTrue(Files.exists(directory.resolve("dev.old-1/node-0/MEMBERSHIP")));
  }

  @Test
  void shouldNameTheSettingThatADefaultClientLacks() throws Exception {
    start();
    awaitReady(1);
    Settings defaults = Settings.defaults().with(Setting.PORT_BASE, portBase);

    RuntimeException refusal =
        assertThrows(
            RuntimeException.class,
            () -> {
              try (AsyncClient client = AsyncClient.connect(defaults)) {
                client.submit(new byte[] {1}, TIMEOUT).join();
              }
            });

    assertContains(refusal.getMessage(), "set hotpair.channel = unicast");
  }

  @Test
  void shouldShowWhereTheServiceThrowsAndReplayThatRecordInADebugger() throws Exception {
    start();
    awaitReady(1);
    add(1);
    try (AsyncClient client = connect()) {
      assertThrows(RuntimeException.class, client.queryLinearizable(new byte[1], TIMEOUT)::join);
      awaitText(log, "\tat Sum.onQuery(Sum.java:11)");
      var unused = client.submit(new byte[1], TIMEOUT);
      assertContains(awaitText(log, TRACE), "ArithmeticException", "--fresh");
    }
    awaitText(directory.resolve("dev/node-0.out"), TRACE);
    String events = Files.readString(directory.resolve("dev/node-0/node-0-events.jsonl"));
    String sequence =
        Pattern.compile("operationFailed.*\"sequence\":(\\d+).*Sum.java:14")
            .matcher(events)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);

    String agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:";
    Path replayed = directory.resolve("replay");
    Process replay =
        run(
            replayed,
            JavaCommand.of(List.of(agent + debugPort), JavaCommand.MAIN_CLASS, List.of()),
            List.of("journal", "replay", directory.resolve("dev/node-0"), "--service=Sum"),
            List.of("--jar=" + jar, "--to-sequence", sequence, "--pause"));
    awaitText(replayed, "Paused before record " + sequence);
    Path output = directory.resolve("jdb");
    Process jdb = setBreakpoint(output);
    type(replay, "");
    awaitText(output, "Breakpoint hit");
    awaitText(output, "main[1]"); // jdb reports the hit before it selects the thread
    type(jdb, "print this.sum.getLong(0)");
    awaitText(output, "= 100");
    type(jdb, "exit");
    assertTrue(replay.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    assertContains(Files.readString(replayed), "throws at record " + sequence, TRACE);
    assertContains(Files.readString(log), "has thrown at record " + sequence);
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "simulate", "drill"})
  void shouldShowWhereTheServiceThrowsInATool(String tool) throws Exception {
    ByteBuffer operations = ByteBuffer.allocate(500);
    while (operations.hasRemaining()) {
      operations.putInt(1).put((byte) (operations.position() == 49 ? 0 : 1));
    }
    Path file = Files.write(directory.resolve("operations"), operations.array());
    Path output = directory.resolve("output");
    List<String> own =
        tool.equals("drill") ? List.of("--dir=" + directory.resolve("drill")) : List.of();

    Process process =
        run(
            output,
            CommandRun.launcher(),
            tool,
            "--service=Sum",
            "--jar=" + jar,
            "--operations=" + file,
            own);

    assertTrue(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    assertEquals(1, process.exitValue());
    assertContains(Files.readString(output), "ArithmeticException", TRACE);
  }
}
