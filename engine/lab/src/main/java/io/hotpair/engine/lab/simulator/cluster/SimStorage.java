package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.internal.snapshot.Heap;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotManager;
import io.hotpair.engine.internal.storage.StoragePort;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.lab.simulator.storage.SimFileAccess;
import io.hotpair.engine.lab.simulator.storage.SimFiles;
import io.hotpair.engine.lab.simulator.storage.SimJournal;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.writer.SegmentedJournal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/** The {@link StoragePort} of one launch of a simulated node. */
final class SimStorage implements StoragePort {
  /** Storage tasks have intervals of seconds, and a whole run lasts about one. */
  static final int CLOCK_RATE = 50;

  private final SimRun sim;
  private final SimNode node;
  private final SimDisk disk;
  private final SimPeerSearch search;
  private final Disk files;
  private final ProofChecks proofs;
  private boolean hasFailed;
  private boolean wasLow;

  // The last applied timestamp, and the monotonic time at which the output thread first saw it.
  private long timestampNs;
  private long timestampSeenNs;

  /** The log of the outputs that a catch-up has copied last, or null. */
  private SimDisk copies;

  /** The JVM's real heap would make a run depend on the garbage collector. */
  static final Heap HEAP = new FixedHeap(Integer.MAX_VALUE, 0, 0, 0);

  private static final Heap SMALL_HEAP = new FixedHeap(Integer.MAX_VALUE, 0, 0, 1);

  /** Enough for a snapshot and a join, but so little that a joining node makes room. */
  private static final long NEARLY_FULL_BYTES = 600 << 20;

  private record FixedHeap(long maxBytes, long usedBytes, long retainedBytes, double directShare)
      implements Heap {}

  SimStorage(SimRun sim, SimNode node, SimPeerSearch search, ProofChecks proofs) {
    this.proofs = proofs;
    this.sim = sim;
    this.node = node;
    this.search = search;
    disk = node.disk();
    files =
        new SimFileAccess(disk.files(), node.points(), this::fails, this::freeBytes, new OfFiles());
  }

  private void onRemoved(Path path) {
    if (!path.endsWith(SnapshotManager.REQUEST_NAME)) {
      RestartCheck.run(sim, node, "removing the name " + path.getFileName());
    }
  }

  private final class OfFiles implements SimFileAccess.Listener {
    @Override
    public void onOpened(Path file) {
      proofs.onOpened(file);
    }

    @Override
    public void onRenamed(Path from, Path to) {
      proofs.onRenamed(from, to);
      onRemoved(from);
    }

    @Override
    public void onDeleted(Path path) {
      proofs.onDeleted(path, freeBytes() < Long.MAX_VALUE);
      onRemoved(path);
    }
  }

  private boolean fails() {
    boolean fails = disk.fails();
    hasFailed |= fails;
    return fails;
  }

  private long freeBytes() {
    boolean isLow = node.isUp() && node.pipeline().host().isIntakeStopped();
    wasLow |= isLow;
    if (isLow) {
      return 1;
    }
    return disk.isNearlyFull() ? NEARLY_FULL_BYTES : Long.MAX_VALUE;
  }

  /** Returns whether the disk has failed or has been low on space since the launch. */
  boolean hasFailed() {
    return hasFailed || wasLow;
  }

  void beforeOutputTurn() {
    if (timestampNs != node.pipeline().appliedTimestampNs()) {
      timestampNs = node.pipeline().appliedTimestampNs();
      timestampSeenNs = node.monotonicNs();
    }
  }

  /** Returns the latest time that the node can derive from its records. */
  private long replicatedNs() {
    return timestampNs == 0 ? 0 : timestampNs + node.monotonicNs() - timestampSeenNs;
  }

  @Override
  public Disk disk() {
    return files;
  }

  @Override
  public String build() {
    return node.services().buildName();
  }

  @Override
  public Heap heap() {
    return proofs.isHeapSmall() ? SMALL_HEAP : HEAP;
  }

  @Override
  public NanoClock clock() {
    return () -> CLOCK_RATE * node.monotonicNs();
  }

  @Override
  public EpochClock wallClock() {
    return () -> TimeUnit.NANOSECONDS.toMillis(node.wallNs());
  }

  @Override
  public NanoClock ageClock() {
    return node::monotonicNs;
  }

  /** A pacer would sleep in real time. */
  @Override
  public Pacer pacer(int percent) {
    return Pacer.none();
  }

  @Override
  public SegmentedJournal openJournal() {
    return new SimJournal(
        disk, node.points(), sim.parameters().storage().segmentBytes(), new OfJournal());
  }

  @Override
  public SegmentedJournal openOutputLog(Path directory) {
    node.points().requireAlive();
    SimDisk log = disk.log(directory);
    if (log != disk.outputs()) {
      copies = log;
    }
    return new SimJournal(
        log, node.points(), sim.parameters().storage().outputs().segmentBytes(), new OfLog(log));
  }

  @Override
  public Path setAside(Path directory, List<String> besides) {
    node.points().pass();
    (directory.equals(SimFiles.ROOT) ? disk : disk.log(directory)).setAside(besides);
    return directory.resolve(SetAside.DIRECTORY_NAME);
  }

  /** No node reads the copy, so the simulator keeps none. */
  @Override
  public Path copyAside(List<String> besides) {
    node.points().pass();
    return SimFiles.ROOT.resolve(SetAside.DIRECTORY_NAME);
  }

  @Override
  public Optional<Path> setAsideIfPeerServes(List<String> besides) {
    if (!search.isPeerServing()
        && !sim.injector().injects(InjectedBug.REPAIR_WITHOUT_A_SERVING_PEER)) {
      return Optional.empty();
    }
    StorageChecks.beforeRepair(sim, node);
    return Optional.of(setAside(SimFiles.ROOT, besides));
  }

  private abstract class OfNode implements SimJournal.Hooks {
    @Override
    public boolean fails() {
      return SimStorage.this.fails();
    }

    @Override
    public void onAppendedDuringFsync() {
      sim.reach(Situation.APPEND_DURING_FSYNC);
    }
  }

  private final class OfJournal extends OfNode {
    @Override
    public RecordFlyweight stored(RecordFlyweight record) {
      return sim.checks().oldJournal().stored(node, record);
    }

    @Override
    public boolean isForcedAtOpening() {
      return !sim.injector().injects(InjectedBug.FORGET_TO_FORCE_WHAT_WAS_FOUND);
    }

    @Override
    public boolean isForcedInBackground() {
      return !sim.injector().injects(InjectedBug.FORGET_TO_FORCE_BEFORE_A_SNAPSHOT);
    }

    @Override
    public void force() {
      disk.force();
    }

    @Override
    public boolean defersFsync(long sequence) {
      return node.isUp() && node.fsyncThread().begins(sequence);
    }

    @Override
    public void onTruncated() {
      if (node.isUp()) {
        node.fsyncThread().onJournalTruncated();
      }
    }

    @Override
    public void onPruning(long upTo) {
      proofs.onPruning("prunes its journal");
      long heldFrom = node.pipeline().heldFrom();
      long holdRecords = sim.parameters().storage().snapshots().holdRecords();
      if (upTo >= heldFrom && disk.last() - heldFrom > holdRecords) {
        sim.recovery().onHoldExceeded();
      }
      sim.checks().afterStep(node); // the history must see each committed record
    }

    @Override
    public long pruningLimit(long requested) {
      return sim.injector().injects(InjectedBug.PRUNE_TO_THE_NEWEST_SNAPSHOT) && requested > 0
          ? disk.snapshots().get(0).sequence()
          : requested;
    }

    @Override
    public void onPruned() {
      RetentionChecks.afterPruningRecords(sim, node, wasLow || disk.isNearlyFull());
      RestartCheck.run(sim, node, "pruning the journal");
    }

    @Override
    public void onRestarted() {
      RestartCheck.run(sim, node, "installing a snapshot");
    }
  }

  private final class OfLog extends OfNode {
    private final SimDisk log;

    OfLog(SimDisk log) {
      this.log = log;
    }

    @Override
    public boolean isForcedInBackground() {
      return !sim.injector().injects(InjectedBug.FORGET_TO_FORCE_OUTPUTS_BEFORE_A_SNAPSHOT);
    }

    @Override
    public void force() {
      if (log == disk.outputs()
          || !sim.injector().injects(InjectedBug.FORGET_TO_FORCE_COPIED_OUTPUTS)) {
        log.force();
      }
    }

    @Override
    public long pruningLimit(long requested) {
      boolean isMakingRoom = node.isOnSnapshotThread() && log == disk.outputs();
      return isMakingRoom && sim.injector().injects(InjectedBug.PRUNE_UP_TO_THE_LAST_COPY)
          ? Math.max(requested, lastCopy())
          : requested;
    }

    private long lastCopy() {
      return copies == null ? 0 : copies.last();
    }

    @Override
    public void onPruned() {
      if (log != disk.outputs()) {
        RestartCheck.run(sim, node, "pruning copied outputs");
      }
    }

    @Override
    public void onRestarted() {
      RestartCheck.run(sim, node, "emptying a log of outputs");
    }

    @Override
    public void onPruning(long upTo) {
      if (log != disk.outputs()) {
        return; // these are copies, which the output log has taken over
      }
      StorageChecks.beforePruning(sim, node, upTo);
      if (node.isOnSnapshotThread()) {
        RetentionChecks.beforeMakingRoom(sim, node, upTo);
      }
      sim.history().onOutputsReleased(log, upTo);
      sim.event(node.name(), "prunes its outputs up to #", upTo);
      if (!wasLow && !disk.isNearlyFull()) { // a catch-up may delete further outputs to make room
        RetentionChecks.beforePruningOutputs(sim, node, upTo, replicatedNs());
      }
      sim.reach(Situation.OUTPUTS_PRUNED);
    }
  }
}
