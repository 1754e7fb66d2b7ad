package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.lab.simulator.base.SimRandom;

/** The faults that delay or block one of a node's threads, while its duty cycle keeps running. */
final class ThreadFaults {
  private static final double LATE_APPLY_SHARE = 0.05;

  private final SimRandom random;
  private SimNode.Hang hang = SimNode.Hang.NOTHING;
  private boolean isApplyingLate;
  private long snapshotsPausedUntilNs;

  ThreadFaults(SimRandom random) {
    this.random = random;
  }

  void hang(SimNode.Hang thread) {
    hang = thread;
  }

  void applyLate(boolean isLate) {
    isApplyingLate = isLate;
  }

  /** Pauses do not add up, so that the thread still runs between them. */
  void pauseSnapshots(long nowNs, long forNs) {
    if (nowNs >= snapshotsPausedUntilNs + forNs) {
      snapshotsPausedUntilNs = nowNs + forNs;
    }
  }

  void repair() {
    hang = SimNode.Hang.NOTHING;
    isApplyingLate = false;
    snapshotsPausedUntilNs = 0;
  }

  /** Draws whether the apply thread runs now. */
  boolean isApplying() {
    return (!isApplyingLate || random.happens(LATE_APPLY_SHARE)) && hang != SimNode.Hang.SERVICE;
  }

  boolean isWritingInBackground() {
    return hang != SimNode.Hang.BACKGROUND_WRITES;
  }

  boolean isTakingSnapshots(long nowNs) {
    return nowNs >= snapshotsPausedUntilNs;
  }
}
