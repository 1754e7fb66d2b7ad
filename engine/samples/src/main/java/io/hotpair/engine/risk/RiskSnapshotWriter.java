package io.hotpair.engine.risk;

import io.hotpair.engine.risk.sbe.MessageHeaderEncoder;
import io.hotpair.engine.risk.sbe.Side;
import io.hotpair.engine.risk.sbe.SnapshotBeginEncoder;
import io.hotpair.engine.risk.sbe.SnapshotLimitsEncoder;
import io.hotpair.engine.risk.sbe.SnapshotOrderEncoder;
import io.hotpair.engine.risk.sbe.SnapshotPositionEncoder;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.Comparator;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;

/**
 * Writes the state as snapshot frames. Equal states produce identical bytes. Use one instance per
 * snapshot.
 */
final class RiskSnapshotWriter {
  /** The version of the snapshot format. The reader rejects any other version. */
  static final int FORMAT_VERSION = 1;

  private final Exposures exposures;
  private final SnapshotOutput output;
  private final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final SnapshotLimitsEncoder limits = new SnapshotLimitsEncoder();
  private final SnapshotPositionEncoder position = new SnapshotPositionEncoder();
  private final SnapshotOrderEncoder order = new SnapshotOrderEncoder();

  RiskSnapshotWriter(Exposures exposures, SnapshotOutput output) {
    this.exposures = exposures;
    this.output = output;
  }

  void write() {
    List<Account> limited =
        exposures.accounts().stream()
            .filter(account -> !account.hasDefaultLimits())
            .sorted(Comparator.comparingLong(Account::id))
            .toList();
    List<Holding> holdings =
        exposures.accounts().stream()
            .flatMap(account -> account.holdings().stream())
            .filter(holding -> holding.position() != 0)
            .sorted(Comparator.comparingLong(Holding::account).thenComparingInt(Holding::symbolId))
            .toList();
    List<OpenOrder> orders =
        exposures.orders().stream()
            .distinct()
            .sorted(Comparator.comparingLong(OpenOrder::id))
            .toList();
    SnapshotBeginEncoder begin = new SnapshotBeginEncoder();
    begin
        .wrapAndApplyHeader(frame, 0, header)
        .formatVersion(FORMAT_VERSION)
        .limitCount(limited.size())
        .positionCount(holdings.size())
        .orderCount(orders.size())
        .digest(exposures.digest());
    output.frame(frame, 0, begin.limit());
    limited.forEach(this::write);
    holdings.forEach(this::write);
    orders.forEach(this::write);
  }

  private void write(Account account) {
    limits
        .wrapAndApplyHeader(frame, 0, header)
        .account(account.id())
        .maxPosition(account.maxPosition())
        .maxOpenValue(account.maxOpenValue());
    output.frame(frame, 0, limits.limit());
  }

  private void write(Holding holding) {
    position
        .wrapAndApplyHeader(frame, 0, header)
        .account(holding.account())
        .position(holding.position())
        .symbolId(holding.symbolId());
    output.frame(frame, 0, position.limit());
  }

  private void write(OpenOrder open) {
    order
        .wrapAndApplyHeader(frame, 0, header)
        .orderId(open.id())
        .account(open.account().id())
        .price(open.price())
        .remaining(open.remaining())
        .nextOrderId(open.nextId())
        .nextPrice(open.nextPrice())
        .nextQuantity(open.nextQuantity())
        .symbolId(open.holding().symbolId())
        .side(open.isBuy() ? Side.BUY : Side.SELL);
    output.frame(frame, 0, order.limit());
  }
}
