package io.hotpair.engine.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.process.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a temporary cluster and a client in one process, so that the JVM loads the classes that real
 * nodes, watchdogs and clients need. {@code hotpair cache} records these classes.
 */
final class TrainingRun {
  private final PrintWriter err = new PrintWriter(System.err, true, UTF_8);
  private final Path directory;
  private final int portBase = FreePorts.findBase();

  private TrainingRun(Path directory) {
    this.directory = directory;
  }

  /** Runs the cluster in the directory that the first argument names. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    System.exit(new TrainingRun(Path.of(arguments[0])).run());
  }

  private int run() throws IOException, InterruptedException {
    List<Thread> servers;
    int exitCode;
    // The servers stop at the end of their standard input.
    Pipe input = Pipe.open();
    System.setIn(Channels.newInputStream(input.source()));
    try {
      servers =
          List.of(
              start("watchdog", "watchdog", "--create"),
              start("node-0", "node", set(Setting.NODE_ID, 0)),
              start("node-1", "node", set(Setting.NODE_ID, 1)));
      exitCode = execute(List.of("load", "--count=500", "--rate=2000"));
    } finally {
      input.sink().close();
    }
    for (Thread server : servers) {
      server.join();
    }
    return exitCode;
  }

  private Thread start(String name, String command, String option) {
    List<String> arguments =
        List.of(command, option, "--end-with-stdin", set(Setting.DIR, directory.resolve(name)));
    Thread thread = new Thread(() -> execute(arguments), name);
    thread.start();
    return thread;
  }

  private int execute(List<String> command) {
    List<String> arguments = new ArrayList<>(command);
    arguments.add(set(Setting.CLUSTER, "training-" + ProcessHandle.current().pid()));
    arguments.add(set(Setting.PORT_BASE, portBase));
    arguments.add(set(Setting.CHANNEL, "unicast"));
    // All servers pause together while this JVM loads classes, which must not cause a failover.
    arguments.add(set(Setting.PATIENCE_FLOOR_US, 10_000_000));
    PrintWriter out = new PrintWriter(Writer.nullWriter());
    return Hotpair.execute(out, err, arguments.toArray(String[]::new));
  }

  private static String set(Setting setting, Object value) {
    return "--set=" + setting.key() + "=" + value;
  }
}
