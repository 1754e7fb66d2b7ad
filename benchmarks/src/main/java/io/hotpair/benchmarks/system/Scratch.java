package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The temporary directories and the processes of one system instance. They are cleaned up on close,
 * or when this process exits. Not thread-safe.
 */
public final class Scratch implements AutoCloseable {
  private final Hosts hosts;

  private final Path directory;
  private final Path memory;
  private final List<ProcessFleet> fleets = new CopyOnWriteArrayList<>();
  private final Thread cleaner = new Thread(this::clean, "bench-cleaner");

  private Scratch(Hosts hosts, Path directory, Path memory) {
    this.hosts = hosts;
    this.directory = directory;
    this.memory = memory;
  }

  /** Creates the directories for a system. The data directory is created in {@code parent}. */
  public static Scratch create(Path parent, String systemName) {
    return create(Hosts.LOCAL, parent, systemName);
  }

  /** Creates the directories for a system that runs on the given hosts. */
  public static Scratch create(Hosts hosts, Path parent, String systemName) {
    // The system's name may include a setting whose value is a path.
    String name = systemName.replaceAll("[^A-Za-z0-9.=-]+", "-");
    try {
      Files.createDirectories(parent);
      Path directory = Files.createTempDirectory(parent.toAbsolutePath(), name + "-");
      Path base = Files.isWritable(hosts.sharedMemory()) ? hosts.sharedMemory() : directory;
      Scratch scratch =
          new Scratch(
              hosts, directory, Files.createTempDirectory(base, "hotpair-bench-" + name + "-"));
      scratch.cleanAtTheEnd();
      return scratch;
    } catch (IOException e) {
      throw new CommandException("cannot create a directory in " + parent + ": " + e.getMessage());
    }
  }

  private void cleanAtTheEnd() {
    try {
      Runtime.getRuntime().addShutdownHook(cleaner);
    } catch (IllegalStateException e) {
      clean();
      throw new CommandException("stopped before all runs were made", e);
    }
  }

  /** Creates a fleet whose processes log to the data directory and are killed on close. */
  public ProcessFleet newFleet(ProcessFleet.Commands commands) {
    ProcessFleet fleet = new ProcessFleet(directory, commands, hosts);
    fleets.add(fleet);
    return fleet;
  }

  public Hosts hosts() {
    return hosts;
  }

  /** Returns the data directory, which is on disk. */
  public Path directory() {
    return directory;
  }

  /** Returns the shared-memory directory for media drivers. */
  public Path memory() {
    return memory;
  }

  /** Kills the remaining processes and deletes the directories. */
  @Override
  public void close() {
    clean();
    try {
      Runtime.getRuntime().removeShutdownHook(cleaner);
    } catch (IllegalStateException e) {
      // The JVM is shutting down, and the hook is already running.
      return;
    }
  }

  private void clean() {
    for (ProcessFleet fleet : fleets) {
      fleet.destroyAll();
      fleet.all().forEach(ChildProcess::close); // Waits for each process to exit.
    }
    if (System.getenv("HOTPAIR_BENCH_KEEP") == null) {
      hosts.delete(directory);
    }
    hosts.delete(memory);
  }
}
