package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.system.Hosts;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.Signals;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.eventlog.EventTail;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** An agent's own processes and files. It can reach no others. Not thread-safe. */
final class Workplace {
  /** The directory for the processes' data. */
  static final Path RUNS = Path.of("runs");

  /** A link to the session's directory in shared memory. */
  static final Path MEMORY = Path.of("memory");

  /** Below this, Hotpair pauses intake, and the peer would go on to fill the user's disk. */
  private static final long MIN_FREE_BYTES = 1 << 30;

  private static final int MAX_OUTPUT_BYTES = 1 << 16;

  private final Consumer<Message> out;
  private final Map<Long, Running> processes = new LinkedHashMap<>();
  private final Map<String, EventTail> logs = new LinkedHashMap<>();

  private record Running(ChildProcess child, Path output, Map<String, LongSupplier> cpuMs) {}

  Workplace(Consumer<Message> out) {
    this.out = out;
  }

  void start(long id, List<String> command, Map<String, String> files, String output)
      throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      write(file.getKey(), file.getValue());
    }
    Path own = write(output + "." + id, "");
    ChildProcess child = ChildProcess.start(output, command, own);
    processes.put(id, new Running(child, own, new HashMap<>()));
  }

  private static Path write(String name, String text) throws IOException {
    Path file = own(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private static Path own(String name) {
    Path path = Path.of(name).normalize();
    if (!path.startsWith(RUNS) && !path.startsWith(MEMORY)) {
      throw new IllegalArgumentException(name + " is outside the benchmark's directories");
    }
    return path;
  }

  /** Does nothing if the process has exited. */
  void signal(long id, Request.Signal signal) {
    Running running = processes.get(id);
    if (running != null) {
      switch (signal) {
        case TERM -> running.child.terminate();
        case KILL -> running.child.kill();
        case STOP -> Signals.prepareStop(running.child).run();
        case CONT -> Hosts.LOCAL.resume(running.child);
      }
    }
  }

  /** Returns 0 if the process has exited. */
  long cpuMs(long id, String thread) {
    Running running = processes.get(id);
    return running == null
        ? 0
        : running
            .cpuMs
            .computeIfAbsent(
                thread, name -> Hosts.LOCAL.cpuMs(List.of(running.child), name, () -> {}))
            .getAsLong();
  }

  void follow(String events) {
    logs.put(events, new EventTail(own(events)));
  }

  void delete(String directory) {
    Path path = own(directory);
    logs.keySet().removeIf(events -> Path.of(events).startsWith(path));
    Hosts.LOCAL.delete(path);
  }

  /**
   * Reports new events, and then the processes that had exited before those were read. Throws if
   * the disk is nearly full.
   */
  void report() throws IOException {
    if (!logs.isEmpty() && RUNS.toFile().getUsableSpace() < MIN_FREE_BYTES && Files.exists(RUNS)) {
      throw new CommandException(
          "less than 1 GiB of disk space is left. Give a larger disk as --dir, or lower --seconds and --warm-up");
    }
    List<Long> exited =
        processes.keySet().stream().filter(id -> !processes.get(id).child.isAlive()).toList();
    for (Map.Entry<String, EventTail> log : logs.entrySet()) {
      log.getValue().poll(event -> out.accept(new Message.Logged(log.getKey(), event.fields())));
    }
    for (long id : exited) {
      Running running = processes.remove(id);
      out.accept(new Message.Exited(id, running.child.exitCode(), endOf(running.output)));
    }
  }

  private static String endOf(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(Math.max(0, Files.size(file) - MAX_OUTPUT_BYTES));
      return new String(in.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
    } catch (NoSuchFileException deletedWithItsRun) {
      return "";
    }
  }
}
