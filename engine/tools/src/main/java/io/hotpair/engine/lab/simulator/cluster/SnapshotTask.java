package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.pipeline.DigestLog;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.node.ports.SnapshotRules;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.storage.SimSnapshot;
import io.hotpair.engine.lab.simulator.storage.SimSnapshots;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.RecordFlyweight;
import java.util.List;

/**
 * Simulates the snapshot thread of one process. It takes snapshots by replaying the journal into a
 * second instance of the state, prunes the journal, and acts as the pipeline's {@link
 * SnapshotTransfers}. Work that is slow in production completes a few steps after it is requested.
 */
final class SnapshotTask implements SnapshotTransfers {
  /**
   * The transfers of a run in which no node takes a snapshot. As in production, a replica that
   * needs a snapshot still asks for one.
   */
  static final SnapshotTransfers NO_SNAPSHOTS =
      new SnapshotTransfers() {
        @Override
        public boolean isAcceptingChunks() {
          return true;
        }
      };

  private static final long NO_GOAL = 0;
  private static final long NOT_WANTED = -1;

  private final SimRun sim;
  private final SimNode node;
  private final SimRandom random;
  private final SimSnapshots snapshots;
  private long goal;
  private long wanted = NOT_WANTED;
  private SimSnapshot served;
  private SimSnapshot received;

  SnapshotTask(SimRun sim, SimNode node, SimRandom random) {
    this.sim = sim;
    this.node = node;
    this.random = random;
    snapshots = node.disk().snapshots();
  }

  /**
   * Returns the newest snapshot from which the journal can be replayed. Returns null if there is no
   * such snapshot and the journal starts at sequence 1.
   */
  SimSnapshot found(Journal journal) {
    for (SimSnapshot snapshot : snapshots.newestFirst()) {
      long sequence = snapshot.sequence();
      if (sequence <= journal.lastSequence() && sequence + 1 >= journal.firstSequence()) {
        if (!snapshot.header().epochs().isSameAs(journal.epochs().upTo(sequence))) {
          throw new Violation(
              "snapshots-are-history", node.name() + " has a snapshot of another history");
        }
        return snapshot;
      }
    }
    if (journal.firstSequence() > 1) {
      throw new Violation(
          "snapshots-are-history",
          node.name() + " has no snapshot for a journal from " + journal.firstSequence());
    }
    return null;
  }

  /** Requests a snapshot of the currently applied state. */
  void begin() {
    long interval = sim.parameters().pipelineSettings().configuration().digestInterval();
    goal = node.pipeline().applied() / interval * interval;
  }

  /** Cancels the requested snapshot, because a snapshot from the primary was installed. */
  void onInstalled() {
    goal = NO_GOAL;
  }

  void onDuty() {
    if (!random.happens(0.2)) {
      return;
    }
    if (isComplete()) {
      received = SimSnapshot.read(snapshots.partial().bytes());
      if (received != null) {
        snapshots.add(received);
      }
      snapshots.partial(null);
    }
    if (wanted != NOT_WANTED) {
      serve(wanted);
      wanted = NOT_WANTED;
    }
    if (goal != NO_GOAL) {
      long sequence = goal;
      goal = NO_GOAL;
      try {
        take(sequence);
      } catch (JournalException e) {
        if (!e.isCorruption()) {
          throw e;
        }
        return; // as in production, a failed snapshot does not stop the node
      }
      prune();
    }
  }

  private void take(long sequence) {
    SimSnapshot base = null;
    for (SimSnapshot snapshot : snapshots.newestFirst()) {
      base = base == null && snapshot.sequence() <= sequence ? snapshot : base;
    }
    Journal journal = node.journal();
    long from = base == null ? 0 : base.sequence();
    if (from == sequence || from + 1 < journal.firstSequence()) {
      // The snapshot exists already, or a snapshot from the primary has just replaced the journal.
      return;
    }
    SimSnapshot taken = replay(journal, base, sequence);
    long live = node.pipeline().digests().digest(sequence);
    long digest = taken.header().digest();
    if (live != DigestLog.NONE && live != (digest == DigestLog.NONE ? 1 : digest)) {
      throw new Violation(
          "digests-agree", node.name() + " replays to another state at sequence " + sequence);
    }
    if (!sim.injector().injects(InjectedBug.FORGET_TO_FORCE_BEFORE_A_SNAPSHOT)) {
      journal.forceUpTo(sequence);
    }
    if (!sim.injector().injects(InjectedBug.FORGET_TO_FORCE_OUTPUTS_BEFORE_A_SNAPSHOT)) {
      node.pipeline().outputs().force();
    }
    node.points().pass();
    snapshots.add(taken);
    node.points().pass();
    sim.event(node.name(), "has a snapshot of #", sequence);
  }

  private SimSnapshot replay(Journal journal, SimSnapshot base, long sequence) {
    ReplicatedState state =
        new ReplicatedState(node.newService(), AnswerOutput.NONE, RunParameters.SESSION_WINDOW);
    long at = 0;
    if (base != null) {
      base.restore(state);
      at = base.sequence();
    }
    RecordFlyweight record = new RecordFlyweight();
    RecordPlayer player = new RecordPlayer(record);
    long timestampNs = 0;
    try (JournalCursor cursor = journal.cursor(at + 1)) {
      for (; at < sequence && cursor.next(); at++) {
        record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        player.apply(state);
        timestampNs = record.timestampNs();
      }
    }
    EpochTable epochs = journal.epochs().upTo(sequence);
    return SimSnapshot.of(state, timestampNs, epochs);
  }

  private void prune() {
    Node pipeline = node.pipeline();
    Journal journal = node.journal();
    SimSnapshot oldest =
        snapshots.keep(sim.parameters().snapshots().kept(), journal.lastSequence());
    if (oldest == null) {
      return;
    }
    int maxHeld = sim.parameters().snapshots().heldRecords();
    long held = SnapshotRules.heldFrom(pipeline.heldFrom(), journal.lastSequence(), maxHeld);
    long upTo = SnapshotRules.pruneUpTo(oldest.sequence(), held);
    if (upTo >= journal.firstSequence()) {
      journal.prune(upTo);
      sim.event(node.name(), "prunes up to #", upTo);
    }
  }

  @Override
  public long shortcut(long lastSequence) {
    long newest = snapshots.newestFirst().isEmpty() ? 0 : snapshots.newestFirst().get(0).sequence();
    return newest - lastSequence >= sim.parameters().snapshots().heldRecords() ? newest : 0;
  }

  @Override
  public Served served(long leastSequence, long preferredSequence) {
    wanted = preferredSequence;
    return served != null && served.sequence() >= leastSequence ? served : null;
  }

  @Override
  public long partialSequence() {
    return snapshots.partial() == null ? 0 : snapshots.partial().sequence();
  }

  @Override
  public long partialLength() {
    return snapshots.partial() == null ? 0 : snapshots.partial().length();
  }

  private boolean isComplete() {
    return snapshots.partial() != null && snapshots.partial().isComplete();
  }

  @Override
  public boolean isAcceptingChunks() {
    return !isComplete() && received == null;
  }

  @Override
  public void onChunk(SnapshotChunk chunk) {
    SimSnapshots.Partial partial = snapshots.partial();
    boolean isOther =
        partial == null || !partial.isOf(chunk.sequence(), chunk.epoch(), chunk.totalLength());
    if (!isAcceptingChunks() || !SnapshotRules.isNext(chunk, isOther, partialLength())) {
      return;
    }
    if (isOther) {
      partial =
          new SimSnapshots.Partial(
              chunk.sequence(), chunk.epoch(), new byte[(int) chunk.totalLength()], 0);
    }
    byte[] bytes = new byte[chunk.bytes().capacity()];
    chunk.bytes().getBytes(0, bytes);
    snapshots.partial(partial.with(bytes));
  }

  @Override
  public StateSnapshot received() {
    return received;
  }

  @Override
  public void onReceivedUsed() {
    received = null;
  }

  /**
   * Selects the snapshot to send to a joining replica. This is the snapshot at sequence {@code
   * preferred} if it exists, and otherwise the newest snapshot.
   */
  private void serve(long preferred) {
    List<SimSnapshot> all = snapshots.newestFirst();
    for (int i = 0; i < all.size(); i++) {
      if (i == 0 || all.get(i).sequence() == preferred) {
        served = all.get(i);
      }
    }
  }
}
