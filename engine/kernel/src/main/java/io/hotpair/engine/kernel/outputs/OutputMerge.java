package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.journal.record.Checksum;
import io.hotpair.journal.record.OutputRecord;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Merges the outputs that all nodes send to a subscriber into one ordered stream. This class
 * delivers the first copy of each output (O3), and decides when to request missing outputs (O5). An
 * output is accepted only if it continues the history received so far (O6).
 *
 * <p>An output is identified by its number and epoch. Number 0 means no output, and epoch 0 means
 * an unknown epoch. This class has no network and no clock. Not thread-safe.
 */
public final class OutputMerge {
  /** Receives the merged stream. */
  public interface Taker {
    /** Handles the next output, which is valid only during the call. */
    void onOutput(OutputRecord output);

    /**
     * Handles a range of outputs that all nodes have deleted. Returns true to continue after the
     * range.
     */
    boolean onGone(long from, long to);

    /**
     * Decides what to do about a range of outputs that all nodes have deleted. Unlike {@link
     * #onGone}, this method can defer the decision by returning {@link Gone#ASK_AGAIN}.
     */
    default Gone decideOnGone(long from, long to) {
      return onGone(from, to) ? Gone.SKIP : Gone.STOP;
    }

    /** Called when the stream has stopped, and no more outputs will be delivered. */
    void onStopped(String reason);

    /** Returns how long the other nodes get to send the outputs that one node has deleted. */
    default long gapTimeoutNs() {
      return 4 * MIN_TIMEOUT_NS;
    }

    /**
     * Called when a node has refused the subscription.
     *
     * @param differsFrom the first output that is known to differ from the node's history, or 0.
     */
    default void onRefused(long differsFrom, String reason) {
      onStopped(reason);
    }

    /** Called when two nodes have sent different outputs under one number and epoch. */
    default void onDiverged(String reason) {
      onStopped(reason);
    }
  }

  /** What to do about outputs that no node has any more. */
  public enum Gone {
    SKIP,
    STOP,
    ASK_AGAIN
  }

  /**
   * A special start number that makes the subscription skip all existing outputs. The subscription
   * starts after the last output that the first responding node reports.
   */
  public static final long NOW = Long.MIN_VALUE;

  /** The interval between a subscriber's keep-alive requests. */
  static final long FOLLOW_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  private static final long SEEK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int MAX_NODES = 32;
  private static final long MIN_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long MAX_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
  private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(1);

  private final Taker taker;
  private final Checksum checksum = new Checksum();
  private final long[] fingerprints;
  private final Limit compared;
  private final long[] heardNs = new long[MAX_NODES];
  private final boolean[] isHeard = new boolean[MAX_NODES];
  private final boolean[] hasReported = new boolean[MAX_NODES];

  /**
   * The first output number that each node still has, indexed by node id. An entry is 0 unless that
   * node has stopped at a gap.
   */
  private final long[] earliest = new long[MAX_NODES];

  private long number;
  private long epoch;
  private long firstTaken;
  private long known;
  private long existing;
  private int ask;
  private long timeoutNs = MIN_TIMEOUT_NS;
  private long progressNs;
  private long goneSinceNs;
  private boolean isStopped;

  /**
   * Whether a node has stopped at a gap that the subscriber has passed, because the outputs were
   * already in flight. That node sends nothing more until it gets a new request.
   */
  private boolean isFeedStopped;

  /** Creates a merge that starts after the given output, or at {@link #NOW}. */
  public OutputMerge(long number, long epoch, Taker taker) {
    this(number, epoch, taker, Capacities.PRODUCTION);
  }

  public OutputMerge(long number, long epoch, Taker taker, Capacities capacities) {
    compared = capacities.get(Capacity.COMPARED_OUTPUTS);
    fingerprints = new long[compared.intValue()];
    this.number = number;
    this.epoch = epoch;
    this.taker = taker;
    firstTaken = number + 1;
  }

  /** Restarts the stream after the given output. */
  public void restart(long lastNumber, long lastEpoch) {
    number = lastNumber;
    epoch = lastEpoch;
    firstTaken = lastNumber + 1;
    Arrays.fill(earliest, 0);
    timeoutNs = MIN_TIMEOUT_NS;
    isStopped = false;
    ask += ask == 0 ? 0 : 1;
  }

  /** Handles an output from a node. */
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
    noteExisting(nodeId, next);
    number = next;
    epoch = output.epoch();
    fingerprints[(int) next & (fingerprints.length - 1)] = output.fingerprint(checksum);
    onProgress(nowNs);
    taker.onOutput(output);
  }

  private void onHeard(int nodeId, long nowNs) {
    isHeard[nodeId] = true;
    heardNs[nodeId] = nowNs;
  }

  /** Each node's first report counts, because the first node to respond may be isolated (O7). */
  private void noteExisting(int nodeId, long last) {
    if (!hasReported[nodeId]) {
      existing = Math.max(existing, last);
    }
  }

  private void onProgress(long nowNs) {
    progressNs = nowNs;
    timeoutNs = MIN_TIMEOUT_NS;
  }

  /**
   * Compares a duplicate output with the copy that was delivered. A difference means that the nodes
   * have diverged, and stops the stream.
   */
  private void compare(OutputRecord output) {
    long back = number - output.number();
    boolean isKnown = output.number() >= firstTaken && !compared.isReachedBy(back);
    if (isKnown
        && fingerprints[(int) output.number() & (fingerprints.length - 1)]
            != output.fingerprint(checksum)) {
      String reason =
          "the nodes differ in output "
              + output.number()
              + ": their states have diverged, or the history has changed. Check the nodes' event"
              + " logs, and compare their output logs";
      if (output.epoch() == epoch) {
        isStopped = true;
        taker.onDiverged(reason);
      } else {
        stop(reason);
      }
    }
  }

  /** Handles a node's report of the stream's last number. */
  public void onUpTo(int nodeId, long last, long nowNs) {
    onHeard(nodeId, nowNs);
    earliest[nodeId] = 0;
    known = Math.max(known, last);
    noteExisting(nodeId, last);
    hasReported[nodeId] = true;
    if (ask == 0) {
      ask = 1;
      if (number == NOW) {
        number = last;
        firstTaken = last + 1;
      }
      onProgress(nowNs);
    }
  }

  /** Handles a node's report that it has deleted the outputs before {@code first}. */
  public void onGone(int nodeId, long first, long nowNs) {
    if (isStopped) {
      return;
    }
    onHeard(nodeId, nowNs);
    if (!isGap(first)) {
      isFeedStopped = true;
      return;
    }
    if (!isAnyGone()) {
      goneSinceNs = nowNs;
    }
    earliest[nodeId] = first;
    known = Math.max(known, first - 1);
    if (nowNs - goneSinceNs < taker.gapTimeoutNs()) {
      return; // give the other nodes time to send the outputs
    }
    long least = Long.MAX_VALUE;
    for (int node = 0; node < MAX_NODES; node++) {
      if (isHeard[node] && nowNs - heardNs[node] < SILENT_NS) {
        if (!isGap(earliest[node])) {
          return;
        }
        least = Math.min(least, earliest[node]);
      }
    }
    skipTo(least, nowNs);
  }

  private boolean isAnyGone() {
    for (long first : earliest) {
      if (isGap(first)) {
        return true;
      }
    }
    return false;
  }

  /** A node's report ceases to show a gap once another node has delivered the missing outputs. */
  private boolean isGap(long firstOfNode) {
    return firstOfNode > number() + 1;
  }

  private void skipTo(long first, long nowNs) {
    assert first > number + 1 : "a skip passes at least one output";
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
              + " are gone: all nodes have deleted them, for lack of disk space or because of a retention setting, or an accepted replay has replaced them. To continue"
              + " without them, resume after output "
              + (first - 1));
    }
  }

  /** Handles a node's refusal of the subscription. */
  public void onRefused(String reason) {
    onRefused(0, reason);
  }

  /** Handles a refusal that names the first output known to differ, or 0. */
  public void onRefused(long differsFrom, String reason) {
    if (!isStopped) {
      isStopped = true;
      taker.onRefused(differsFrom, reason);
    }
  }

  private void stop(String reason) {
    if (!isStopped) {
      isStopped = true;
      taker.onStopped(reason);
    }
  }

  /** Restarts the wait for missing outputs, because they may be among the unread messages. */
  public void onNotReading(long nowNs) {
    progressNs = nowNs;
  }

  /**
   * Checks whether the wait for missing outputs has timed out. Returns true if a new request must
   * be sent to the nodes.
   */
  public boolean onTime(long nowNs) {
    boolean isWaiting = known > number || isFeedStopped;
    if (isStopped || ask == 0 || !isWaiting || nowNs - progressNs < timeoutNs) {
      return false;
    }
    isFeedStopped = false;
    progressNs = nowNs;
    timeoutNs = Math.min(2 * timeoutNs, MAX_TIMEOUT_NS);
    ask++;
    return true;
  }

  /** Returns the interval at which the subscriber repeats its request when nothing has changed. */
  public long followIntervalNs() {
    return ask == 0 ? SEEK_INTERVAL_NS : FOLLOW_INTERVAL_NS;
  }

  /** Returns the number of the last delivered output. */
  public long number() {
    return Math.max(0, number);
  }

  public long epoch() {
    return epoch;
  }

  /**
   * Returns how many times the subscriber has requested all outputs after its position. The result
   * is 0 until a node has responded.
   */
  public int ask() {
    return ask;
  }

  /** Returns the highest number that a node is known to have. */
  public long known() {
    return Math.max(known, existing);
  }

  /** Returns the last number that a node may have had when this subscriber started. */
  public long existing() {
    return existing;
  }

  /**
   * Returns whether the stream has stopped. If so, the reason has been passed to {@link
   * Taker#onStopped}.
   */
  public boolean isStopped() {
    return isStopped;
  }
}
