package io.hotpair.engine.kernel.node.ring;

import io.hotpair.engine.kernel.node.ports.StageTimes;
import io.hotpair.engine.kernel.node.ports.StageTimes.Span;
import io.hotpair.journal.sbe.RecordKind;
import java.util.Arrays;
import org.agrona.concurrent.NanoClock;

/**
 * Times one of every 64 ring slots through the pipeline, if it holds an operation that is not being
 * replayed. Sampling by position, and not by time, gives a burst its true weight.
 *
 * <p>The sequencing thread stamps a sample until it commits. The apply thread then reads the
 * stamps, which the ring's commit position publishes together with the slot.
 */
public final class StageSampler {
  private static final int BLOCK_SHIFT = 6;
  private static final int BLOCK = 1 << BLOCK_SHIFT;

  /** Odd, so that the sample visits every offset in its block, whatever the clients' batch size. */
  private static final int STRIDE = 37;

  private static final long NO_SAMPLE = -1;
  private static final int MAX_UNANSWERED = 64;

  private static final class Sample {
    long position = NO_SAMPLE;
    long publishedNs;
    long appendingNs;
    long journaledNs;
    long committedNs;
  }

  private final NanoClock clock;
  private final StageTimes times;
  private final boolean isOn;
  private final Sample[] samples;

  /** For each sample that waits for its answer to be sent, the time when it was applied. */
  private final long[] appliedNs = new long[MAX_UNANSWERED];

  private int unanswered;

  StageSampler(int ringSize, NanoClock clock, StageTimes times) {
    this.clock = clock;
    this.times = times;
    isOn = times != StageTimes.NONE;
    // A full ring may begin and end inside a block. The length must be a power of two.
    samples = new Sample[2 * Math.max(1, ringSize >> BLOCK_SHIFT)];
    Arrays.setAll(samples, index -> new Sample());
  }

  private static long sampledIn(long block) {
    return (block << BLOCK_SHIFT) + (block * STRIDE & (BLOCK - 1));
  }

  private boolean isSampled(long position) {
    return isOn && position == sampledIn(position >> BLOCK_SHIFT);
  }

  private Sample sampleOf(long block) {
    return samples[(int) block & (samples.length - 1)];
  }

  void onPublished(RingSlot slot) {
    if (!isOn
        || slot.kind() != RecordKind.OPERATION
        || (slot.state() != SlotState.UNSEQUENCED && slot.state() != SlotState.SEQUENCED)) {
      return;
    }
    for (long block = slot.firstPosition() >> BLOCK_SHIFT;
        block <= slot.lastPosition() >> BLOCK_SHIFT;
        block++) {
      long position = sampledIn(block);
      if (position >= slot.firstPosition() && position <= slot.lastPosition()) {
        sampleOf(block).position = position;
        sampleOf(block).publishedNs = clock.nanoTime();
      }
    }
  }

  /** Notes that the slots after one position, up to another, are about to be journaled. */
  public void onAppending(long after, long last) {
    for (long block = (after + 1) >> BLOCK_SHIFT; block <= last >> BLOCK_SHIFT; block++) {
      if (hasSample(block, after, last)) {
        sampleOf(block).appendingNs = clock.nanoTime();
      }
    }
  }

  /** Notes that the slots after one position, up to another, are journaled. */
  public void onJournaled(long after, long last) {
    for (long block = (after + 1) >> BLOCK_SHIFT; block <= last >> BLOCK_SHIFT; block++) {
      if (hasSample(block, after, last)) {
        sampleOf(block).journaledNs = clock.nanoTime();
      }
    }
  }

  /** Notes that the slots after one position, up to another, are committed. */
  public void onCommitted(long after, long last) {
    for (long block = (after + 1) >> BLOCK_SHIFT; block <= last >> BLOCK_SHIFT; block++) {
      if (hasSample(block, after, last)) {
        sampleOf(block).committedNs = clock.nanoTime();
      }
    }
  }

  private boolean hasSample(long block, long after, long last) {
    long position = sampleOf(block).position;
    return position > after && position <= last && position >> BLOCK_SHIFT == block;
  }

  /** Notes that the operation at a position was applied. Call this on the apply thread. */
  public void onApplied(long position) {
    if (isSampled(position) && sampleOf(position >> BLOCK_SHIFT).position == position) {
      record(sampleOf(position >> BLOCK_SHIFT));
    }
  }

  private void record(Sample sample) {
    if (unanswered < MAX_UNANSWERED) {
      long nowNs = clock.nanoTime();
      appliedNs[unanswered++] = nowNs;
      times.add(Span.WAITING, sample.appendingNs - sample.publishedNs);
      times.add(Span.JOURNAL, sample.journaledNs - sample.appendingNs);
      times.add(Span.COMMIT, sample.committedNs - sample.journaledNs);
      times.add(Span.SERVICE, nowNs - sample.committedNs);
    }
  }

  /** Notes that the answers to all applied operations were sent. Call this on the apply thread. */
  public void onAnswered() {
    if (unanswered > 0) {
      long nowNs = clock.nanoTime();
      while (unanswered > 0) {
        times.add(Span.ANSWER, nowNs - appliedNs[--unanswered]);
      }
    }
  }
}
