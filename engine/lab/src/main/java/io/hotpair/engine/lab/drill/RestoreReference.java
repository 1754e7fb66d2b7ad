package io.hotpair.engine.lab.drill;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.standalone.CallbackCoverage;
import io.hotpair.engine.process.standalone.StateWatch;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.scan.JournalScan;
import java.nio.file.Path;

/**
 * Computes the expected state of a restored cluster. The state is built from the original cluster's
 * journal, independently of the backup. The records that the restored cluster has added are then
 * applied on top.
 */
final class RestoreReference implements AnswerOutput {
  /** The id of the first public stream. */
  private static final long STREAM = -1;

  private final ReplicatedService service;
  private final ReplicatedState state;
  private final StateWatch watch;
  private Position lastOutput = new Position(0, 0);
  private long sequence;

  /** The position that a subscriber stores. */
  record Position(long number, long epoch) {}

  RestoreReference(DrillPlan plan, CallbackCoverage coverage) {
    int window = plan.settings().getInt(Setting.SESSION_WINDOW);
    service = plan.service().newService();
    state = new ReplicatedState(coverage.watch(service), this, window);
    watch = new StateWatch(service);
  }

  void discard() {
    ServiceInstances.discard(service);
  }

  /**
   * Applies the next records from a node's journal, up to the given sequence or the end of the
   * journal.
   */
  RestoreReference advance(Path directory, long toSequence) {
    try (JournalScan scan = JournalScan.open(directory, sequence + 1)) {
      SkipTable skips = scan.skips();
      state.skipping(() -> skips);
      RecordFlyweight record = new RecordFlyweight();
      RecordPlayer player = new RecordPlayer(record);
      while (sequence < toSequence && scan.next()) {
        if (scan.sequence() != sequence + 1) {
          throw new CommandException(directory + " lacks record " + (sequence + 1));
        }
        record.wrap(scan.buffer(), scan.offset(), scan.length());
        watch.run(record.kind() == RecordKind.OPERATION, () -> player.apply(state));
        sequence++;
      }
    }
    return this;
  }

  @Override
  public void onOutput(OutputRecord output) {
    if (output.stream() == STREAM) {
      lastOutput = new Position(output.number(), output.epoch());
    }
  }

  boolean hasStateChanged() {
    watch.finish();
    return watch.hasChanged();
  }

  long sequence() {
    return sequence;
  }

  /** Returns the digest as the event log shows it. */
  String digest() {
    return Long.toHexString(state.digest());
  }

  /** Returns the position of a subscriber that has received every output of the first stream. */
  Position lastOutput() {
    return lastOutput;
  }
}
