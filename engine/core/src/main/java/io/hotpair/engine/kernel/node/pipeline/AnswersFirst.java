package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a standby send its answers before its next fsync (D1). The primary's ack arrives just ahead
 * of its next records, so the answers would otherwise always wait for two fsyncs. Used on the
 * sequencing thread.
 */
@NullMarked
final class AnswersFirst {
  /** A slow service must not stop the journal, or the standby would seem to be stuck. */
  private static final long LIMIT_NS = 5_000_000;

  private final OperationRing ring;
  private final CommitStage commitStage;
  private final PeerOutput output;
  private boolean isWaiting;
  private long sinceNs;

  AnswersFirst(OperationRing ring, CommitStage commitStage, PeerOutput output) {
    this.ring = ring;
    this.commitStage = commitStage;
    this.output = output;
  }

  /** Returns whether the published slots must wait, because committed records are not applied. */
  boolean isHoldingBack(long nowNs) {
    if (ring.lastPublished() == ring.journaled().get()) {
      isWaiting = false;
      return false;
    }
    commitStage.poll();
    sinceNs = isWaiting ? sinceNs : nowNs;
    isWaiting = ring.applied().get() < ring.committed().get() && nowNs - sinceNs < LIMIT_NS;
    if (!isWaiting) {
      output.flushAll(); // this thread may run the media driver
    }
    return isWaiting;
  }
}
