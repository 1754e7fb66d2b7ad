package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.ProcessFleet;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The hosts on which a system's processes run. A process's name determines its host. The client is
 * always the current process, so that one clock times everything.
 */
@NullMarked
public interface Hosts extends ProcessFleet.Launcher {
  /** Runs all processes on this host's loopback interface. */
  Hosts LOCAL = new LocalHost();

  /** Returns whether the processes share this process's clock, file system and {@code /proc}. */
  boolean isLocal();

  /** Returns the IPv4 address of a process, or of {@link Testbed#CLIENT}. */
  String address(String process);

  Cores cores(String process);

  /** Returns the first of 100 ports that are free on all hosts. */
  int portBase();

  /** Returns the directory in which each run creates its directory for media drivers. */
  Path sharedMemory();

  /**
   * Returns the path by which the processes know a file of their {@link Scratch}. {@link #start}
   * converts the paths in a command by itself.
   */
  Path pathOf(Path file);

  /** Makes a process's event log readable here, with times from this host's clock. */
  void follow(String process, Path events);

  /** Returns an action that sends SIGSTOP, and may run once. */
  Runnable prepareStop(ChildProcess process);

  void resume(ChildProcess process);

  /**
   * Returns the CPU time of the threads whose names contain the given text.
   *
   * @param poll keeps the clients' sessions alive while a reading waits for another host
   */
  LongSupplier cpuMs(List<ChildProcess> processes, String thread, Runnable poll);

  /** Returns the number of operations in a Hotpair node's journal. */
  long countOperations(String process, Path directory);

  /** Deletes a directory of a {@link Scratch} on all hosts. */
  void delete(Path directory);
}
