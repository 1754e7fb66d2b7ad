package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.node.DigestLog;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.session.AnswerOutput;
import io.hotpair.engine.internal.session.RecordPlayer;
import io.hotpair.engine.internal.session.ReplicatedState;
import io.hotpair.journal.EpochTable;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.RecordFlyweight;

/**
 * The slow thread of one process: takes snapshots by a second instance of the state, lets the
 * journal before them go, and does the work of the depot.
 */
final class SnapshotTask {
  private static final long NONE = 0;

  private final World world;
  private final SimNode node;
  private final Chance chance;
  private final SimSnapshots snapshots;
  private final SimDepot depot;
  private long goal;

  SnapshotTask(World world, SimNode node, Chance chance) {
    this.world = world;
    this.node = node;
    this.chance = chance;
    snapshots = node.disk().snapshots();
    depot = new SimDepot(snapshots, world.swarm().heldRecords());
  }

  SimDepot depot() {
    return depot;
  }

  /** The newest snapshot that the journal continues; null if there is none, and none is needed. */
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

  /** A snapshot of what is applied now is to be taken. */
  void begin() {
    long interval = world.swarm().pipelineSettings().terms().digestInterval();
    goal = node.pipeline().applied() / interval * interval;
  }

  /** A snapshot from the primary is in place. */
  void onInstalled() {
    goal = NONE;
  }

  void onDuty() {
    if (!chance.happens(0.2)) {
      return;
    }
    depot.work();
    if (goal != NONE) {
      long sequence = goal;
      goal = NONE;
      take(sequence);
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
      return; // it is there, or a snapshot from the primary has just taken the journal's place
    }
    SimSnapshot taken = replay(journal, base, sequence);
    long live = node.pipeline().digests().digest(sequence);
    long digest = taken.header().digest();
    if (live != DigestLog.NONE && live != (digest == DigestLog.NONE ? 1 : digest)) {
      throw new Violation(
          "digests-agree", node.name() + " replays to another state at sequence " + sequence);
    }
    if (!world.sabotage().breaks(Break.FORGET_TO_FORCE_BEFORE_A_SNAPSHOT)) {
      journal.forceUpTo(sequence);
    }
    if (!world.sabotage().breaks(Break.FORGET_TO_FORCE_OUTPUTS_BEFORE_A_SNAPSHOT)) {
      node.pipeline().outputs().force();
    }
    node.points().pass();
    snapshots.add(taken);
    node.points().pass();
    world.event(node.name(), "has a snapshot of #", sequence);
  }

  private SimSnapshot replay(Journal journal, SimSnapshot base, long sequence) {
    ReplicatedState state =
        new ReplicatedState(node.newService(), AnswerOutput.NONE, Swarm.SESSION_WINDOW);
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

  /** Keeps what a follower is being sent, as production does, up to a bound. */
  private void prune() {
    Node pipeline = node.pipeline();
    Journal journal = node.journal();
    SimSnapshot oldest = snapshots.keep(world.swarm().keptSnapshots(), journal.lastSequence());
    if (oldest == null) {
      return;
    }
    long held = Math.max(pipeline.heldFrom(), journal.lastSequence() - world.swarm().heldRecords());
    long upTo = Math.min(oldest.sequence(), held - 1);
    if (upTo >= journal.firstSequence()) {
      journal.prune(upTo);
      world.event(node.name(), "prunes up to #", upTo);
    }
  }
}
