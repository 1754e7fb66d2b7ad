package io.hotpair.engine.lab.drill;

/**
 * Finds a rate that the machine holds, from the latencies of short warm-up steps. The rate first
 * rises from a low value, because an overloaded JVM has no time to compile. It then falls until the
 * warm processes answer promptly. This class performs no I/O.
 */
final class RateProbe {
  private static final long HIGHEST_START_RATE = 1_250;

  /** The bounds on a prompt step. Shorter delays come from the scheduler, and not from the rate. */
  private static final double PROMPT_P50_US = 5_000;

  private static final double PROMPT_P90_US = 20_000;

  /** A median above this bound means that a queue built up. */
  private static final double QUEUED_P50_US = 20_000;

  /** A rate gets a second step before it is given up, because the compilers may have been busy. */
  private static final int ATTEMPTS = 2;

  private enum Phase {
    /** The first step loads classes, so a queue means nothing. */
    COLD,
    /** Every step so far has built up a queue. */
    STARTING,
    RISING,
    FALLING,
    DONE
  }

  private final long targetRate;

  /** Below this rate, latency depends on the rate only if a queue builds up. */
  private final long startRate;

  private Phase phase = Phase.COLD;
  private int halvings;
  private int misses;
  private long promptRate;

  /** Creates a probe that never exceeds the given rate. */
  RateProbe(long targetRate) {
    this.targetRate = targetRate;
    while (targetRate >> halvings > HIGHEST_START_RATE) {
      halvings++;
    }
    startRate = targetRate >> halvings;
  }

  boolean isDone() {
    return phase == Phase.DONE;
  }

  long nextRate() {
    return targetRate >> halvings;
  }

  /** Records the latencies of a step at {@link #nextRate}. */
  void onStep(double p50Us, double p90Us) {
    boolean isQueued = p50Us > QUEUED_P50_US && nextRate() > 1;
    boolean isPrompt = p50Us <= PROMPT_P50_US && p90Us <= PROMPT_P90_US;
    if (isPrompt) {
      promptRate = nextRate();
    }
    if (phase == Phase.COLD || phase == Phase.STARTING) {
      if (isQueued) {
        halvings += phase == Phase.STARTING ? 1 : 0;
        phase = Phase.STARTING;
        return;
      }
      phase = Phase.RISING;
    }
    if (phase == Phase.RISING && !isQueued && halvings > 0) {
      halvings--;
      misses = 0;
    } else if (isPrompt) {
      phase = Phase.DONE;
    } else if (++misses == ATTEMPTS) {
      misses = 0;
      phase = isQueued || nextRate() > startRate ? Phase.FALLING : Phase.DONE;
      halvings += phase == Phase.FALLING ? 1 : 0;
    }
  }

  /** Returns the result. If the probe was cut short while rising, the result is a cautious one. */
  long chosenRate() {
    return phase == Phase.RISING
        ? Math.max(Math.max(1, promptRate), Math.min(startRate, nextRate() / 2))
        : nextRate();
  }
}
