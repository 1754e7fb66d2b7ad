package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.journal.record.RecordFlyweight;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks that one process's timestamps are ahead of its clock by no more than another process's
 * timestamps were, plus what its clock was set back (E1). The node reads its wall clock through
 * this class, which so sees every step of that clock.
 */
final class TimestampCheck implements EpochNanoClock {
  /** The latest timestamp in any journal of a cluster. */
  static final class Latest {
    private long timestampNs;
    private TimestampCheck writer;
  }

  private final SimRun sim;
  private final SimNode node;
  private final HostClocks clocks;
  private long offsetNs;
  private long allowedLeadNs;
  private long lastBefore;

  TimestampCheck(SimRun sim, SimNode node, HostClocks clocks) {
    this.sim = sim;
    this.node = node;
    this.clocks = clocks;
    offsetNs = clocks.offsetNs();
  }

  @Override
  public long nanoTime() {
    allowedLeadNs += Math.max(0, offsetNs - clocks.offsetNs());
    offsetNs = clocks.offsetNs();
    return clocks.nanoTime();
  }

  @SuppressWarnings("ReferenceEquality") // each process has its own check
  void beforeCycle() {
    long nowNs = nanoTime();
    Latest latest = sim.latestTimestamp();
    if (latest.writer != this) {
      allowedLeadNs = Math.max(allowedLeadNs, latest.timestampNs - nowNs);
    }
    lastBefore = node.disk().last();
  }

  void afterCycle() {
    SimDisk disk = node.disk();
    if (disk.last() == lastBefore || disk.last() < disk.first()) {
      return;
    }
    UnsafeBuffer bytes = new UnsafeBuffer(disk.bytes(disk.last()));
    long timestampNs = new RecordFlyweight().wrap(bytes, 0, bytes.capacity()).timestampNs();
    Latest latest = sim.latestTimestamp();
    if (timestampNs <= latest.timestampNs) {
      return;
    }
    latest.timestampNs = timestampNs;
    latest.writer = this;
    long leadNs = timestampNs - nanoTime();
    if (leadNs > allowedLeadNs) {
      sim.fail(
          new Violation(
              "time-does-not-run-ahead",
              node.name()
                  + " stamps record "
                  + disk.last()
                  + " "
                  + leadNs
                  + " ns into the future"));
    }
  }
}
