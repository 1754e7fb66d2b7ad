package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.Operation;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.sbe.RecordKind;

/**
 * Applies records to a replicated state: in a live node's apply stage, and for replays, snapshots
 * and reference runs. Not thread-safe.
 */
public final class RecordPlayer {
  private RecordFields record;

  /** The reusable operation that is passed to the service. */
  private final BytesOperation operation;

  /**
   * Creates a player. The caller points {@code record} at each record before calling {@link
   * #apply}.
   */
  public RecordPlayer(RecordFields record, boolean isPossibleRepeat) {
    this.record = record;
    operation = new BytesOperation(isPossibleRepeat);
  }

  /** Creates a player for a journal, whose operations may have been answered before. */
  public RecordPlayer(RecordFields record) {
    this(record, true);
  }

  /** Creates a player for a journal, whose caller passes each record to {@link #at}. */
  public RecordPlayer() {
    this(null);
  }

  public RecordPlayer at(RecordFields next) {
    record = next;
    return this;
  }

  /** Applies the current record. */
  public void apply(ReplicatedState state) {
    state.apply(record.kind(), record.epoch(), operation());
  }

  /** Returns the current record as the service sees it. */
  public Operation operation() {
    int length =
        record.kind() == RecordKind.OPERATION
            ? LinkSession.operationLength(record.sessionId(), record.payloadLength())
            : record.payloadLength();
    return operation
        .wrap(record.buffer(), record.payloadOffset(), length)
        .at(record.sequence(), record.timestampNs())
        .by(record.sessionId(), record.clientSequence());
  }
}
