package io.hotpair.benchmarks.system;

import io.hotpair.engine.internal.warmup.CompilerThreads;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.lab.harness.Signals;
import io.hotpair.engine.operator.inspect.Records;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.sbe.RecordKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.agrona.IoUtil;

/**
 * The hosts on which a system's processes run. A process's name determines its host. The client is
 * always the current process, so that one clock times everything. By default, all processes are its
 * children.
 */
public interface Hosts extends ProcessFleet.Launcher {
  /** Runs all processes on this host's loopback interface. */
  Hosts LOCAL = new Hosts() {};

  /** Returns whether the processes share this process's clock, file system and {@code /proc}. */
  default boolean isLocal() {
    return true;
  }

  /** Returns the IPv4 address of a process, or of {@link Testbed#CLIENT}. */
  default String address(String process) {
    return "127.0.0.1";
  }

  default Cores cores(String process) {
    return Cores.ANY;
  }

  /** Returns the first of 100 ports that are free on all hosts. */
  default int portBase() {
    return FreePorts.findBase();
  }

  /** Returns the directory in which each run creates its directory for media drivers. */
  default Path sharedMemory() {
    return Path.of("/dev/shm");
  }

  /**
   * Returns the path by which the processes know a file of their {@link Scratch}. {@link #start}
   * converts the paths in a command by itself.
   */
  default Path pathOf(Path file) {
    return file;
  }

  /** Makes a process's event log readable here, with times from this host's clock. */
  default void follow(String process, Path events) {
    // The process writes the file here.
  }

  /** Returns an action that sends SIGSTOP, and may run once. */
  default Runnable prepareStop(ChildProcess process) {
    return Signals.prepareStop(process);
  }

  default void resume(ChildProcess process) {
    Signals.resume(List.of(process));
  }

  /**
   * Returns the CPU time of the threads whose names contain the given text.
   *
   * @param poll keeps the clients' sessions alive while a reading waits for another host
   */
  default LongSupplier cpuMs(List<ChildProcess> processes, String thread, Runnable poll) {
    return CompilerThreads.cpuMs(
        processes.stream().map(child -> Path.of("/proc/" + child.pid())).toList(), thread);
  }

  /** Returns the number of operations in a Hotpair node's journal. */
  default long countOperations(String process, Path directory) {
    long[] count = {0};
    Records.forEach(
        JournalReader.open(directory),
        record -> count[0] += record.kind() == RecordKind.OPERATION ? 1 : 0);
    return count[0];
  }

  /** Deletes a directory of a {@link Scratch} on all hosts. */
  default void delete(Path directory) {
    IoUtil.delete(directory.toFile(), true);
  }

  @Override
  default ChildProcess start(String name, List<String> command, Path output) throws IOException {
    return ChildProcess.start(name, command, output);
  }
}
