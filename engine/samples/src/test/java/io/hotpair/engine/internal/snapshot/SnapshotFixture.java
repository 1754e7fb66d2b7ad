package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kv.KeyValueService;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.writer.ChronicleJournal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/** A node's directory with a journal of generated operations, and the means to snapshot it. */
final class SnapshotFixture implements AutoCloseable, JournalSource {
  static final int WINDOW = 64;
  private static final int SEGMENT_RECORDS = 1000;

  final Path directory;
  final FlowKind kind;
  final JournalMaker maker;
  SnapshotStore store;
  long wrongDigestAt;
  long liveDigest = 4711;
  LongUnaryOperator digestRequests = from -> from;
  private final OperationSource source;
  private long clientSequence;

  SnapshotFixture(Path directory, FlowKind kind) {
    this.directory = directory;
    this.kind = kind;
    source = FlowSources.open(kind, java.util.Optional.empty(), 11, Long.MAX_VALUE);
    maker = JournalMaker.open(directory, 0, 1 << 20, SEGMENT_RECORDS);
    store = new SnapshotStore(directory);
    store.prepare();
    if (journal().lastSequence() == 0) {
      maker.epoch().session(1).session(2);
    }
  }

  @Override
  public ChronicleJournal journal() {
    return maker.journal();
  }

  Supplier<ReplicatedService> services() {
    return kind == FlowKind.ORDERS ? OrderBookService::new : KeyValueService::new;
  }

  /** Appends operations of session 1. */
  void append(int count) {
    OperationSource next =
        new OperationSource() {
          private int left = count;

          @Override
          public int next(org.agrona.MutableDirectBuffer into, int offset) {
            return left-- > 0 ? source.next(into, offset) : END;
          }
        };
    clientSequence = maker.operations(1, clientSequence + 1, next::next);
  }

  /** Takes a snapshot at a committed record, in one step. */
  static Snapshotter.Taken take(Snapshotter snapshotter, long sequence) {
    List<Snapshotter.Taken> taken = new ArrayList<>();
    snapshotter.aimAt(sequence, snapshotter.source.digest(sequence));
    snapshotter.follow(snapshotter.guarded, taken::add);
    return taken.get(0);
  }

  Snapshotter snapshotter() {
    return snapshotter(services(), Pacer.none());
  }

  Snapshotter snapshotter(Supplier<ReplicatedService> services, Pacer pacer) {
    var subject = new Snapshotter.Subject(services, "test", WINDOW, true);
    return new Snapshotter(
        store,
        this,
        subject,
        pacer,
        new HeapGuard(JvmHeap.INSTANCE, 0),
        new SnapshotProof(store, SnapshotEvents.NONE, System::nanoTime));
  }

  /**
   * Returns the state at a sequence number, replayed from a snapshot or, if that is null, from the
   * start.
   */
  ShadowState replay(SnapshotFile base, long toSequence) {
    ShadowState state = new ShadowState(services().get(), WINDOW, Capacities.PRODUCTION);
    if (base != null) {
      state.restore(base, Pacer.none());
    }
    state.replay(journal(), toSequence);
    return state;
  }

  SnapshotFile newest() {
    return store.baseOf(
        firstSequence(), journal().epochs(), "test", services().get().name(), (path, why) -> {});
  }

  long firstSequence() {
    return journal().firstSequence();
  }

  @Override
  public long committed() {
    return journal().lastSequence();
  }

  @Override
  public long digest(long sequence) {
    return sequence == wrongDigestAt ? liveDigest : NO_DIGEST;
  }

  @Override
  public long requestDigest(long from) {
    return digestRequests.applyAsLong(from);
  }

  @Override
  public RuleVersions rules() {
    return RuleVersions.FIRST;
  }

  @Override
  public void forceUpTo(long sequence) {
    journal().forceUpTo(sequence);
  }

  @Override
  public void close() {
    maker.close();
  }
}
