package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.system.Cores;
import io.hotpair.benchmarks.system.Hosts;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.JavaCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The hosts as the rigs on the client's host see them. The rigs work in {@link #MIRROR}, which gets
 * the events and the output of the processes that work in {@link Workplace#RUNS} on the hosts.
 *
 * @param addresses one for each {@link Role}
 */
record RemoteHosts(
    Job job, List<String> addresses, int portBase, Calls calls, RemoteProcesses processes)
    implements Hosts {
  static final Path MIRROR = Path.of("mirror").toAbsolutePath();

  private static final Path MEMORY = Workplace.MEMORY.toAbsolutePath();
  private static final String JAVA = JavaCommand.JAVA_HOME.resolve("bin/java").toString();

  @Override
  public boolean isLocal() {
    return false;
  }

  @Override
  public String address(String process) {
    return addresses.get(Role.of(process).ordinal());
  }

  @Override
  public Cores cores(String process) {
    return job.host(Role.of(process)).cores();
  }

  @Override
  public Path sharedMemory() {
    return MEMORY;
  }

  @Override
  public Path pathOf(Path file) {
    return there(file);
  }

  /** Returns a relative path, because each session has a directory of its own. */
  static Path there(Path file) {
    return file.startsWith(MEMORY)
        ? Workplace.MEMORY.resolve(MEMORY.relativize(file))
        : Workplace.RUNS.resolve(MIRROR.relativize(file));
  }

  /** Also copies the settings files that the command names. */
  @Override
  public ChildProcess start(String name, List<String> command, Path output) throws IOException {
    List<String> words = new ArrayList<>();
    Map<String, String> files = new HashMap<>();
    for (String word : command) {
      if (word.startsWith(MIRROR + "/") || word.startsWith(MEMORY + "/")) {
        Path path = Path.of(word);
        words.add(there(path).toString());
        if (Files.isRegularFile(path)) {
          files.put(there(path).toString(), Files.readString(path));
        }
      } else {
        words.add(word.equals(JAVA) ? "java" : word);
      }
    }
    return processes.start(name, words, files, output);
  }

  @Override
  public void follow(String process, Path events) {
    try {
      Files.createDirectories(events.getParent());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    calls.call(Role.of(process), new Request.Follow(there(events).toString()));
  }

  /** Appends an event to its log's mirror, with the time of its arrival on this host's clock. */
  static void onLogged(Message.Logged logged) {
    Map<String, Object> fields = new LinkedHashMap<>(logged.fields());
    fields.put("atNs", System.nanoTime());
    Path file = MIRROR.resolve(Workplace.RUNS.relativize(Path.of(logged.file())));
    append(file, MessageLines.toJson(fields) + "\n");
  }

  static void append(Path file, String text) {
    try {
      Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (NoSuchFileException e) {
      // The run is over, and its directory has been deleted.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Runnable prepareStop(ChildProcess process) {
    return () -> processes.signal(process, Request.Signal.STOP);
  }

  @Override
  public void resume(ChildProcess process) {
    processes.signal(process, Request.Signal.CONT);
  }

  @Override
  public LongSupplier cpuMs(List<ChildProcess> children, String thread, Runnable poll) {
    return () -> children.stream().mapToLong(child -> processes.cpuMs(child, thread, poll)).sum();
  }

  @Override
  public long countOperations(String process, Path directory) {
    Request count = new Request.CountOperations(process, there(directory).toString());
    return calls.call(Role.of(process), count, Long.class);
  }

  @Override
  public void delete(Path directory) {
    for (Role role : Role.values()) {
      calls.call(role, new Request.Delete(there(directory).toString()));
    }
    LOCAL.delete(directory);
  }
}
