package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.journal.Journal;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A node that keeps one snapshot. No record follows a snapshot unless a test says so. */
abstract class ProofHarness implements SnapshotEvents, JournalSource {
  /** More than a journal segment. */
  static final int RECORDS = 1100;

  static final long MIB = 1 << 20;

  private record FixedHeap(
      long maxBytes, long usedBytes, LongSupplier retained, DoubleSupplier direct) implements Heap {
    @Override
    public long retainedBytes() {
      return retained.getAsLong();
    }

    @Override
    public double directShare() {
      return direct.getAsDouble();
    }
  }

  enum Mistake {
    NONE,
    EMPTY_SNAPSHOT,
    OMITS_FIELD_OF_DIGEST,
    OMITS_FIELD_OF_ANSWERS,
    READS_NOT_ALL,
    READ_THROWS,
    OPERATION_THROWS_AFTER_READ
  }

  @TempDir Path directory;
  final List<String> events = new ArrayList<>();
  final List<WeakReference<Counter>> instances = new ArrayList<>();
  final List<String> transitions = new ArrayList<>();
  SnapshotFixture node;
  SnapshotManager manager;
  Mistake mistake = Mistake.NONE;
  Runnable onRead = () -> {};
  int versionOfFix = Integer.MAX_VALUE;

  /** The number of operations from which answers show the field that a snapshot may omit. */
  long shownFrom;

  long shownUntil = Long.MAX_VALUE;
  long instanceBytes;
  long usedBytes;
  DoubleSupplier directShare = () -> 0;
  LongSupplier retainedBytes = () -> 0;
  Error logFailure;
  boolean leavesBytesUnwritten;
  ShadowState live;
  boolean hasLiveDigests = true;
  int discarded;
  RuntimeException discardFailure = new IllegalStateException("this must do no harm");
  long nowNs;
  long digestInterval = 1;
  long uncommitted;

  /** The budget of the history that the next launch keeps, or null. */
  HistoryBudget budget;

  @BeforeEach
  void open() {
    node = new SnapshotFixture(directory, FlowKind.KEY_VALUES);
  }

  @AfterEach
  void close() {
    node.close();
  }

  void launch(Mistake build) {
    launch(build, Counter::new);
  }

  void launch(Mistake build, Supplier<Counter> services) {
    mistake = build;
    live = new ShadowState(new Counter(), SnapshotFixture.WINDOW, Capacities.PRODUCTION);
    Supplier<ReplicatedService> tracked =
        () -> {
          Counter service = services.get();
          instances.add(new WeakReference<>(service));
          return service;
        };
    node.store.prepare();
    var subject = new Snapshotter.Subject(tracked, "test", SnapshotFixture.WINDOW, true);
    HeapGuard heap =
        new HeapGuard(
            new FixedHeap(
                100 * MIB,
                usedBytes,
                () -> retainedBytes.getAsLong(),
                () -> directShare.getAsDouble()),
            instanceBytes);
    Retention retention =
        new Retention(node.store, node.journal(), 1, () -> Long.MAX_VALUE, Pacer.none(), this);
    if (budget != null) {
      retention.keepWithin(budget);
    }
    manager =
        new SnapshotManager(
            new Snapshotter(
                node.store,
                this,
                subject,
                Pacer.none(),
                heap,
                new SnapshotProof(node.store, this, () -> nowNs)),
            retention,
            new SnapshotSchedule(RECORDS, 0, 0, 0, digestInterval),
            () -> 1,
            this,
            () -> nowNs);
  }

  void appendAndWork() {
    node.append(RECORDS);
    work();
  }

  void work() {
    live.replay(journal(), committed());
    nowNs += TimeUnit.MINUTES.toNanos(20);
    manager.work();
  }

  /** Stores a snapshot without a proof, as an earlier release did. */
  void storeUnproven(Mistake build) {
    mistake = build;
    node.append(RECORDS);
    ShadowState state =
        new ShadowState(new Counter(), SnapshotFixture.WINDOW, Capacities.PRODUCTION);
    state.replay(journal(), committed());
    node.store.write(state.header("test"), state.state(), Pacer.none());
  }

  List<String> files() {
    return Stream.of(node.store.directory().toFile().list()).sorted().toList();
  }

  void request() {
    try {
      Files.createFile(node.store.directory().resolve(SnapshotManager.REQUEST_NAME));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    work();
  }

  /** Launches with nothing but the files, as a new process does. */
  void restart(Mistake build, Supplier<Counter> services) {
    node.store = new SnapshotStore(directory);
    ShadowState recovered = live;
    launch(build, services);
    live = recovered; // the journal may have been pruned
  }

  /** Makes the heap too small for a third instance. */
  Supplier<Counter> inATightHeap(Supplier<Counter> services) {
    instanceBytes = 40 * MIB;
    usedBytes = 45 * MIB;
    return services;
  }

  @Override
  public void onTaken(Snapshotter.Taken taken) {
    events.add("taken");
  }

  @Override
  public void onNotTaken(long sequence, String why) {
    events.add("not taken");
  }

  @Override
  public void onProofTransition(
      SnapshotProof.State from, SnapshotProof.State to, boolean hasFailed, String reason) {
    if (logFailure != null) {
      throw logFailure;
    }
    transitions.add(to + (hasFailed ? " after a failure" : ""));
  }

  @Override
  public void onProven(long sequence) {
    events.add("proven");
  }

  @Override
  public void onProofWaived() {
    events.add("waived");
  }

  @Override
  public void onProofFailed(long sequence, ProofFailedException failure, boolean isPruned) {
    events.add(isPruned ? "proof failed after pruning" : "proof failed");
  }

  @Override
  public Journal journal() {
    return node.journal();
  }

  @Override
  public long committed() {
    return node.committed() - uncommitted;
  }

  @Override
  public long digest(long sequence) {
    return hasLiveDigests && sequence == live.sequence() ? live.state().digest() : NO_DIGEST;
  }

  @Override
  public RuleVersions rules() {
    return live.state().rules();
  }

  @Override
  public void forceUpTo(long sequence) {}

  /** Counts its operations in two fields. */
  class Counter implements ReplicatedService, AutoCloseable {
    private long first;
    private long second;
    private int version = 1;
    private boolean isRestored;

    private boolean has(Mistake kind) {
      return mistake == kind && version < versionOfFix;
    }

    @Override
    public int rulesVersion() {
      return 2;
    }

    @Override
    public void onRulesVersion(int active) {
      version = active;
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      if (isRestored && has(Mistake.OPERATION_THROWS_AFTER_READ)) {
        throw new NullPointerException("an index was not rebuilt");
      }
      first++;
      second++;
      answer.putLong(0, first >= shownFrom && first <= shownUntil ? second : 0);
      if (leavesBytesUnwritten && first == 1) {
        answer.putLong(Long.BYTES, 1);
      }
      return leavesBytesUnwritten ? 2 * Long.BYTES : Long.BYTES;
    }

    @Override
    public long digest() {
      return has(Mistake.OMITS_FIELD_OF_DIGEST) ? second : 0;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      boolean omits = has(Mistake.OMITS_FIELD_OF_DIGEST) || has(Mistake.OMITS_FIELD_OF_ANSWERS);
      UnsafeBuffer frame = new UnsafeBuffer(new byte[2 * Long.BYTES]);
      frame.putLong(0, first);
      frame.putLong(Long.BYTES, omits ? 0 : second);
      if (!has(Mistake.EMPTY_SNAPSHOT)) {
        output.frame(frame, 0, frame.capacity());
      }
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      onRead.run();
      if (has(Mistake.READ_THROWS)) {
        throw new UnsupportedOperationException("not implemented");
      }
      isRestored = true;
      input.poll((frame, offset, length) -> {
        first = frame.getLong(offset);
        second = has(Mistake.READS_NOT_ALL) ? 0 : frame.getLong(offset + Long.BYTES);
      });
    }

    @Override
    public void close() {
      events.add("closed");
    }
  }

  final class Freeing extends Counter {
    @Override
    public void onInstanceDiscarded() {
      discarded++;
      throw discardFailure;
    }
  }
}
