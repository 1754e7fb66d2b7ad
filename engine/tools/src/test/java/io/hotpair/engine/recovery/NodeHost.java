package io.hotpair.engine.recovery;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.ThreadingMode;
import io.hotpair.engine.internal.storage.RepairNeededException;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.node.DivergentHistoryException;
import io.hotpair.engine.kernel.node.membership.ReplacedProcessException;
import io.hotpair.engine.recovery.Variant.Moment;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.replica.ReplicaStatus;
import io.hotpair.engine.replica.TestHosts;
import io.hotpair.engine.replica.TestReplica;
import io.hotpair.engine.service.Outputs;
import io.hotpair.journal.DiskDamage;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.NodeFiles;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.testing.Program;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/** The host of a node or an observer: its ids, its disk, and the process that may run on it. */
final class NodeHost {
  final int id;
  final Path root;
  final Path directory;
  final Path outputLog;
  private final Path snapshots;
  private final ClusterClock clock;
  private final ThreadingMode threads;
  private final Layout layout;
  private final HostLog log;
  private Settings settings;
  private ChainService service;
  private TestReplica process;
  private volatile boolean isRunning;
  private volatile Optional<Breakpoint> breakpoint = Optional.empty();
  private volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);
  private CompletableFuture<Throwable> failure = new CompletableFuture<>();

  NodeHost(int id, Path root, ClusterClock clock, ThreadingMode threads, Layout layout)
      throws IOException {
    this.layout = layout;
    this.threads = threads;
    this.clock = clock;
    this.id = id;
    this.root = root;
    directory = layout.nodeDirectory(root, id);
    outputLog = directory.resolve(NodeFiles.OUTPUTS);
    snapshots = directory.resolve("snapshots");
    log = new HostLog(root);
    moveVolumeToNewMachine();
  }

  void moveVolumeToNewMachine() throws IOException {
    drawId("etc/machine-id");
    reboot();
  }

  void copyVolumeOf(NodeHost other) throws IOException, InterruptedException {
    // Files.copy would fill the holes of the sparse segments.
    Files.createDirectories(directory.getParent());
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
    settings =
        cluster
            .with(Setting.NODE_ID, id)
            .with(Setting.DIR, directory)
            .with(Setting.THREADS, threads);
  }

  Settings settings() {
    return settings;
  }

  HostLog log() {
    return log;
  }

  void start(int build) throws IOException {
    ReplicaContext context = new ReplicaContext();
    service = new ChainService(build, servingHooks(context));
    failure = new CompletableFuture<>();
    context
        .settings(settings.with(Setting.OUTPUT_LOG_HOURS, clock.outputLogHours()))
        .service(service)
        .serviceFactory(() -> new ChainService(build, snapshotHooks()))
        .eventLog(log.open())
        .failureHandler(failure::complete);
    layout.addLinks(context);
    if (clock.lags()) {
      context.clock(clock);
    }
    if (threads == ThreadingMode.DEDICATED) {
      TestHosts.betweenSequencingCycles(context, this::onDutyCycle, failure::complete);
    }
    process = TestHosts.launch(context, root);
    isRunning = true;
  }

  /** Starts a process that is not supervised, and returns its failure. */
  CompletableFuture<Throwable> startAnotherService(int build, String name) throws IOException {
    ChainService.Hooks renamed =
        new ChainService.Hooks() {
          @Override
          public String name() {
            return name;
          }
        };
    CompletableFuture<Throwable> refusal = new CompletableFuture<>();
    ReplicaContext context =
        new ReplicaContext()
            .settings(settings)
            .serviceFactory(() -> new ChainService(build, renamed))
            .eventLog(log.open())
            .failureHandler(refusal::complete);
    if (clock.lags()) {
      context.clock(clock);
    }
    process = TestHosts.launch(context, root);
    return refusal;
  }

  private void onDutyCycle() {
    breakpoint.ifPresent(Breakpoint::onDutyCycle);
  }

  private ChainService.Hooks servingHooks(ReplicaContext context) {
    return new ChainService.Hooks() {
      @Override
      public void onStart() {
        if (threads == ThreadingMode.SHARED) {
          TestHosts.betweenDutyCycles(context, NodeHost.this::onDutyCycle, failure::complete);
        }
      }

      @Override
      public void onOperation() {
        resumed.join();
      }

      @Override
      public void onHalfRead() {
        breakpoint.ifPresent(armed -> armed.onCallback(Moment.RESTORE));
      }
    };
  }

  private ChainService.Hooks snapshotHooks() {
    return new ChainService.Hooks() {
      @Override
      public void onHalfWritten() {
        breakpoint.ifPresent(armed -> armed.onCallback(Moment.WRITE));
      }
    };
  }

  /** Sets a breakpoint, which also applies to later processes until one reaches it. */
  Breakpoint breakAt(Moment moment) {
    Breakpoint armed = new Breakpoint(this, moment);
    breakpoint = Optional.of(armed);
    return armed;
  }

  /** Makes the serving instance block in its next operation, until {@link #resume}. */
  void hang() {
    resumed = new CompletableFuture<>();
  }

  void resume() {
    resumed.complete(null);
  }

  /** Also puts back a half-written snapshot, which only a live process would delete. */
  void killAtBreakpoint() throws IOException {
    crash();
    Map<Path, byte[]> unfinished = new HashMap<>();
    for (Path file : snapshotFiles(".tmp-")) {
      unfinished.put(file, Files.readAllBytes(file));
    }
    stop();
    for (Map.Entry<Path, byte[]> file : unfinished.entrySet()) {
      Files.write(file.getKey(), file.getValue());
    }
  }

  /** Does what {@code hotpair snapshot} does, without waiting for the result. */
  void requestSnapshot() throws IOException {
    Files.writeString(snapshots.resolve("REQUEST"), "");
  }

  List<Path> snapshotFiles(String prefix) {
    String[] names = snapshots.toFile().list((parent, name) -> name.startsWith(prefix));
    return Stream.ofNullable(names).flatMap(Stream::of).map(snapshots::resolve).toList();
  }

  /** Returns the snapshots whose last record is not in the history of this node's journal. */
  List<Path> foreignSnapshots() {
    List<Path> files = snapshotFiles("s");
    EpochTable epochs = JournalReader.open(directory).epochs();
    return files.stream()
        .filter(file -> {
          long sequence = Long.parseLong(Operator.read("s(\\d+)", file.getFileName().toString()));
          return sequence > epochs.lastSequence()
              || !file.endsWith("s" + sequence + "-e" + epochs.epochOf(sequence));
        })
        .toList();
  }

  long outputLogBytes() {
    return bytesIn(outputLog.resolve("segments").toFile());
  }

  /** Unlike {@code Files.walk}, this tolerates files that the node deletes meanwhile. */
  private static long bytesIn(File file) {
    File[] files = file.listFiles((parent, name) -> !name.startsWith("."));
    return files == null ? file.length() : Stream.of(files).mapToLong(NodeHost::bytesIn).sum();
  }

  long lastOutput() {
    return JournalReader.open(outputLog).lastSequence();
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
    resume();
    breakpoint.filter(Breakpoint::isReached).ifPresent(Breakpoint::abort);
    CloseHelper.closeAll(process, log);
  }

  /** Stops the process for good, even if it is about to reach a breakpoint. */
  void close() {
    breakpoint.ifPresent(Breakpoint::abort);
    stop();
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
        .anyMatch(epochs ->
            epochs.lastSequence() >= record.sequence()
                && epochs.epochOf(record.sequence()) == record.epoch());
  }

  /** Reboots the host without its unsynced records and outputs. Returns the last record left. */
  long losePower() throws IOException {
    DiskDamage journal = new DiskDamage(directory);
    DiskDamage outputs = new DiskDamage(outputLog);
    // Read the positions first, because releasing the files fsyncs them.
    long lastRecord = journal.fsynced();
    long lastOutput = outputs.fsynced();
    stop();
    journal.loseAfter(lastRecord);
    outputs.loseAfter(lastOutput);
    reboot();
    return lastRecord;
  }

  /**
   * Reads the stream from the output log. A subscriber would not notice a loss that the other node
   * covers.
   */
  List<Long> storedOutputs() {
    JournalReader reader = JournalReader.open(outputLog);
    List<Long> outputs = new ArrayList<>();
    OutputRecord output = new OutputRecord();
    try (JournalCursor cursor = reader.cursor(reader.firstSequence())) {
      while (cursor.next()) {
        output.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        if (output.length() < Outputs.MAX_LENGTH) {
          outputs.add(output.buffer().getLong(output.offset()));
        }
      }
    } catch (JournalException e) {
      if (JournalReader.open(outputLog).firstSequence() == reader.firstSequence()) {
        throw e;
      }
      return storedOutputs(); // The log was pruned meanwhile.
    }
    return outputs;
  }

  @Override
  public String toString() {
    return root.getFileName() + ": " + (isRunning() ? status() : "stopped");
  }
}
