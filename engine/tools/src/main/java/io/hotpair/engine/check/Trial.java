package io.hotpair.engine.check;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.process.ServiceKind;
import io.hotpair.engine.process.ServiceRun;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One run of a service over operations, in the process that is to be tried. It writes down what
 * each call led to, and its state half way and at the end.
 */
public final class Trial {
  /** Where a run begins. */
  public enum Begin {
    /** With the first operation. */
    FIRST,
    /** With the first operation, after another instance was served in the same process. */
    SECOND_INSTANCE,
    /** With the snapshot that another run has written. */
    SNAPSHOT
  }

  private final ServiceKind kind;
  private final Path operations;
  private final long count;
  private final int offset;
  private final Path snapshot;
  private ServiceRun run;

  /**
   * Prepares a run over a file of operations, each behind its length. So many are applied; each
   * lies at an offset in its buffer, and what lies around it is no zero then. The snapshot is
   * written, or begun with.
   */
  public Trial(ServiceKind kind, Path operations, long count, int offset, Path snapshot) {
    this.kind = kind;
    this.operations = operations;
    this.count = count;
    this.offset = offset;
    this.snapshot = snapshot;
  }

  /** Runs to the end, or to where the service fails; the trace is a directory to write to. */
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
          new UnsafeBuffer(new byte[2 * offset + source.longest() + ServiceRun.ROOM_BEHIND]);
      for (long i = 0; i < number; i++) {
        source.next(buffer, offset);
      }
      steps.call(TrialTrace.BEGINNING, () -> start(steps, number));
      if (begin == Begin.SNAPSHOT) {
        steps.snapshot(TrialTrace.HALF_WAY);
      } else {
        run.begin();
      }
      for (long next = number + 1; next <= count; next++) {
        buffer.setMemory(0, buffer.capacity(), (byte) (offset == 0 ? 0 : -1));
        run.apply(buffer, offset, source.next(buffer, offset));
        if (next == half) {
          steps.snapshot(TrialTrace.HALF_WAY);
          writeSnapshot();
        }
      }
      run.end();
      steps.snapshot(TrialTrace.AT_THE_END);
    } catch (TrialTrace.Stopped e) {
      return; // the last step says why
    }
  }

  private void start(TrialTrace steps, long applied) {
    run = steps.start(kind);
    if (applied > 0) {
      readSnapshot();
    }
  }

  private void writeSnapshot() throws IOException {
    try (StateFrames frames = new StateFrames(snapshot)) {
      run.writeSnapshot(frames);
    }
  }

  private void readSnapshot() {
    try (DataInputStream in = StateFrames.open(snapshot)) {
      run.readSnapshot(
          handler -> {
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
