package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.lab.simulator.base.SimRandom;

/** The faults that delay or block a node's threads, while its process stays alive. */
final class ThreadFaults {
  private static final double LATE_APPLY_SHARE = 0.05;

  private final SimRandom random;
  private SimNode.Hang hang = SimNode.Hang.NOTHING;
  private boolean isApplyingLate;
  private long snapshotsPausedUntilNs;
  private int readingsToPause;
  private long pauseNs;
  private long operationNs;
  private long outputTurnNs;
  private long fsyncDelayNs;
  private long lastOutputTurnNs;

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

  /** Pauses the duty cycle after the given number of clock readings. */
  void armPause(int readings, long forNs) {
    readingsToPause = readings;
    pauseNs = forNs;
  }

  /** Returns how long the duty cycle pauses after this reading of its clock. */
  long onClockRead() {
    return readingsToPause > 0 && --readingsToPause == 0 ? pauseNs : 0;
  }

  /** Makes each operation, and each turn of the output thread, take time. */
  void slowDown(long eachOperationNs, long eachOutputTurnNs) {
    operationNs = eachOperationNs;
    outputTurnNs = eachOutputTurnNs;
  }

  long operationNs() {
    return operationNs;
  }

  void slowDownFsyncs(long byNs) {
    fsyncDelayNs = byNs;
  }

  long fsyncDelayNs() {
    return fsyncDelayNs;
  }

  /** A slow service lengthens the duty cycle, but a slow output thread keeps its own time. */
  long outputTurns(long nowNs, int usualTurns) {
    if (outputTurnNs == 0) {
      lastOutputTurnNs = nowNs;
      return usualTurns;
    }
    long turns = (nowNs - lastOutputTurnNs) / outputTurnNs;
    lastOutputTurnNs += turns * outputTurnNs;
    return turns;
  }

  void repair() {
    readingsToPause = 0;
    slowDown(0, 0);
    fsyncDelayNs = 0;
    hang = SimNode.Hang.NOTHING;
    isApplyingLate = false;
    snapshotsPausedUntilNs = 0;
  }

  /** Draws whether the apply thread runs now. */
  boolean isApplying() {
    return (!isApplyingLate || random.happens(LATE_APPLY_SHARE)) && hang != SimNode.Hang.SERVICE;
  }

  /** Returns whether the apply thread runs in every duty cycle. */
  boolean isApplyingPromptly() {
    return !isApplyingLate && hang != SimNode.Hang.SERVICE;
  }

  boolean isWritingInBackground() {
    return hang != SimNode.Hang.BACKGROUND_WRITES;
  }

  boolean isTakingSnapshots(long nowNs) {
    return nowNs >= snapshotsPausedUntilNs;
  }
}
