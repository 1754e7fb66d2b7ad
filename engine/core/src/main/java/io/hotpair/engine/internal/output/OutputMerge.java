package io.hotpair.engine.internal.output;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Makes one stream of what all nodes send a follower: the first of each number, in order (O3).
 * Decides when to ask for what is missing (O5), and takes a number only behind the one that it
 * continues (O6). It knows no network and no clock. One thread.
 *
 * <p>An output is named by its number, 0 for none, and its epoch, 0 if that is not known.
 */
public final class OutputMerge {
  /** Takes what comes of it. */
  public interface Taker {
    /** The next output, valid only during the call. */
    void onOutput(OutputRecord output);

    /** No node has these any more; returns whether to go on behind them. */
    boolean onGone(long from, long to);

    /** Like {@link #onGone}, for a taker that cannot always decide at once. */
    default Gone decideOnGone(long from, long to) {
      return onGone(from, to) ? Gone.SKIP : Gone.STOP;
    }

    /** Nothing more comes. */
    void onStopped(String reason);
  }

  /** What to do about outputs that no node has any more. */
  public enum Gone {
    SKIP,
    STOP,
    ASK_AGAIN
  }

  /** In place of a number: behind the last output that there is when the first node is heard. */
  public static final long NOW = Long.MIN_VALUE;

  /** How often a follower says that it is there. */
  static final long FOLLOW_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  private static final long SEEK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int MOST_NODES = 32;
  private static final int CHECKED = 1024;
  private static final long LEAST_PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long MOST_PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);
  private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(1);

  private final Taker taker;
  private final int[] checksums = new int[CHECKED];
  private final long[] heardNs = new long[MOST_NODES];
  private final boolean[] isHeard = new boolean[MOST_NODES];

  /** The first number that a node still has, if what is wanted is before it; else 0. */
  private final long[] earliest = new long[MOST_NODES];

  private long number;
  private long epoch;
  private long firstTaken;
  private long known;
  private long existing;
  private int ask;
  private long patienceNs = LEAST_PATIENCE_NS;
  private long progressNs;
  private long goneSinceNs;
  private boolean isStopped;

  /** Begins behind an output that was taken, or {@link #NOW}. */
  public OutputMerge(long number, long epoch, Taker taker) {
    this.number = number;
    this.epoch = epoch;
    this.taker = taker;
    firstTaken = number + 1;
  }

  /** Goes on behind another output than the last one. */
  public void restart(long behind, long behindEpoch) {
    number = behind;
    epoch = behindEpoch;
    firstTaken = behind + 1;
    Arrays.fill(earliest, 0);
    patienceNs = LEAST_PATIENCE_NS;
    isStopped = false;
    ask += ask == 0 ? 0 : 1;
  }

  /** A node sends an output. */
  public void onOutput(int nodeId, OutputRecord output, long nowNs) {
    if (isStopped || ask == 0) {
      return;
    }
    onHeard(nodeId, nowNs);
    earliest[nodeId] = 0;
    long next = output.number();
    if (next <= number) {
      compare(output);
      return;
    }
    boolean isNext = next == number + 1 && (epoch == 0 || output.previousEpoch() == epoch);
    if (!isNext) {
      known = Math.max(known, next);
      return;
    }
    number = next;
    epoch = output.epoch();
    checksums[(int) next & (CHECKED - 1)] = output.checksum();
    onProgress(nowNs);
    taker.onOutput(output);
  }

  private void onHeard(int nodeId, long nowNs) {
    isHeard[nodeId] = true;
    heardNs[nodeId] = nowNs;
  }

  private void onProgress(long nowNs) {
    progressNs = nowNs;
    patienceNs = LEAST_PATIENCE_NS;
  }

  /** Both copies of an output are the same, or the nodes have come to different states. */
  private void compare(OutputRecord output) {
    long back = number - output.number();
    boolean isKnown = back < CHECKED && output.number() >= firstTaken;
    if (isKnown && checksums[(int) output.number() & (CHECKED - 1)] != output.checksum()) {
      stop(
          "the nodes differ in output "
              + output.number()
              + ": their states have diverged, or the history has changed. Check the nodes' event"
              + " logs, and compare their output logs");
    }
  }

  /** A node says how far its stream is. */
  public void onUpTo(int nodeId, long last, long nowNs) {
    onHeard(nodeId, nowNs);
    earliest[nodeId] = 0;
    known = Math.max(known, last);
    if (ask == 0) {
      existing = last;
      ask = 1;
      if (number == NOW) {
        number = last;
        firstTaken = last + 1;
      }
      onProgress(nowNs);
    }
  }

  /** A node says that it no longer has what is wanted. */
  public void onGone(int nodeId, long first, long nowNs) {
    if (isStopped || first <= number + 1) {
      return;
    }
    onHeard(nodeId, nowNs);
    if (!isAnyGone()) {
      goneSinceNs = nowNs;
    }
    earliest[nodeId] = first;
    known = Math.max(known, first - 1);
    if (nowNs - goneSinceNs < 4 * LEAST_PATIENCE_NS) {
      return; // another node may have it, and needs a moment
    }
    long least = Long.MAX_VALUE;
    for (int node = 0; node < MOST_NODES; node++) {
      if (isHeard[node] && nowNs - heardNs[node] < SILENT_NS) {
        if (earliest[node] == 0) {
          return;
        }
        least = Math.min(least, earliest[node]);
      }
    }
    skipTo(least, nowNs);
  }

  private boolean isAnyGone() {
    for (long first : earliest) {
      if (first != 0) {
        return true;
      }
    }
    return false;
  }

  private void skipTo(long first, long nowNs) {
    long from = number + 1;
    Arrays.fill(earliest, 0);
    Gone decision = taker.decideOnGone(from, first - 1);
    if (decision == Gone.SKIP) {
      number = first - 1;
      epoch = 0;
      firstTaken = first;
      ask++;
      onProgress(nowNs);
    } else if (decision == Gone.STOP) {
      stop(
          "outputs "
              + from
              + " to "
              + (first - 1)
              + " are gone: all nodes have deleted them (hotpair.output.log.bytes). To continue"
              + " without them, resume after output "
              + (first - 1));
    }
  }

  /** A node sends nothing. */
  public void onRefused(String reason) {
    stop(reason);
  }

  private void stop(String reason) {
    if (!isStopped) {
      isStopped = true;
      taker.onStopped(reason);
    }
  }

  /** Asks again for what is missing, if it is time; returns whether the nodes are to be told. */
  public boolean onTime(long nowNs) {
    if (isStopped || ask == 0 || known <= number || nowNs - progressNs < patienceNs) {
      return false;
    }
    progressNs = nowNs;
    patienceNs = Math.min(2 * patienceNs, MOST_PATIENCE_NS);
    ask++;
    return true;
  }

  /** After how long the follower is to say again where it is, though nothing has changed. */
  public long followIntervalNs() {
    return ask == 0 ? SEEK_INTERVAL_NS : FOLLOW_INTERVAL_NS;
  }

  /** The last output that was taken. */
  public long number() {
    return Math.max(0, number);
  }

  public long epoch() {
    return epoch;
  }

  /** How often everything behind that one was asked for; 0 until a node was heard. */
  public int ask() {
    return ask;
  }

  /** The last output that there was when the first node was heard. */
  public long existing() {
    return existing;
  }

  /** Whether nothing more comes: the taker was told why. */
  public boolean isStopped() {
    return isStopped;
  }
}
