package io.hotpair.engine.internal.check;

import io.hotpair.engine.internal.text.StackTraces;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a service's {@code readSnapshot} replaces the whole state (S8). The test tools
 * share this check.
 *
 * <p>At several points of a run, one used instance reads an earlier and a later snapshot. A new
 * instance reads the later one too, and both apply the following operations. The two must agree on
 * answers, outputs, digests and snapshots, so the service needs no {@code digest()}.
 *
 * <p>A third instance writes the snapshots, and never reads one. If the new instance differs from
 * it, the service is not deterministic, or its snapshots are incomplete. Those faults have their
 * own checks, so this one reports nothing then.
 */
public final class UsedInstanceCheck {
  /** The number of operations after which the check ends. */
  public static final int MAX_OPERATIONS = 1 << 16;

  private static final int GROWTH = 4;

  /** A state of this size gets fewer points, because each point takes several snapshots. */
  private static final long LARGE_BYTES = 4 << 20;

  private static final int LARGE_GROWTH = 64;

  private final Supplier<? extends Run> runs;
  private final Path directory;
  private boolean comparesSnapshots;
  private final List<StateImage> images = new ArrayList<>();

  /** A service instance in a state machine, and the operations that it can apply. */
  public interface Run extends AutoCloseable {
    ReplicatedState state();

    /** Brings a new instance to the state before the first operation, and returns that position. */
    long begin();

    /** Applies up to {@code operations} operations, and returns the new position. */
    long advance(long position, long operations);

    default void write(SnapshotOutput output) {
      state().writeSnapshot(output);
    }

    default void read(SnapshotInput input) {
      state().readSnapshot(input);
    }

    /** Discards the instance. */
    @Override
    void close();
  }

  /** What a new instance has become by reading a snapshot. */
  private record Expected(long digest, StateImage image) {}

  private record Point(StateImage snapshot, Expected expected, int serviceVersion) {}

  @FunctionalInterface
  private interface Work {
    void run() throws IOException;
  }

  @FunctionalInterface
  private interface Search {
    void run(UsedInstanceCheck check) throws IOException;
  }

  /** Ends a search. */
  private static final class Difference extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Difference(String what, @Nullable Throwable cause) {
      super(what, cause);
    }
  }

  private UsedInstanceCheck(
      Supplier<? extends Run> runs, boolean comparesSnapshots, Path directory) {
    this.runs = runs;
    this.comparesSnapshots = comparesSnapshots;
    this.directory = directory;
  }

  /**
   * Returns the fault with its cause and remedy, or nothing if a used instance behaves like a new
   * one.
   *
   * @param comparesSnapshots false to compare only answers, outputs and digests.
   */
  public static Optional<String> run(Supplier<? extends Run> runs, boolean comparesSnapshots) {
    // A random service can differ by chance, but hardly twice in the same way.
    Optional<String> fault = search(runs, comparesSnapshots, UsedInstanceCheck::walk);
    return fault.isPresent()
            && fault.equals(search(runs, comparesSnapshots, UsedInstanceCheck::walk))
        ? fault
        : Optional.empty();
  }

  /** Compares a used state that has just read a snapshot with a new one that {@link Run#begin}s. */
  public static Optional<String> compare(ReplicatedState used, Supplier<? extends Run> runs) {
    return search(
        runs,
        true,
        check -> {
          Expected expected;
          try (Run fresh = runs.get()) {
            fresh.begin();
            expected = check.observe(fresh);
          }
          check.require(expected, used, used::writeSnapshot, "after it read its peer's snapshot");
        });
  }

  private static Optional<String> search(
      Supplier<? extends Run> runs, boolean comparesSnapshots, Search search) {
    Path directory;
    try {
      directory = Files.createTempDirectory("hotpair-restore");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    try {
      search.run(new UsedInstanceCheck(runs, comparesSnapshots, directory));
      return Optional.empty();
    } catch (Difference e) {
      return Optional.of(
          "readSnapshot does not replace the whole state: an instance that had another state "
              + e.getMessage()
              + ". An embedded replica that catches up would diverge. Clear all state at the start"
              + " of readSnapshot");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (RuntimeException | AssertionError | LinkageError | VirtualMachineError e) {
      return Optional.empty(); // a new instance fails, so there is nothing to compare with
    } finally {
      IoUtil.delete(directory.toFile(), true);
    }
  }

  private void walk() throws IOException {
    try (Run source = runs.get();
        Run used = runs.get()) {
      long position = source.begin();
      Point earlier = null;
      for (long applied = 0; ; ) {
        try (Run fresh = runs.get()) {
          StateImage image = imageOf(source::write);
          image.readInto(fresh::read);
          Point later =
              new Point(image, observeAs(source, fresh), source.state().rules().service());
          // No instance ever returns to an earlier service version.
          if (earlier != null && earlier.serviceVersion() == later.serviceVersion()) {
            restore(used, earlier);
          }
          restore(used, later);
          long growth = image.length() < LARGE_BYTES ? GROWTH : LARGE_GROWTH;
          long count = Math.min(Math.max(1, applied * (growth - 1)), MAX_OPERATIONS - applied);
          long from = position;
          position = source.advance(from, count);
          if (position == from) {
            return;
          }
          fresh.advance(from, count);
          Expected expected = observeAs(source, fresh);
          String when = "in the operations after it read a snapshot";
          onUsed(when, () -> used.advance(from, count));
          require(expected, used.state(), used::write, when);
          applied += count;
          earlier = later;
          deleteImagesExcept(List.of(image, later.expected().image()));
        }
      }
    }
  }

  private void deleteImagesExcept(List<StateImage> needed) throws IOException {
    for (StateImage image : images) {
      if (!needed.contains(image)) {
        image.delete();
      }
    }
    images.retainAll(needed);
  }

  /** Observes a new instance, which must behave like the one whose snapshot it has read. */
  private Expected observeAs(Run source, Run fresh) throws IOException {
    Expected expected = observe(fresh);
    if (source.state().digest() != expected.digest()) {
      throw new IllegalStateException("a new instance already differs");
    }
    comparesSnapshots = comparesSnapshots && isSameState(imageOf(source::write), expected.image());
    return expected;
  }

  private void restore(Run used, Point point) throws IOException {
    onUsed("in readSnapshot", () -> point.snapshot().readInto(used::read));
    require(point.expected(), used.state(), used::write, "after it read a snapshot");
  }

  private Expected observe(Run run) throws IOException {
    return new Expected(run.state().digest(), imageOf(run::write));
  }

  private void require(
      Expected expected, ReplicatedState used, Consumer<SnapshotOutput> writer, String when)
      throws IOException {
    onUsed(
        when,
        () -> {
          if (used.digest() != expected.digest()) {
            throw new Difference(
                "differs from a new one in answers, outputs or digest() " + when, null);
          }
          if (comparesSnapshots && !isSameState(imageOf(writer), expected.image())) {
            throw new Difference("writes another snapshot than a new one " + when, null);
          }
        });
  }

  private static void onUsed(String when, Work work) throws IOException {
    try {
      work.run();
    } catch (Difference | UncheckedIOException e) {
      throw e;
    } catch (RuntimeException | AssertionError e) {
      throw new Difference("throws " + e + " " + when + StackTraces.placeOf(e), e);
    }
  }

  /** A new instance drops what is not state, such as the capacity that a cleared map has kept. */
  private boolean isSameState(StateImage one, StateImage other) throws IOException {
    return one.hasSameBytesAs(other) || rewritten(one).hasSameBytesAs(rewritten(other));
  }

  private StateImage rewritten(StateImage image) throws IOException {
    try (Run run = runs.get()) {
      image.readInto(run::read);
      return imageOf(run::write);
    }
  }

  private StateImage imageOf(Consumer<SnapshotOutput> writer) throws IOException {
    StateImage image = new StateImage(Files.createTempFile(directory, "", ""), writer);
    images.add(image);
    return image;
  }
}
