package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.node.pipeline.JournalFsyncs;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;

/**
 * The thread that fsyncs a node's journal (D3). Unlike the {@link SimThreads}, it does not block on
 * the Java stack, where one node's fsync would cut another's short. The production code runs when
 * the fsync begins, and its effect and its ticket follow when the fsync ends.
 */
final class SimFsyncThread {
  private static final long NO_RECORD = -1;

  private enum State {
    IDLE,
    BEGINNING,
    WAITING
  }

  private final SimRun sim;
  private final SimNode node;
  private State state = State.IDLE;
  private boolean isWoken;
  private long ticket;
  private long endNs;

  /** The last record that the current fsync makes durable, or {@link #NO_RECORD}. */
  private long covered = NO_RECORD;

  SimFsyncThread(SimRun sim, SimNode node) {
    this.sim = sim;
    this.node = node;
  }

  void wake() {
    isWoken = true;
  }

  /**
   * Takes over an fsync of the journal if this thread has called it, and returns whether it has.
   */
  boolean begins(long sequence) {
    if (state == State.BEGINNING) {
      covered = sequence;
    }
    return state == State.BEGINNING;
  }

  /** A real disk may or may not store what an overtaken fsync has covered. This one does not. */
  void onJournalTruncated() {
    if (state == State.WAITING) {
      sim.reach(Situation.TRUNCATION_DURING_FSYNC);
      covered = NO_RECORD;
    }
  }

  /** Ends the current fsync if its time is over, and begins the next one if that is due. */
  void run(JournalFsyncs fsyncs) {
    if (state == State.WAITING && node.localNs() >= endNs) {
      end(fsyncs);
    }
    if (state == State.IDLE && isWoken) {
      isWoken = false;
      state = State.BEGINNING;
      ticket = fsyncs.fsync();
      state = ticket == JournalFsyncs.NOTHING ? State.IDLE : State.WAITING;
      endNs = node.localNs() + node.drawFsyncNs();
      node.durabilityChecks().beforeFsync();
    }
  }

  private void end(JournalFsyncs fsyncs) {
    state = State.IDLE;
    if (covered != NO_RECORD) {
      sim.injector().force(node, covered);
      node.past().onFsynced(node.disk().forced());
    }
    covered = NO_RECORD;
    boolean isLate = sim.injector().injects(InjectedBug.COUNT_WHAT_WAS_APPENDED_DURING_AN_FSYNC);
    node.points().pass();
    fsyncs.publish(isLate ? fsyncs.pending() : ticket);
  }
}
