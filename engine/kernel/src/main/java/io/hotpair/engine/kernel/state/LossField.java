package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.engine.service.HistoryLoss.Cause;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.sbe.EpochStartDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The loss in an EPOCH_START record, which tells the service that history may be lost (H1). Every
 * epoch begins with that record, so no operation can come before the call. If the whole history is
 * lost, or was restored with old rules, the RULES record that follows states the loss instead.
 *
 * @param epoch the loss epoch, or 0 if the epoch begins with all committed records.
 * @param firstReplaced the first record whose results an operator has replaced, or 0 (O11).
 */
public record LossField(long epoch, Cause cause, long firstReplaced) {
  public static final LossField NONE = new LossField(0, Cause.UNKNOWN);

  private static final int EPOCH_OFFSET = EpochStartDecoder.BLOCK_LENGTH;
  private static final int CAUSE_OFFSET = EPOCH_OFFSET + Long.BYTES;
  private static final int REPLACED_OFFSET = CAUSE_OFFSET + 1;
  private static final int MAX_LENGTH = REPLACED_OFFSET + Long.BYTES;

  /** Creates a loss that has replaced no results. */
  public LossField(long epoch, Cause cause) {
    this(epoch, cause, 0);
  }

  public boolean isPresent() {
    return epoch != 0;
  }

  /** Returns what a record may state under the given version of Hotpair's rules. */
  public LossField under(int rules) {
    return RulesFeature.LOSSES_HAVE_CAUSES.isIn(rules) ? this : new LossField(epoch, Cause.UNKNOWN);
  }

  /** Returns the length of an EPOCH_START payload that states this loss. */
  public int payloadLength() {
    if (!isPresent()) {
      return EPOCH_OFFSET;
    }
    if (firstReplaced != 0) {
      return MAX_LENGTH;
    }
    return cause == Cause.UNKNOWN ? CAUSE_OFFSET : REPLACED_OFFSET;
  }

  /** Adds this loss to the EPOCH_START payload at {@code offset}. */
  public void put(MutableDirectBuffer buffer, int offset) {
    if (payloadLength() > EPOCH_OFFSET) {
      buffer.putLong(offset + EPOCH_OFFSET, epoch, ByteOrder.LITTLE_ENDIAN);
    }
    if (payloadLength() > CAUSE_OFFSET) {
      buffer.putByte(offset + CAUSE_OFFSET, (byte) LastLoss.codeOf(cause));
    }
    if (payloadLength() > REPLACED_OFFSET) {
      buffer.putLong(offset + REPLACED_OFFSET, firstReplaced, ByteOrder.LITTLE_ENDIAN);
    }
  }

  /** Returns the client sequence field of a RULES record, which has the cause above the window. */
  public long withWindow(int window) {
    return (long) LastLoss.codeOf(cause) << Integer.SIZE | window;
  }

  /** Returns the loss in an EPOCH_START payload. */
  public static LossField of(DirectBuffer buffer, int offset, int length) {
    if (length != CAUSE_OFFSET && length != REPLACED_OFFSET && length != MAX_LENGTH) {
      return NONE;
    }
    return new LossField(
        buffer.getLong(offset + EPOCH_OFFSET, ByteOrder.LITTLE_ENDIAN),
        LastLoss.causeOf(length == CAUSE_OFFSET ? 0 : buffer.getByte(offset + CAUSE_OFFSET)),
        length == MAX_LENGTH
            ? buffer.getLong(offset + REPLACED_OFFSET, ByteOrder.LITTLE_ENDIAN)
            : 0);
  }

  /** Returns the loss that any record in a journal states. */
  public static LossField ofStored(RecordFields record) {
    return switch (record.kind()) {
      case EPOCH_START -> of(record.buffer(), record.payloadOffset(), record.payloadLength());
      case RULES -> ofRules(record.sessionId(), record.clientSequence());
      default -> NONE;
    };
  }

  /** Returns the loss in the header of a RULES record, which has no session. */
  static LossField ofRules(long sessionId, long clientSequence) {
    return new LossField(sessionId, LastLoss.causeOf((int) (clientSequence >>> Integer.SIZE)));
  }
}
