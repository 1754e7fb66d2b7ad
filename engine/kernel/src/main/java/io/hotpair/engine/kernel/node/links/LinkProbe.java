package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.engine.kernel.state.LinkMove;
import io.hotpair.journal.record.OutputRecord;
import java.util.concurrent.TimeUnit;

/**
 * Asks a link's source about the position at which an operator wants to resume. The answer has that
 * output's epoch, so the history can be checked there, too. Used on the sequencing thread.
 */
final class LinkProbe implements OutputMerge.Taker {
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

  /** The time that the source's other nodes get to report a later output than the first one did. */
  private static final long LISTEN_NS = TimeUnit.SECONDS.toNanos(1);

  private static final int LIMIT = 64;

  private final LinkSubscriber subscriber;
  private final boolean mayAdvance;
  private final long startedNs;
  private long after;
  private long goneTo;
  private long epoch;
  private boolean isAnswered;
  private String refusal;

  /** With {@code mayAdvance}, the position moves past the outputs that the source has deleted. */
  LinkProbe(LinkSubscriber subscriber, long after, boolean mayAdvance, long nowNs) {
    this.subscriber = subscriber;
    this.after = after;
    this.mayAdvance = mayAdvance;
    startedNs = nowNs;
    subscriber.peek(Math.max(0, after - 1), this);
  }

  /** Returns whether the probe has ended. */
  boolean poll(long nowNs) {
    for (int i = 0; i < LIMIT && !isOver() && subscriber.poll(nowNs); i++) {
      // The callbacks do the work.
    }
    subscriber.onTime(true, nowNs);
    long last = subscriber.sourceLast();
    if (!isOver() && last >= 0 && nowNs - startedNs >= LISTEN_NS) {
      isAnswered = last == after && goneTo == after; // no output is left to read
      epoch = subscriber.epochOfDeleted(after);
      if (last < after) {
        refusal =
            "the source has only "
                + last
                + " outputs, so the link cannot resume after output "
                + after;
      }
    }
    // A source that responds may take longer, because each gap must be confirmed.
    if (!isOver() && nowNs - startedNs >= TIMEOUT_NS && subscriber.isSourceSilent(nowNs)) {
      refusal = "the source does not respond. Start it, and repeat the command";
    }
    return isOver();
  }

  private boolean isOver() {
    return isAnswered || refusal != null;
  }

  @Override
  public long gapTimeoutNs() {
    return LinkSubscriber.GAP_TIMEOUT_NS;
  }

  @Override
  public void onOutput(OutputRecord output) {
    epoch = output.number() == after ? output.epoch() : output.previousEpoch();
    isAnswered = true;
  }

  @Override
  public boolean onGone(long from, long to) {
    if (to > after && !mayAdvance) {
      refusal =
          "the source has deleted its outputs up to "
              + to
              + ". Resume after that output, or after a later one";
    }
    goneTo = to;
    after = Math.max(after, to);
    return true;
  }

  @Override
  public void onStopped(String reason) {
    refusal = reason;
  }

  /** Returns why the link cannot resume there, or null if it can. */
  String refusal() {
    return refusal;
  }

  LinkMove moveFrom(long formerNumber) {
    return new LinkMove(formerNumber, after, epoch, subscriber.clusterId());
  }
}
