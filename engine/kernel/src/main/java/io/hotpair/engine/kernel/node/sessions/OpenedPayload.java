package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.engine.kernel.node.ports.PipelineSettings;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The payload of SESSION_OPENED, which all sessions share: the settings that affect a client, and
 * the history's last loss. Used on the apply thread.
 */
final class OpenedPayload {
  private static final int RULES_OFFSET = 4 * Integer.BYTES;
  private static final int LOSS_OFFSET = RULES_OFFSET + Integer.BYTES;

  private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[LOSS_OFFSET + 3 * Long.BYTES]);
  private long lossEpoch;
  private long lastKept;
  private boolean isLossStated;

  OpenedPayload(PipelineSettings settings) {
    bytes.putInt(Integer.BYTES, settings.configuration().operationMaxLength());
    bytes.putInt(
        2 * Integer.BYTES, (int) TimeUnit.NANOSECONDS.toMillis(settings.sessionTimeoutNs()));
    bytes.putInt(
        3 * Integer.BYTES, (int) TimeUnit.NANOSECONDS.toMicros(settings.waits().secondAnswerNs()));
  }

  /** Returns whether the payload has just begun to state the loss. */
  boolean onRules(int hotpairRules) {
    boolean wasStated = isLossStated;
    bytes.putInt(RULES_OFFSET, hotpairRules);
    // Earlier, a node of release 0.5.0 could answer from a later history without stating it.
    isLossStated = RulesFeature.LOSSES_HAVE_CAUSES.isIn(hotpairRules);
    return isLossStated && !wasStated;
  }

  void onLoss(long lossEpoch, long previous, long lastKept) {
    this.lossEpoch = lossEpoch;
    this.lastKept = lastKept;
    bytes.putLong(LOSS_OFFSET + Long.BYTES, lastKept);
    bytes.putLong(LOSS_OFFSET + 2 * Long.BYTES, previous);
  }

  /** Returns the epoch of the last loss if any session can be older than that, or else 0. */
  long survivedLoss() {
    return isLossStated && lastKept > 0 ? lossEpoch : 0;
  }

  /** Returns the payload with a session's own window. It is valid until the next call. */
  DirectBuffer withWindow(int window) {
    bytes.putInt(0, window);
    bytes.putLong(LOSS_OFFSET, isLossStated ? lossEpoch : 0);
    return bytes;
  }
}
