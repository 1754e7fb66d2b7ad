package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.Operation;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.sbe.EpochStartDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The loss epoch in an EPOCH_START record, which tells the service that history may be lost (H1).
 * Every epoch begins with that record, so no operation can come before the call. If the whole
 * history is lost, or was restored with old rules, the RULES record that follows states the loss
 * epoch instead.
 */
public final class LossField {
  /** The value of an epoch that begins with all committed records. */
  public static final long NONE = 0;

  private LossField() {}

  /** Returns the length of an EPOCH_START payload that states the given loss epoch. */
  public static int payloadLength(long lossEpoch) {
    return EpochStartDecoder.BLOCK_LENGTH + (lossEpoch == NONE ? 0 : Long.BYTES);
  }

  /** Adds the loss epoch, if any, to the EPOCH_START payload at {@code offset}. */
  public static void put(MutableDirectBuffer buffer, int offset, long lossEpoch) {
    if (lossEpoch != NONE) {
      buffer.putLong(offset + EpochStartDecoder.BLOCK_LENGTH, lossEpoch, ByteOrder.LITTLE_ENDIAN);
    }
  }

  /** Returns the loss epoch in an EPOCH_START payload, or {@link #NONE}. */
  public static long of(DirectBuffer buffer, int offset, int length) {
    return length == EpochStartDecoder.BLOCK_LENGTH + Long.BYTES
        ? buffer.getLong(offset + EpochStartDecoder.BLOCK_LENGTH, ByteOrder.LITTLE_ENDIAN)
        : NONE;
  }

  /** Returns the loss epoch that any record in a journal states, or {@link #NONE}. */
  public static long ofStored(RecordFields record) {
    return switch (record.kind()) {
      case EPOCH_START -> of(record.buffer(), record.payloadOffset(), record.payloadLength());
      case RULES -> record.sessionId();
      default -> NONE;
    };
  }

  /** Returns the loss epoch of a RULES record, which has no session, or {@link #NONE}. */
  static long ofRules(Operation record) {
    return record.sessionId();
  }
}
