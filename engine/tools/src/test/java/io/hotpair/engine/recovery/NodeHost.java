package io.hotpair.engine.recovery;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.storage.RepairNeededException;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.node.DivergentHistoryException;
import io.hotpair.engine.kernel.node.membership.ReplacedProcessException;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.replica.ReplicaStatus;
import io.hotpair.engine.replica.TestHosts;
import io.hotpair.engine.replica.TestReplica;
import io.hotpair.journal.DiskDamage;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.NodeFiles;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** The host of a node or an observer: its ids, its disk, and the process that may run on it. */
final class NodeHost {
  final int id;
  final Path directory;
  private final Path root;
  private final HostLog log;
  private Settings settings;
  private ChainService service;
  private TestReplica process;
  private boolean isRunning;
  private CompletableFuture<Throwable> failure = new CompletableFuture<>();

  NodeHost(int id, Path root) throws IOException {
    this.id = id;
    this.root = root;
    directory = root.resolve("data");
    log = new HostLog(root);
    moveVolumeToNewMachine();
  }

  void moveVolumeToNewMachine() throws IOException {
    drawId("etc/machine-id");
    reboot();
  }

  void copyVolumeOf(NodeHost other) throws IOException, InterruptedException {
    // Files.copy would fill the holes of the sparse segments.
    Program.of("cp", "-a", other.directory, directory).expect(0);
  }

  private void reboot() throws IOException {
    drawId("proc/sys/kernel/random/boot_id");
  }

  private void drawId(String name) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), UUID.randomUUID().toString());
  }

  void configure(Settings cluster) {
    settings = cluster.with(Setting.NODE_ID, id).with(Setting.DIR, directory);
  }

  Settings settings() {
    return settings;
  }

  HostLog log() {
    return log;
  }

  void start(int build) throws IOException {
    service = new ChainService(build);
    failure = new CompletableFuture<>();
    ReplicaContext context =
        new ReplicaContext()
            .settings(settings)
            .service(service)
            .serviceFactory(() -> new ChainService(build))
            .eventLog(log.open())
            .failureHandler(failure::complete);
    process = TestHosts.launch(context, root);
    isRunning = true;
  }

  /** Restarts the replica after the failures after which {@code hotpair node} does so. */
  void supervise() throws IOException {
    Throwable cause = isRunning() ? failure.getNow(null) : null;
    if (cause instanceof DivergentHistoryException
        || cause instanceof RepairNeededException
        || cause instanceof ReplacedProcessException) {
      stop();
      start(service.rulesVersion());
    } else if (cause != null) {
      throw new AssertionError(root.getFileName() + " has stopped: " + cause, cause);
    }
  }

  void awaitFailure() {
    failure.orTimeout(Cluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  boolean isRunning() {
    return isRunning;
  }

  ReplicaStatus status() {
    return process.replica().status();
  }

  ChainService service() {
    return service;
  }

  /** Silences the process at once. {@link #stop} or {@link #losePower} must follow. */
  void crash() {
    process.kill();
  }

  void kill() {
    crash();
    stop();
  }

  void stop() {
    isRunning = false;
    CloseHelper.closeAll(process, log);
  }

  Position lastApplied() {
    long applied = status().applied();
    return new Position(JournalReader.open(directory).epochs().epochOf(applied), applied);
  }

  /** Returns whether a record is in this node's history, or in one that it has set aside (R3). */
  boolean keeps(Position record) throws IOException {
    List<Path> journals = new ArrayList<>(List.of(directory));
    Path givenUp = directory.resolve(SetAside.DIRECTORY_NAME);
    if (Files.exists(givenUp)) {
      journals.addAll(DurableFiles.list(givenUp));
    }
    return journals.stream()
        .map(journal -> JournalReader.open(journal).epochs())
        .anyMatch(
            epochs ->
                epochs.lastSequence() >= record.sequence()
                    && epochs.epochOf(record.sequence()) == record.epoch());
  }

  /** Reboots the host without its unsynced records and outputs. Returns the last record left. */
  long losePower() throws IOException {
    DiskDamage journal = new DiskDamage(directory);
    DiskDamage outputs = new DiskDamage(directory.resolve(NodeFiles.OUTPUTS));
    // Read the positions first, because releasing the files fsyncs them.
    long lastRecord = journal.fsynced();
    long lastOutput = outputs.fsynced();
    stop();
    journal.loseAfter(lastRecord);
    outputs.loseAfter(lastOutput);
    reboot();
    return lastRecord;
  }

  /** Reads the output log. A subscriber would not notice a loss that the other node covers. */
  List<Long> storedOutputs() {
    JournalReader reader = JournalReader.open(directory.resolve(NodeFiles.OUTPUTS));
    List<Long> outputs = new ArrayList<>();
    OutputRecord output = new OutputRecord();
    try (JournalCursor cursor = reader.cursor(reader.firstSequence())) {
      while (cursor.next()) {
        output.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        outputs.add(output.buffer().getLong(output.offset()));
      }
    }
    return outputs;
  }

  @Override
  public String toString() {
    return root.getFileName() + ": " + (isRunning() ? status() : "stopped");
  }
}
