package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.lab.harness.NodeProgress;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A running cluster, and the backup and restore commands beside it. */
public final class BackupProcesses extends HotpairProcesses {
  /** The heap that the {@code hotpair} script gives these commands. */
  private static final List<String> TOOL_HEAP = List.of("-Xms16m", "-Xmx256m");

  private final Path directory;
  private final List<ChildProcess> tools = new ArrayList<>();

  BackupProcesses(Scratch scratch, Site site, long heapMib) {
    super(scratch, site, (name, isFirst) -> command(site, name, isFirst, heapMib));
    directory = scratch.directory();
  }

  /**
   * Returns a process's command line. A fixed heap size avoids the full GCs that heap growth
   * causes.
   */
  private static List<String> command(Site site, String name, boolean isFirst, long heapMib) {
    List<String> command = site.command(name, isFirst);
    return heapMib == 0 || name.equals(Site.WATCHDOG)
        ? command
        : ChildJava.withOptions(command, List.of("-Xms" + heapMib + "m", "-Xmx" + heapMib + "m"));
  }

  /** Returns a node's {@code hotpair.dir}. */
  public Path directoryOf(int nodeId) {
    return site.pair().directoryOf(nodeId);
  }

  /** Kills a node and deletes its files, except for the event log that this process is reading. */
  public void killAndEmpty(int nodeId) {
    node(nodeId).kill();
    node(nodeId).close();
    Path events = site.pair().eventsOf(Site.nameOf(nodeId));
    try {
      for (Path entry : DurableFiles.list(directoryOf(nodeId))) {
        if (!entry.equals(events)) {
          DurableFiles.deleteTree(entry);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the target of {@link #startBackup}. */
  public Path backupDirectory() {
    return directory.resolve("backup");
  }

  /** Returns the directory that {@link #startRestore} fills. */
  public Path restoredDirectory() {
    return directory.resolve("restored");
  }

  /** Returns the last record that any node has appended. */
  public long lastSequence() {
    return new NodeProgress(site.pair()).held();
  }

  /** Starts {@code hotpair backup} with the low priority that the script gives it. */
  public ChildProcess startBackup(int nodeId, String... options) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "backup",
                "--config=" + site.configOf(Site.nameOf(nodeId)),
                "--to=" + backupDirectory(),
                "--end-with-stdin"));
    arguments.addAll(List.of(options));
    return startTool(List.of("nice", "-n", "10"), arguments);
  }

  /** Starts {@code hotpair restore} for one node. */
  public ChildProcess startRestore() {
    return startTool(
        List.of(),
        List.of(
            "restore",
            "--config=" + site.configOf(Site.nameOf(0)),
            "--from=" + backupDirectory(),
            "--node=0=" + restoredDirectory()));
  }

  private ChildProcess startTool(List<String> prefix, List<String> arguments) {
    List<String> command = ChildJava.command(prefix, JavaCommand.MAIN_CLASS, arguments);
    ChildProcess tool =
        fleet.startClient(arguments.get(0), ChildJava.withOptions(command, TOOL_HEAP));
    tools.add(tool);
    return tool;
  }

  @Override
  public void close() {
    tools.forEach(ChildProcess::close);
    super.close();
  }
}
