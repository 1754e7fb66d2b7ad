package io.hotpair.benchmarks.system;

import io.hotpair.engine.harness.ChildProcess;
import io.hotpair.engine.harness.ProcessFleet;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.IoUtil;

/**
 * The directories of one start of one system, and its processes: all gone once it is closed, or
 * this process ends. One thread.
 */
public final class Scratch implements AutoCloseable {
  private static final Path SHARED_MEMORY = Path.of("/dev/shm");

  private final Path directory;
  private final Path memory;
  private final List<ProcessFleet> fleets = new CopyOnWriteArrayList<>();
  private final Thread cleaner = new Thread(this::clean, "bench-cleaner");

  private Scratch(Path directory, Path memory) {
    this.directory = directory;
    this.memory = memory;
  }

  /** Makes new directories for a system, on disk in the parent. */
  public static Scratch create(Path parent, String systemName) {
    String name = systemName.replaceAll("[^A-Za-z0-9.=-]+", "-"); // a setting may be a path
    try {
      Files.createDirectories(parent);
      Path directory = Files.createTempDirectory(parent.toAbsolutePath(), name + "-");
      Path base = Files.isWritable(SHARED_MEMORY) ? SHARED_MEMORY : directory;
      Scratch scratch =
          new Scratch(directory, Files.createTempDirectory(base, "hotpair-bench-" + name + "-"));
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

  /** Processes that end with this, and print into its directory. */
  ProcessFleet newFleet(ProcessFleet.Commands commands) {
    ProcessFleet fleet = new ProcessFleet(directory, commands);
    fleets.add(fleet);
    return fleet;
  }

  /** On disk. */
  public Path directory() {
    return directory;
  }

  /** In memory, for media drivers. */
  public Path memory() {
    return memory;
  }

  /** Kills what still runs and deletes everything. */
  @Override
  public void close() {
    clean();
    try {
      Runtime.getRuntime().removeShutdownHook(cleaner);
    } catch (IllegalStateException e) {
      // The process is ending: the hook itself runs.
      return;
    }
  }

  private void clean() {
    for (ProcessFleet fleet : fleets) {
      fleet.destroyAll();
      fleet.all().forEach(ChildProcess::close); // waits for its end
    }
    if (System.getenv("HOTPAIR_BENCH_KEEP") == null) {
      IoUtil.delete(directory.toFile(), true);
    }
    IoUtil.delete(memory.toFile(), true);
  }
}
