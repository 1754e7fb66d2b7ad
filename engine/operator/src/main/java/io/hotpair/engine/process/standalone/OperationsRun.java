package io.hotpair.engine.process.standalone;

import io.hotpair.engine.flow.SentOperation;
import io.hotpair.engine.internal.check.UsedInstanceCheck;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;

/** Gives the {@link UsedInstanceCheck} a list of operations. A position is an index in the list. */
public final class OperationsRun implements UsedInstanceCheck.Run {
  private final ReplicatedService service;
  private final Optional<SnapshotFile> start;
  private final List<SentOperation> operations;
  private final ServiceRun run;

  /**
   * Starts a new instance, which this object discards in the end.
   *
   * @param link the link over which the operations arrive, or empty
   * @param start a cluster's snapshot, which replaces the empty state
   */
  public OperationsRun(
      ReplicatedService service,
      String link,
      Optional<SnapshotFile> start,
      List<SentOperation> operations) {
    this.service = service;
    this.start = start;
    this.operations = operations;
    try {
      run = new ServiceRun(service, link, AnswerOutput.NONE, (what, call) -> call.run());
    } catch (RuntimeException | Error e) {
      ServiceInstances.discard(service);
      throw e;
    }
  }

  public void enableQueries() {
    run.enableQueries();
  }

  @Override
  public ReplicatedState state() {
    return run.state();
  }

  @Override
  public long begin() {
    start.ifPresent(run::startFrom);
    run.begin(service.rulesVersion());
    return 0;
  }

  @Override
  public long advance(long position, long count) {
    int end = (int) Math.min(position + count, operations.size());
    for (SentOperation next : operations.subList((int) position, end)) {
      int length = next.bytes().length;
      byte[] bytes = Arrays.copyOf(next.bytes(), length + ServiceRun.TRAILER_LENGTH);
      run.apply(next.queries(), next.sender(), new UnsafeBuffer(bytes), 0, length);
    }
    return end;
  }

  @Override
  public void write(SnapshotOutput output) {
    run.writeSnapshot(output);
  }

  @Override
  public void read(SnapshotInput input) {
    run.readSnapshot(input);
  }

  @Override
  public void close() {
    ServiceInstances.discard(service);
  }
}
