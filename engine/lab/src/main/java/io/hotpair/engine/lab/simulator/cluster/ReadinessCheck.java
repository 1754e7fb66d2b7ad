package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.node.membership.ReplicaAdmission;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.protocol.Member;

/**
 * Checks that hot means ready (J2), from what the nodes have applied rather than from what they
 * report.
 */
final class ReadinessCheck {
  private static final String INVARIANT = "hot-means-ready";

  private final SimRun sim;

  /** For each process, its applied position after its last step without a replica on trial. */
  private final long[] appliedBeforeTrial;

  ReadinessCheck(SimRun sim) {
    this.sim = sim;
    appliedBeforeTrial = new long[sim.endpoints().endOfProcesses()];
  }

  /** Checks that a replica with an Admit record has applied what preceded its trial. */
  void afterStep(SimNode node) {
    ReplicaAdmission admission = node.protocol().newcomers();
    if (!admission.isExpecting()) {
      appliedBeforeTrial[node.endpoint()] = node.pipeline().applied();
    } else if (admission.isUnderWay()) {
      requireApplied(admission.newcomer(), appliedBeforeTrial[node.endpoint()]);
    }
  }

  /** Checks that a new member has restored the snapshot that precedes its journal. */
  void onAdded(Member member) {
    requireApplied(member, sim.processOf(member).disk().first() - 1);
  }

  private void requireApplied(Member member, long sequence) {
    SimNode node = sim.processOf(member);
    boolean isRunning = node.isUp() && node.incarnation() == member.incarnation();
    if (isRunning && node.pipeline().applied() < sequence) {
      throw new Violation(
          INVARIANT,
          member
              + " is admitted, but has applied "
              + node.pipeline().applied()
              + " of "
              + sequence
              + " records");
    }
  }
}
