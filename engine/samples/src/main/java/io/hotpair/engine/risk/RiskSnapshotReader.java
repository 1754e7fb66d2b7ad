package io.hotpair.engine.risk;

import io.hotpair.engine.orderbook.SnapshotFrames;
import io.hotpair.engine.risk.sbe.MessageHeaderDecoder;
import io.hotpair.engine.risk.sbe.Side;
import io.hotpair.engine.risk.sbe.SnapshotBeginDecoder;
import io.hotpair.engine.risk.sbe.SnapshotLimitsDecoder;
import io.hotpair.engine.risk.sbe.SnapshotOrderDecoder;
import io.hotpair.engine.risk.sbe.SnapshotPositionDecoder;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.DirectBuffer;

/**
 * Builds a new state from snapshot frames. It validates the values that could corrupt the data
 * structures, and relies on the digest to detect other errors. Use one instance per snapshot.
 */
final class RiskSnapshotReader implements SnapshotOutput {
  private final Exposures exposures = new Exposures();
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final SnapshotFrames frames =
      new SnapshotFrames("the risk check", RiskService.MESSAGES, SnapshotBeginDecoder.TEMPLATE_ID);

  @Override
  public void frame(DirectBuffer buffer, int offset, int length) {
    switch (frames.next(buffer, offset, length)) {
      case SnapshotBeginDecoder.TEMPLATE_ID ->
          begin(new SnapshotBeginDecoder().wrapAndApplyHeader(buffer, offset, header));
      case SnapshotLimitsDecoder.TEMPLATE_ID ->
          limits(new SnapshotLimitsDecoder().wrapAndApplyHeader(buffer, offset, header));
      case SnapshotPositionDecoder.TEMPLATE_ID ->
          position(new SnapshotPositionDecoder().wrapAndApplyHeader(buffer, offset, header));
      case SnapshotOrderDecoder.TEMPLATE_ID ->
          order(new SnapshotOrderDecoder().wrapAndApplyHeader(buffer, offset, header));
      default -> frames.check(false, "is not a snapshot frame");
    }
  }

  /** Verifies that the snapshot is complete, and returns the restored state. */
  Exposures finish() {
    frames.end(exposures.digest());
    return exposures;
  }

  private void begin(SnapshotBeginDecoder begin) {
    frames.begin(
        begin.formatVersion(),
        RiskSnapshotWriter.FORMAT_VERSION,
        0L + begin.limitCount() + begin.positionCount() + begin.orderCount(),
        begin.digest());
  }

  private void limits(SnapshotLimitsDecoder limits) {
    frames.check(
        RiskService.isLimit(limits.maxPosition()) && RiskService.isLimit(limits.maxOpenValue()),
        "has an invalid limit");
    exposures.limits(limits.account(), limits.maxPosition(), limits.maxOpenValue());
  }

  private void position(SnapshotPositionDecoder position) {
    long quantity = position.position();
    exposures.trade(position.account(), position.symbolId(), quantity > 0, Math.abs(quantity));
  }

  private void order(SnapshotOrderDecoder order) {
    long orderId = order.orderId();
    long nextId = order.nextOrderId();
    boolean isTaken =
        exposures.isTaken(orderId)
            || (nextId != 0 && nextId != orderId && exposures.isTaken(nextId));
    frames.check(!isTaken, "repeats an order id");
    Side side = order.sideRaw() == Side.BUY.value() ? Side.BUY : Side.SELL;
    frames.check(order.sideRaw() == side.value(), "has an order on neither side");
    OpenOrder open =
        exposures.open(
            orderId,
            exposures.account(order.account()),
            order.symbolId(),
            side == Side.BUY,
            order.price(),
            order.remaining());
    if (nextId != 0) {
      exposures.replace(open, nextId, order.nextPrice(), order.nextQuantity());
    }
  }
}
