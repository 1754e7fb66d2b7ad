package io.hotpair.engine.internal.storage;

import io.hotpair.engine.config.RetentionPolicy;
import io.hotpair.engine.internal.launch.SnapshotSettings;
import io.hotpair.engine.internal.snapshot.CatchUpFiles;
import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.internal.snapshot.FileSnapshotTransfers;
import io.hotpair.engine.internal.snapshot.HeapGuard;
import io.hotpair.engine.internal.snapshot.HistoryBudget;
import io.hotpair.engine.internal.snapshot.JournalSource;
import io.hotpair.engine.internal.snapshot.OutputRebuilder;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.Retention;
import io.hotpair.engine.internal.snapshot.SnapshotEvents;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotManager;
import io.hotpair.engine.internal.snapshot.SnapshotProof;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.snapshot.Snapshotter;
import io.hotpair.engine.internal.threads.Pulse;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.kernel.state.StateRestorer;
import io.hotpair.journal.Journal;
import io.hotpair.journal.directory.DiskLayout;
import io.hotpair.journal.writer.SegmentedJournal;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Combines everything that a replica needs to take, store and transfer snapshots. One step on the
 * snapshot thread can take minutes if the state is large.
 */
public final class NodeSnapshots implements AutoCloseable {
  private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private final StoragePlan plan;
  private final NanoClock clock;
  private final Disk disk;
  private final SegmentedJournal journal;
  private final SnapshotSettings settings;
  private final String cluster;
  private final CheckedServiceFactory factory;
  final SnapshotStore store;
  private final SnapshotEvents events;
  private final Pacer pacer;
  private final FileSnapshotTransfers transfers;
  private final CatchUpFiles catchUpFiles;
  private final HeapGuard heap;
  final HistoryBudget budget;
  private final List<Path> logDirectories;
  private final Pulse pulse = new Pulse();

  /** Null if the node takes no snapshots. */
  private SnapshotManager keeper;

  /** The earlier build could not start from a snapshot of a replay that then differs (S9). */
  private BooleanSupplier isReplayUnconfirmed = () -> false;

  private volatile Snapshotter snapshotter;
  private volatile boolean isOverdue = true;
  private final AtomicLong installed = new AtomicLong();
  private long nextNs;

  NodeSnapshots(
      StoragePlan plan,
      StoragePort port,
      SegmentedJournal journal,
      CatchUpFiles.Logs logs,
      StorageHealth health) {
    this.plan = plan;
    this.journal = journal;
    settings = plan.snapshots();
    clock = port.clock();
    disk = port.disk();
    nextNs = clock.nanoTime();
    cluster = plan.cluster();
    store = new SnapshotStore(port.disk(), plan.directory(), plan.capacities());
    store.prepare();
    events = new LoggedSnapshotEvents(plan.log(), health);
    pacer = port.pacer(settings.cpuPercent()).checking(pulse::beat);
    catchUpFiles = new CatchUpFiles(store, logs, events);
    transfers =
        new FileSnapshotTransfers(
            store,
            catchUpFiles,
            cluster,
            plan.service().get(),
            settings::shortcutRecords,
            pacer,
            events);
    logDirectories = DiskLayout.ofLogs(plan.directory());
    budget =
        new HistoryBudget(
            this::spareBytes,
            settings.historyBytes(),
            plan.capacities().get(Capacity.LEAST_HISTORY_BYTES),
            clock);
    factory = plan.factory();
    heap = new HeapGuard(port.heap(), factory == null ? 0 : factory.initialBytes());
    if (factory != null && factory.probeFailure() != null) {
      events.onNotTaken(
          0, "the service factory threw " + SnapshotException.describe(factory.probeFailure()));
    }
  }

  /** The parts of the history may be on several disks, of which the fullest counts. */
  private long spareBytes() {
    long freeBytes = disk.freeBytes(store.directory());
    for (Path directory : logDirectories) {
      freeBytes = Math.min(freeBytes, disk.freeBytes(directory));
    }
    return freeBytes - settings.diskLowBytes();
  }

  public FileSnapshotTransfers transfers() {
    return transfers;
  }

  /**
   * Returns the snapshot to start from, or null. Also settles a catch-up that was interrupted. The
   * journal shows whether its snapshot was installed (J1).
   */
  SnapshotFile base() {
    List<SnapshotStore.Entry> foreign =
        store.list().stream().filter(entry -> !entry.isIn(journal.epochs())).toList();
    SnapshotFile base =
        store.baseOf(
            journal.firstSequence(),
            journal.epochs(),
            cluster,
            plan.service().get(),
            (path, why) -> {
              if (foreign.stream().noneMatch(entry -> entry.path().equals(path))) {
                events.onSkipped(path, why);
              }
            });
    // Oldest first, because only the last few are kept.
    for (int i = foreign.size() - 1; i >= 0; i--) {
      catchUpFiles.setAside(foreign.get(i));
    }
    if (base != null) {
      catchUpFiles.finishInstall(base);
    }
    store.onStart(base);
    return base;
  }

  /**
   * Recreates the outputs between the end of the log and a snapshot.
   *
   * @throws SnapshotException if that is impossible. The log is then unchanged.
   */
  void rebuildOutputs(Journal log, SnapshotFile base) {
    if (factory == null) {
      throw new SnapshotException("the replica has no service factory");
    }
    long last = log.lastSequence();

    new OutputRebuilder(journal, store, log).rebuild(base, factory, plan.sessionWindow());
    plan.log().event("outputsRebuilt", "from", last + 1, "to", log.lastSequence());
  }

  /** Returns why the node could not restart from its snapshots, or null. Thread-safe. */
  RuntimeException corruption() {
    return snapshotter == null ? null : snapshotter.corruption();
  }

  /** Returns the sequence number of the newest snapshot, or 0 if there is none. Thread-safe. */
  long newest() {
    return store.newest().sequence();
  }

  /** Returns the newest snapshot's length, or 0 if the state may have outgrown it. Thread-safe. */
  public long currentLength() {
    return isOverdue ? 0 : store.newest().length();
  }

  /**
   * Enables snapshots, if the service has a factory. Call this before the snapshot thread starts.
   */
  public void enableFor(Node node) {
    assert keeper == null : "a launch has one snapshot proof (S6)";
    if (factory == null) {
      return;
    }

    isReplayUnconfirmed = node::isReplayUnconfirmed;
    var subject =
        new Snapshotter.Subject(factory, cluster, plan.sessionWindow(), settings.comparesBytes());
    SnapshotProof proof = new SnapshotProof(store, events, clock);
    snapshotter =
        new Snapshotter(store, new LiveJournal(journal, node), subject, pacer, heap, proof);
    Retention retention =
        new Retention(store, journal, settings.keep(), () -> heldFrom(node, proof), pacer, events);
    if (settings.policy() == RetentionPolicy.SPACE) {
      retention.keepWithin(budget);
    }
    keeper =
        new SnapshotManager(
            snapshotter,
            retention,
            settings.schedule(),
            () -> factor(node.sharedRole()),
            events,
            clock);
  }

  /**
   * Returns a restorer that keeps the instance, and stops the node unless it then equals a new one
   * (S12).
   */
  public StateRestorer checkedInPlace() {
    return (snapshot, state) -> {
      boolean wasUsed = state.isUsed();
      snapshot.restore(state);
      if (!wasUsed || !settings.comparesBytes() || !state.lacksDigest()) {
        return;
      }
      try {
        if (snapshotter == null) {
          throw new SnapshotException("the replica has no service factory");
        }
        snapshotter.requireSameAsNew(state, snapshot);
      } catch (SnapshotException | OutOfMemoryError e) {
        throw new SnapshotException(
            "This node has stopped, and nothing is lost. It has read the primary's snapshot into a used instance without digest(), and cannot confirm the result. Launch it again with a new instance. Cause: "
                + SnapshotException.describe(e),
            e);
      }
    };
  }

  /** Only an explicit policy gives up records for a snapshot that no proof has tested. */
  private long heldFrom(Node node, SnapshotProof proof) {
    if (settings.policy() == RetentionPolicy.KEEP
        || (settings.policy() == RetentionPolicy.SPACE && proof.isWaived())) {
      return Retention.KEEP_ALL;
    }
    long bounded = Math.max(node.heldFrom(), journal.lastSequence() - settings.holdRecords());
    long advancing = node.advancingFrom();
    return advancing < bounded && hasRoomToHold() ? advancing : bounded;
  }

  /** A join must never pause the intake, or prevent the snapshot that its successor needs. */
  private boolean hasRoomToHold() {
    return spareBytes() > settings.diskLowBytes() + 2 * store.newest().length();
  }

  private int factor(SharedRole shared) {
    return switch (shared.role()) {
      case HOT, OBSERVER, INACTIVE -> 1;
      case PRIMARY -> settings.primaryFactor();
      // A joining replica puts its catch-up first, but may never be admitted (L3).
      case CATCHING_UP -> keeper.isOverdue() ? 1 : 0;
      case RECOVERING -> 0;
    };
  }

  /** Records that a snapshot from the primary has been installed. Thread-safe. */
  public void onInstalled(long sequence) {
    installed.set(sequence);
  }

  /** Returns the snapshot thread's pulse, which beats in each cycle and in each paced step. */
  public Pulse pulse() {
    return pulse;
  }

  /** Returns a number that changes while a received snapshot is installed, unpaced. Thread-safe. */
  public long position(Node node) {
    return node.replicated().restoredFrames() + transfers.installedOutputs();
  }

  /** Runs one duty cycle of the snapshot thread. */
  public int doWork() {
    pulse.beat();
    int work = transfers.work();
    onInstallation();
    if (keeper == null) {
      return work;
    }
    // A copy of outputs relies on this thread to watch the free space, so no long step may begin.
    if (isReplayUnconfirmed.getAsBoolean()
        || transfers.isCopyingOutputs()
        || clock.nanoTime() - nextNs < 0) {
      return work;
    }
    if (settings.policy() == RetentionPolicy.SPACE && budget.isDue(HistoryBudget.Part.JOURNAL)) {
      keeper.requestCleanup();
    }
    work += keeper.work();
    isOverdue = keeper.isOverdue() || keeper.isFailing();
    nextNs = clock.nanoTime() + (work > 0 || keeper.isAwaitingDigest() ? 0 : INTERVAL_NS);
    return work;
  }

  /** See {@link FileSnapshotTransfers#isRestoreUnfinished}. */
  public boolean isRestoreUnfinished() {
    return transfers.isRestoreUnfinished();
  }

  /**
   * Bounds the snapshots of a node that installs one after another. That needs no proof, because
   * the journal no longer continues any but the last one installed.
   */
  private void onInstallation() {
    long sequence = installed.get();
    if (sequence == 0) {
      return;
    }
    if (keeper != null) {
      keeper.onInstalled(sequence);
    }
    installed.compareAndSet(sequence, 0); // only now, because the call may run out of memory
    try {
      store.list().stream()
          .filter(entry -> entry.sequence() < sequence)
          .skip(settings.keep() - 1L)
          .forEach(store::delete);
      events.onRetentionRecovered();
    } catch (SnapshotException e) {
      events.onRetentionFailed(e.getMessage()); // the next installation tries again
    }
  }

  /**
   * Takes a snapshot of the live state, if the next start would otherwise need a long replay. Call
   * this only in a clean shutdown, when the state is consistent and no other thread uses it.
   */
  public void takeLast(Node node) {
    long sequence = node.applied();
    boolean isDue =
        keeper != null
            && !node.isReplayUnconfirmed()
            && keeper.allowsLastSnapshot()
            && settings.schedule().isReplayLong(sequence - newest(), store.newest());
    if (!isDue) {
      return;
    }
    // A thread that shuts things down is often interrupted, and Java closes a file channel that an
    // interrupted thread uses.
    boolean isInterrupted = Thread.interrupted();
    try {
      long startNs = clock.nanoTime();
      journal.forceUpTo(sequence);
      node.outputs().force();
      SnapshotHeader header = node.snapshotHeader(cluster);
      long bytes = store.write(header, node.replicated(), Pacer.none());
      long writeNs = clock.nanoTime() - startNs;
      events.onTaken(new Snapshotter.Taken(sequence, header.epoch(), bytes, 0, 0, writeNs));
    } catch (Throwable e) { // whatever the service throws, the shutdown must continue
      events.onThrown(e);
      events.onNotTaken(sequence, SnapshotException.describe(e));
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void close() {
    if (snapshotter != null) {
      snapshotter.forget();
    }
    transfers.close();
  }

  private record LiveJournal(Journal journal, Node node) implements JournalSource {
    @Override
    public long committed() {
      return node.applied();
    }

    @Override
    public long digest(long sequence) {
      return node.digest(sequence);
    }

    @Override
    public long requestDigest(long from) {
      return node.requestDigest(from);
    }

    @Override
    public RuleVersions rules() {
      return node.replicated().rules();
    }

    @Override
    public void forceUpTo(long sequence) {
      journal.forceUpTo(sequence);
      node.outputs().force();
    }
  }
}
