package io.hotpair.engine.cli;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.command.OneLineErrors;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.OutOfMemory;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.watchdog.Watchdog;
import io.hotpair.engine.watchdog.WatchdogContext;
import io.hotpair.journal.disk.SystemError;
import io.hotpair.testing.Await;
import io.hotpair.testing.EmptySnapshots;
import io.hotpair.testing.FullHeap;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fills a node's heap with small objects, so that not even an error's report has room. */
class FullHeapIT {
  private static final Duration TIMEOUT = Await.PROCESSES.timeout();
  private static final byte NOTHING = 0;
  private static final byte NEARLY_ALL = 90;
  private static final byte RELEASE = -1;
  private static final byte FAIL_TO_LINK = -2;
  private static final byte ALL = 100;

  @TempDir private Path directory;
  private Processes processes;
  private Watchdog watchdog;
  private AsyncClient client;

  /** An operation names the percentage of the heap to fill. No heap has room for a query. */
  public static final class Leak implements EmptySnapshots {
    /** Static, so that closing the replica frees nothing. */
    private static final AtomicReference<Object[]> KEPT = new AtomicReference<>();

    /** Another thread can fail first. The leak must not refill the heap after that. */
    private static final AtomicBoolean IS_LEAKING = new AtomicBoolean(true);

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      int percent = operation.buffer().getByte(operation.offset());
      if (percent == ALL) {
        fill();
        return 0; // the loop below would refill the heap that the failure handler has freed
      }
      if (percent == FAIL_TO_LINK) {
        throw FullHeap.whileLinking(); // a real leak causes this too rarely for a test
      }
      if (percent == RELEASE) {
        KEPT.set(null);
        System.gc();
      }
      while (usedPercent() < percent) {
        while (usedPercent() < percent) {
          KEPT.set(new Object[] {KEPT.get(), new byte[10_000]});
        }
        System.gc(); // garbage must not count
      }
      return 0;
    }

    @Override
    public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
      KEPT.set(new Object[Integer.MAX_VALUE / 2]);
      return 0;
    }

    private static long usedPercent() {
      Runtime heap = Runtime.getRuntime();
      return 100 * (heap.totalMemory() - heap.freeMemory()) / heap.maxMemory();
    }

    private static void fill() {
      try {
        while (IS_LEAKING.get()) {
          KEPT.set(new Object[] {KEPT.get()});
        }
      } finally {
        if (!IS_LEAKING.get()) {
          KEPT.set(null);
        }
      }
    }
  }

  /** An application that recovers its heap when its replica fails. */
  static final class Application {
    public static void main(String[] arguments) {
      AtomicReference<Throwable> failure = new AtomicReference<>();
      ReplicaContext context =
          new ReplicaContext()
              .serviceFactory(Leak::new)
              .failureHandler(cause -> {
                Leak.IS_LEAKING.set(false);
                Leak.KEPT.set(null);
                failure.set(cause);
              });
      Leak.KEPT.set(null); // links the handler's calls while there is room
      Leak.IS_LEAKING.set(true);
      try (Replica replica = Replica.launch(context)) {
        while (failure.get() == null) {
          LockSupport.parkNanos(10_000_000);
        }
        System.out.println("running: " + replica.isRunning() + ", failure: " + failure);
      }
    }
  }

  /** Runs a command. Another thread fills the heap once the standard input ends. */
  static final class BesideALeak {
    public static void main(String[] arguments) {
      Runnable leak =
          () -> {
            try {
              var unused = System.in.read();
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
            while (true) {
              try {
                Leak.fill();
              } catch (OutOfMemoryError e) {
                // Takes whatever the command frees.
              }
            }
          };
      new Thread(leak).start();
      Hotpair.main(arguments);
    }
  }

  /** Runs a command, initializes the named class on a full heap, and then describes an error. */
  static final class LateReport {
    /** The JVM preallocates four errors, whose stack traces become garbage once they are thrown. */
    private static final int FILLS = 6;

    public static void main(String[] arguments) throws ClassNotFoundException {
      PrintWriter discarded = new PrintWriter(Writer.nullWriter());
      Hotpair.execute(discarded, discarded, "--version");
      Exception error =
          new CommandException("cannot read /data", new OutOfMemoryError("Java heap space"));
      Class<?> needed = Class.forName(arguments[0], false, ClassLoader.getSystemClassLoader());
      var unused = needed.getDeclaredMethods(); // links the class, but does not initialize it
      for (int i = 0; i < FILLS; i++) {
        try {
          Leak.fill();
        } catch (OutOfMemoryError e) {
          // The next iteration fills the memory that this error frees.
        }
      }
      try {
        Class.forName(arguments[0]);
      } catch (OutOfMemoryError e) {
        // The initializer has failed, unless the command ran it.
      }
      Leak.KEPT.set(null);
      System.out.println(OneLineErrors.describe(error));
    }
  }

  private Process start(String threads, String collector, Class<?> main, Object... arguments)
      throws IOException {
    Map<Setting, Object> common =
        Map.of(
            Setting.PORT_BASE,
            FreePorts.findBase(),
            Setting.NODES,
            "0=127.0.0.1",
            Setting.CHANNEL,
            "unicast",
            Setting.IDLE,
            "wait");
    Settings settings = Settings.defaults();
    List<String> options = new ArrayList<>();
    for (var each : common.entrySet()) {
      settings = settings.with(each.getKey(), each.getValue());
      options.add("-D" + each.getKey().key() + "=" + each.getValue());
    }
    options.addAll(
        List.of(
            "-Xmx48m",
            "-Xmn2m",
            "-XX:+Use" + collector + "GC",
            "-XX:MaxDirectMemorySize=512m",
            "-Dhotpair.threads=" + threads,
            "-Dhotpair.service=" + Leak.class.getName(),
            "-Dhotpair.dir=" + directory.resolve("node")));
    processes = new Processes(directory);
    Process node = processes.start("node", Program.java(options, main, arguments));
    watchdog =
        Watchdog.launch(
            new WatchdogContext()
                .settings(
                    settings
                        .with(Setting.DIR, directory.resolve("watchdog"))
                        .with(Setting.REGISTER_CREATE, true)));
    client = AsyncClient.connect(new AsyncClientContext().settings(settings));
    client.submit(new byte[] {NOTHING}, TIMEOUT).join();
    return node;
  }

  @AfterEach
  void stop() {
    CloseHelper.closeAll(client, processes, watchdog);
  }

  private void awaitOutput(String text) {
    Await.PROCESSES.until(
        () -> text + " in: " + processes.output("node"),
        processes::assertAlive,
        () -> processes.output("node").contains(text));
  }

  private int exitCodeAfter(byte operation, Process node) {
    var unused = client.submit(new byte[] {operation}, TIMEOUT);
    Await.PROCESSES.until(() -> "the exit: " + processes.output("node"), () -> !node.isAlive());
    return node.exitValue();
  }

  @ParameterizedTest
  @CsvSource({"shared, Serial", "dedicated, G1"})
  void shouldWarnAndThenExit(String threads, String collector) throws IOException {
    Process node = start(threads, collector, Hotpair.class, "node");
    assertFalse(processes.output("node").contains("HEAP_LOW"));
    client.submit(new byte[] {NEARLY_ALL}, TIMEOUT).join();
    awaitOutput("node-0: HEAP_LOW");
    assertEquals(1, exitCodeAfter(ALL, node), processes.output("node"));
    assertTrue(
        processes
            .output("node")
            .lines()
            .anyMatch(line -> line.matches("hotpair: .*out of .*-Xmx.*")),
        processes.output("node"));
  }

  @Test
  void shouldSurviveAQueryThatRunsOutOfHeapAndClearTheWarning() throws IOException {
    start("dedicated", "Serial", Hotpair.class, "node");
    var refused = client.query(new byte[1], TIMEOUT);
    assertContains(
        assertThrows(CompletionException.class, refused::join).getMessage(), "OutOfMemoryError");
    client.submit(new byte[] {NEARLY_ALL}, TIMEOUT).join();
    awaitOutput("node-0: HEAP_LOW");
    client.submit(new byte[] {RELEASE}, TIMEOUT).join();
    awaitOutput("resolved: HEAP_LOW");
  }

  @ParameterizedTest
  @ValueSource(classes = {OneLineErrors.class, OutOfMemory.class, SystemError.class})
  void shouldReportOnceMemoryIsBack(Class<?> needed) {
    List<String> options = List.of("-Xmx24m", "-XX:+UseSerialGC");
    assertContains(
        Program.java(options, LateReport.class, needed.getName()).expect(0),
        "out of heap",
        "raise -Xmx");
  }

  @Test
  void shouldEndAWatchdog() throws IOException {
    processes = new Processes(directory);
    Process process =
        processes.start(
            "watchdog",
            Program.java(
                List.of("-Xmx24m", "-XX:+UseSerialGC", "-XX:MaxDirectMemorySize=512m"),
                BesideALeak.class,
                "watchdog",
                "--create",
                "--set=hotpair.port.base=" + FreePorts.findBase(),
                "--set=hotpair.dir=" + directory.resolve("watchdog")));
    Await.PROCESSES.until(
        () -> processes.output("watchdog"),
        processes::assertAlive,
        () -> processes.output("watchdog").contains("runs, pid"));
    process.getOutputStream().close();
    Await.PROCESSES.until(() -> processes.output("watchdog"), () -> !process.isAlive());
    assertEquals(1, process.exitValue());
    assertContains(processes.output("watchdog"), "-Xmx");
  }

  @Test
  void shouldAdviseMoreHeapAndNoSkipIfTheJdkWrapsTheError() throws IOException {
    Process node = start("dedicated", "Serial", Hotpair.class, "node");
    assertEquals(1, exitCodeAfter(FAIL_TO_LINK, node), processes.output("node"));
    assertContains(processes.output("node"), "out of heap", "raise -Xmx");
    assertFalse(processes.output("node").contains("hotpair skip"), processes.output("node"));
  }

  @ParameterizedTest
  @ValueSource(bytes = {ALL, FAIL_TO_LINK})
  void shouldLeaveTheExitToAnEmbeddingApplication(byte operation) throws IOException {
    Process node = start("dedicated", "Serial", Application.class);
    assertEquals(0, exitCodeAfter(operation, node), processes.output("node"));
    assertContains(processes.output("node"), "running: false, failure: java.lang.OutOfMemoryError");
  }
}
