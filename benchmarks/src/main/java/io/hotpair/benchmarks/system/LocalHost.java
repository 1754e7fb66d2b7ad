package io.hotpair.benchmarks.system;

import io.hotpair.engine.internal.warmup.CompilerThreads;
import io.hotpair.engine.lab.harness.ChildProcess;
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
import org.jspecify.annotations.NullMarked;

/** Runs all processes as children of this process. */
@NullMarked
final class LocalHost implements Hosts {
  @Override
  public boolean isLocal() {
    return true;
  }

  @Override
  public String address(String process) {
    return "127.0.0.1";
  }

  @Override
  public Cores cores(String process) {
    return Cores.ANY;
  }

  @Override
  public int portBase() {
    return FreePorts.findBase();
  }

  @Override
  public Path sharedMemory() {
    return Path.of("/dev/shm");
  }

  @Override
  public Path pathOf(Path file) {
    return file;
  }

  @Override
  public ChildProcess start(String name, List<String> command, Path output) throws IOException {
    return ChildProcess.start(name, command, output);
  }

  @Override
  public void follow(String process, Path events) {
    // The process writes the file here.
  }

  @Override
  public Runnable prepareStop(ChildProcess process) {
    return Signals.prepareStop(process);
  }

  @Override
  public void resume(ChildProcess process) {
    Signals.resume(List.of(process));
  }

  @Override
  public LongSupplier cpuMs(List<ChildProcess> processes, String thread, Runnable poll) {
    return CompilerThreads.cpuMs(
        processes.stream().map(child -> Path.of("/proc/" + child.pid())).toList(), thread);
  }

  @Override
  public long countOperations(String process, Path directory) {
    long[] count = {0};
    Records.forEach(
        JournalReader.open(directory),
        record -> count[0] += record.kind() == RecordKind.OPERATION ? 1 : 0);
    return count[0];
  }

  @Override
  public void delete(Path directory) {
    IoUtil.delete(directory.toFile(), true);
  }
}
