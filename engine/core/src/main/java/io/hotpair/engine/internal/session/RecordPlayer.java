package io.hotpair.engine.internal.session;

import io.hotpair.engine.service.Operation;
import io.hotpair.journal.RecordFlyweight;
import io.hotpair.journal.sbe.SessionOpenedDecoder;

/**
 * Applies records out of a journal to a replicated state, as a live node's apply stage does: for
 * replays, snapshots and reference runs. One thread.
 */
public final class RecordPlayer {
  private final RecordFlyweight record;

  /** Whatever comes out of a journal may have been put out before. */
  private final BytesOperation operation = new BytesOperation(true);

  private final SessionOpenedDecoder sessionOpened = new SessionOpenedDecoder();

  /** The record is to be wrapped around each one before {@link #apply}. */
  public RecordPlayer(RecordFlyweight record) {
    this.record = record;
  }

  /** Applies the record that is wrapped now. */
  public void apply(ReplicatedState state) {
    state.at(record.epoch(), record.sequence(), record.timestampNs());
    switch (record.kind()) {
      case OPERATION -> state.onOperation(operation());
      case SESSION_OPEN -> openSession(state);
      case SESSION_CLOSE -> state.onSessionClose(record.sessionId(), record.timestampNs());
      case TIMER -> state.onTimer(record.clientSequence(), record.timestampNs());
      case RULES -> state.onRules(RulesRecord.next(record.buffer(), record.payloadOffset()));
      case EPOCH_START, ADMIT, CANCEL_ADMIT, OUTPUT, QUERY, NULL_VAL -> {
        // changes nothing of the service
      }
    }
  }

  private void openSession(ReplicatedState state) {
    sessionOpened.wrap(
        record.buffer(),
        record.payloadOffset(),
        SessionOpenedDecoder.BLOCK_LENGTH,
        SessionOpenedDecoder.SCHEMA_VERSION);
    int streamId = sessionOpened.responseStreamId();
    String channel = sessionOpened.responseChannel();
    state.onSessionOpen(record.sessionId(), streamId, channel, record.timestampNs());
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
