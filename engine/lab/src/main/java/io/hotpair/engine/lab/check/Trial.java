package io.hotpair.engine.lab.check;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.standalone.ServiceRun;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs a service over a file of operations in the current process. Records the result of each call,
 * and takes a snapshot halfway through and at the end.
 *
 * @param operations a file of length-prefixed operations
 * @param count the number of operations to apply
 * @param start a cluster's snapshot, which replaces the empty state
 * @param snapshot the snapshot file that the run writes or starts from
 */
public record Trial(
    ServiceKind kind,
    Path operations,
    long count,
    Optional<Path> start,
    Path snapshot,
    Upgrade upgrade) {
  /**
   * A switch to the latest service version, halfway through the run.
   *
   * @param from the version with which the run starts, or 0 to start with the latest
   * @param isBeforeSnapshot whether the switch directly precedes the snapshot, or directly follows
   *     it
   */
  public record Upgrade(int from, boolean isBeforeSnapshot) {
    static final Upgrade NONE = new Upgrade(0, false);
  }

  /** The starting point of a run. */
  public enum Begin {
    /** The run starts with the first operation. */
    FIRST,
    /**
     * The run starts with the first operation, after another service instance has run in the same
     * process.
     */
    SECOND_INSTANCE,
    /** The run starts with the first operation, and is the only one that runs the queries. */
    WITH_QUERIES,
    /** The run starts from the snapshot that another run wrote. */
    SNAPSHOT
  }

  /**
   * Runs until the operations end or the service fails, and writes the results to the {@code trace}
   * directory.
   */
  public void run(Begin begin, Path trace) throws IOException {
    CollectionOrder.set();
    if (begin == Begin.SECOND_INSTANCE) {
      run(Begin.FIRST, trace);
    }
    long half = count / 2;
    long number = begin == Begin.SNAPSHOT ? half : 0;
    try (TrialTrace steps = new TrialTrace(trace, number);
        OperationSource source =
            FlowSources.open(FlowKind.RECORDED, Optional.of(operations), 0, count)) {
      UnsafeBuffer buffer =
          new UnsafeBuffer(new byte[source.longest() + ServiceRun.TRAILER_LENGTH]);
      for (long i = 0; i < number; i++) {
        source.next(buffer, 0);
      }
      steps.call(TrialTrace.BEGINNING, () -> start(steps, number));
      ServiceRun run = steps.run();
      if (begin == Begin.WITH_QUERIES) {
        run.enableQueries();
      }
      if (begin == Begin.SNAPSHOT) {
        steps.snapshot(TrialTrace.HALF_WAY);
      } else {
        run.begin(upgrade.from() == 0 ? steps.latestVersion() : upgrade.from());
      }
      for (long next = number + 1; next <= count; next++) {
        if (next == half + 1 && upgrade.from() > 0 && !upgrade.isBeforeSnapshot()) {
          run.switchTo(steps.latestVersion());
        }
        int length = source.next(buffer, 0);
        buffer.setMemory(length, ServiceRun.TRAILER_LENGTH, (byte) 0);
        run.apply(source.queries(), source.sender(), buffer, 0, length);
        if (next == half) {
          if (upgrade.isBeforeSnapshot()) {
            run.switchTo(steps.latestVersion());
          }
          steps.snapshot(TrialTrace.HALF_WAY);
          writeSnapshot(run);
        }
      }
      run.end();
      steps.snapshot(TrialTrace.AT_THE_END);
      steps.writeSummary();
    } catch (TrialTrace.Stopped e) {
      return; // The last step of the trace records the failure.
    }
  }

  private void start(TrialTrace steps, long applied) {
    steps.start(kind);
    if (applied > 0) {
      readSnapshot(steps.run());
    } else {
      start.ifPresent(file -> steps.run().startFrom(SnapshotFile.verify(file, Pacer.none())));
    }
  }

  private void writeSnapshot(ServiceRun run) throws IOException {
    try (StateFrames frames = new StateFrames(snapshot)) {
      run.writeSnapshot(frames);
    }
  }

  private void readSnapshot(ServiceRun run) {
    try (DataInputStream in = StateFrames.open(snapshot)) {
      run.readSnapshot(handler -> {
        byte[] frame = StateFrames.read(in);
        if (frame != null) {
          handler.frame(new UnsafeBuffer(frame), 0, frame.length);
        }
        return frame != null;
      });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
