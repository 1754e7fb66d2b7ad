package io.hotpair.engine.internal.session;

import io.hotpair.engine.service.Operation;
import io.hotpair.journal.RecordFlyweight;

/**
 * Applies records out of a journal to a replicated state, as a live node's apply stage does: for
 * replays, snapshots and reference runs. One thread.
 */
public final class RecordPlayer {
  private final RecordFlyweight record;

  /** Whatever comes out of a journal may have been put out before. */
  private final BytesOperation operation = new BytesOperation(true);

  /** The record is to be wrapped around each one before {@link #apply}. */
  public RecordPlayer(RecordFlyweight record) {
    this.record = record;
  }

  /** Applies the record that is wrapped now. */
  public void apply(ReplicatedState state) {
    state.apply(record.kind(), record.epoch(), operation());
  }

  /** The record that is wrapped now, as the service sees it. */
  public Operation operation() {
    int length = LinkSession.operationLength(record.sessionId(), record.payloadLength());
    return operation
        .wrap(record.buffer(), record.payloadOffset(), length)
        .at(record.sequence(), record.timestampNs())
        .by(record.sessionId(), record.clientSequence());
  }
}
