package io.hotpair.engine.lab.check;

import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.process.standalone.Effects;
import io.hotpair.engine.process.standalone.ServiceRun;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * The first service call at which two runs differ.
 *
 * @param index the position of the call in the first run's trace
 * @param event the reason for the call, as in {@link Step}
 * @param number the operation number, as in {@link Step}
 * @param trace the stack trace of a failure in the second run, or an empty string
 */
record Difference(
    long index, String event, long number, String what, String first, String second, String trace) {
  /** The value of {@link #what} when the snapshots of two runs differ. */
  static final String SNAPSHOT = "snapshot";

  /** Finds the first difference between two traces. Not thread-safe. */
  static final class Search {
    private final Path first;
    private final Path second;
    private final boolean hasSnapshots;
    private final ServiceCodec codec;
    private long index;

    /** Creates a search that compares snapshots only if {@code hasSnapshots} is true. */
    Search(Path first, Path second, boolean hasSnapshots, ServiceCodec codec) {
      this.first = first;
      this.second = second;
      this.hasSnapshots = hasSnapshots;
      this.codec = codec;
    }

    /**
     * Returns the first difference, if any.
     *
     * @param isFromSnapshot whether the second run started from the snapshot that the first run
     *     wrote halfway through
     */
    Optional<Difference> run(boolean isFromSnapshot) throws IOException {
      try (DataInputStream one = StateFrames.open(TrialTrace.steps(first));
          DataInputStream other = StateFrames.open(TrialTrace.steps(second))) {
        Step expected = next(one);
        Step found = Step.read(other);
        if (isFromSnapshot) {
          if (found.isFailed()) {
            return ofFailure(found, "", found);
          }
          found = Step.read(other);
          while (expected != null && !expected.event().equals(TrialTrace.HALF_WAY)) {
            expected = next(one);
          }
        }
        while (expected != null) {
          Optional<Difference> difference = between(expected, found);
          if (difference.isPresent()) {
            return difference;
          }
          expected = next(one);
          found = Step.read(other);
        }
        return Optional.empty();
      }
    }

    private Step next(DataInputStream one) throws IOException {
      index++;
      return Step.read(one);
    }

    private Optional<Difference> between(Step one, Step other) throws IOException {
      if (other == null || !one.event().equals(other.event())) {
        return of(one, "call", one.event(), other == null ? "none" : other.event());
      }
      if (!one.failure().equals(other.failure())) {
        return ofFailure(one, one.failure(), other);
      }
      if (!Arrays.equals(one.answer(), other.answer())) {
        if (one.event().equals(ServiceRun.OPERATION)) {
          return of(
              one,
              "answer",
              Effects.describe(one.answer(), codec),
              Effects.describe(other.answer(), codec));
        }
        if (hasSnapshots) {
          return snapshots(one);
        }
      }
      if (!Arrays.equals(one.outputs(), other.outputs())) {
        String[] texts = Effects.firstDifferentOutput(one.outputs(), other.outputs(), codec);
        return of(one, "output", texts[0], texts[1]);
      }
      return one.digest() == other.digest()
          ? Optional.empty()
          : of(one, "digest", Long.toHexString(one.digest()), Long.toHexString(other.digest()));
    }

    private Optional<Difference> snapshots(Step step) throws IOException {
      String[] texts =
          StateFrames.difference(
              TrialTrace.snapshot(first, step.event()), TrialTrace.snapshot(second, step.event()));
      return of(step, SNAPSHOT, texts[0], texts[1]);
    }

    private Optional<Difference> of(Step at, String what, String one, String other) {
      return Optional.of(new Difference(index, at.event(), at.number(), what, one, other, ""));
    }

    private Optional<Difference> ofFailure(Step at, String failure, Step other) {
      return Optional.of(
          new Difference(
              index,
              at.event(),
              at.number(),
              "failure",
              orNone(failure),
              orNone(other.failure()),
              other.trace()));
    }
  }

  private static String orNone(String failure) {
    return failure.isEmpty() ? "none" : failure;
  }
}
