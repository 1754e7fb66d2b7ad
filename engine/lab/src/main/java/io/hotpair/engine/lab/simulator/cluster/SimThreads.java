package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.lab.simulator.base.CrashPoints;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Situation;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The threads of one simulated process, which block in their fsyncs. A blocked thread stays on the
 * Java stack, and the simulation continues on top of it. Frames are delivered, other processes and
 * this process's other threads run, and faults can kill the process.
 */
final class SimThreads {
  private static final long FASTEST_DISK_NS = 100_000;
  private static final long SLOWEST_DISK_NS = 1_000_000;

  /** A background thread fsyncs more data at once. */
  private static final int BACKGROUND_FACTOR = 4;

  enum Name {
    /** Runs the protocol, and on a node also the service. */
    DUTY_CYCLE,
    /** Fsyncs the journal. See {@link SimFsyncThread}. */
    JOURNAL_FSYNC,
    /** Fsyncs the stored view. */
    VIEW_FSYNC,
    /** Stores the membership. */
    KEEPER,
    OUTPUTS,
    SNAPSHOTS,
    /** Stores digests. */
    UPKEEP
  }

  private final SimRun sim;
  private final SimRandom random;
  private final LongSupplier slowdownNs;
  private final Runnable beforeBlockedCycle;
  private final long meanFsyncNs;
  private final CrashPoints points = new CrashPoints(this::awaitFsync);
  private final Set<Name> blocked = EnumSet.noneOf(Name.class);

  /** Null while the process launches, or while a command acts on it from outside. */
  private Name running;

  private long deaths;

  /** The latest time that a thread has seen. No thread's clock may fall behind it. */
  private long latestNs;

  /**
   * Creates the threads.
   *
   * @param slowdownNs draws what a slow disk adds to an fsync.
   * @param beforeBlockedCycle shows the checks what a duty cycle has done before it blocks.
   */
  SimThreads(SimRun sim, SimRandom random, LongSupplier slowdownNs, Runnable beforeBlockedCycle) {
    this.sim = sim;
    this.random = random;
    this.slowdownNs = slowdownNs;
    this.beforeBlockedCycle = beforeBlockedCycle;
    meanFsyncNs = random.scaled(FASTEST_DISK_NS, SLOWEST_DISK_NS);
  }

  CrashPoints points() {
    return points;
  }

  /** Runs one turn of a thread that is not blocked. */
  void run(Name thread, Runnable turn) {
    latestNs = Math.max(latestNs, localNs());
    running = thread;
    try {
      turn.run();
    } finally {
      running = null;
    }
  }

  private long localNs() {
    return sim.nowNs() + points.spentNs();
  }

  /** Draws the duration of an fsync, which writes {@code factor} times the usual amount. */
  long drawFsyncNs(int factor) {
    return random.between(1, 2 * meanFsyncNs * factor) + slowdownNs.getAsLong();
  }

  private void awaitFsync() {
    Name thread = running;
    boolean isBackground = thread != null && thread != Name.DUTY_CYCLE;
    long durationNs = drawFsyncNs(isBackground ? BACKGROUND_FACTOR : 1);
    if (thread == null) {
      points.spend(durationNs); // no other process can see a launch
      return;
    }
    if (!isBackground) {
      beforeBlockedCycle.run();
    }
    long endNs = localNs() + durationNs;
    long deathsBefore = deaths;
    running = null;
    blocked.add(thread);
    sim.runDuringFsync(endNs);
    blocked.remove(thread);
    running = thread;
    // If the wait was cut short, a duty cycle still continues only at the fsync's end.
    points.beginStep();
    points.spend(Math.max(0, (isBackground ? latestNs : endNs) - sim.nowNs()));
    if (deaths != deathsBefore) {
      points.kill();
    }
  }

  boolean isRunning(Name thread) {
    return running == thread;
  }

  boolean isBlocked(Name thread) {
    return blocked.contains(thread);
  }

  boolean isAnyBlocked() {
    return !blocked.isEmpty();
  }

  /**
   * Returns whether the process can take a step. A dead process starts again only once its blocked
   * threads have left the stack.
   */
  boolean canStep(boolean isUp) {
    return blocked.isEmpty() || (isUp && !isBlocked(Name.DUTY_CYCLE));
  }

  /** Makes the blocked threads end with a simulated crash, without completing their fsyncs. */
  void onDeath() {
    deaths++;
    if (isAnyBlocked()) {
      sim.reach(Situation.DEATH_DURING_FSYNC);
    }
    if (isBlocked(Name.DUTY_CYCLE)) {
      points.kill();
    }
  }
}
