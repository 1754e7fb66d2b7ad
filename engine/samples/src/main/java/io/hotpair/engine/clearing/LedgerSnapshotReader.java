package io.hotpair.engine.clearing;

import io.hotpair.engine.clearing.sbe.MessageHeaderDecoder;
import io.hotpair.engine.clearing.sbe.SnapshotBeginDecoder;
import io.hotpair.engine.clearing.sbe.SnapshotMoneyDecoder;
import io.hotpair.engine.clearing.sbe.SnapshotPositionDecoder;
import io.hotpair.engine.orderbook.SnapshotFrames;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.DirectBuffer;

/**
 * Builds a new ledger from snapshot frames, and verifies its digest. Use one instance per snapshot.
 */
final class LedgerSnapshotReader implements SnapshotOutput {
  private final Ledger ledger = new Ledger();
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final SnapshotFrames frames =
      new SnapshotFrames(
          "the clearing", ClearingService.MESSAGES, SnapshotBeginDecoder.TEMPLATE_ID);

  @Override
  public void frame(DirectBuffer buffer, int offset, int length) {
    switch (frames.next(buffer, offset, length)) {
      case SnapshotBeginDecoder.TEMPLATE_ID ->
          begin(new SnapshotBeginDecoder().wrapAndApplyHeader(buffer, offset, header));
      case SnapshotMoneyDecoder.TEMPLATE_ID -> {
        var money = new SnapshotMoneyDecoder().wrapAndApplyHeader(buffer, offset, header);
        ledger.restore(money.account(), Balance.MONEY, money.money().high(), money.money().low());
      }
      case SnapshotPositionDecoder.TEMPLATE_ID -> {
        var position = new SnapshotPositionDecoder().wrapAndApplyHeader(buffer, offset, header);
        frames.check(position.symbolId() >= 0, "has a position in symbol " + position.symbolId());
        ledger.restore(
            position.account(),
            position.symbolId(),
            position.position().high(),
            position.position().low());
      }
      default -> frames.check(false, "is not a snapshot frame");
    }
  }

  /** Verifies that the snapshot is complete, and returns the restored ledger. */
  Ledger finish() {
    frames.end(ledger.digest());
    return ledger;
  }

  private void begin(SnapshotBeginDecoder begin) {
    frames.begin(
        begin.formatVersion(),
        LedgerSnapshotWriter.FORMAT_VERSION,
        0L + begin.accountCount() + begin.positionCount(),
        begin.digest());
  }
}
