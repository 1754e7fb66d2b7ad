package io.hotpair.engine.clearing;

import io.hotpair.engine.clearing.sbe.MessageHeaderEncoder;
import io.hotpair.engine.clearing.sbe.SnapshotBeginEncoder;
import io.hotpair.engine.clearing.sbe.SnapshotMoneyEncoder;
import io.hotpair.engine.clearing.sbe.SnapshotPositionEncoder;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;

/**
 * Writes a ledger as snapshot frames. Equal ledgers produce identical bytes. Use one instance per
 * snapshot.
 */
final class LedgerSnapshotWriter {
  /** The version of the snapshot format. The reader rejects any other version. */
  static final int FORMAT_VERSION = 1;

  private final Ledger ledger;
  private final SnapshotOutput output;
  private final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final SnapshotMoneyEncoder money = new SnapshotMoneyEncoder();
  private final SnapshotPositionEncoder position = new SnapshotPositionEncoder();

  LedgerSnapshotWriter(Ledger ledger, SnapshotOutput output) {
    this.ledger = ledger;
    this.output = output;
  }

  void write() {
    List<Account> accounts = ledger.accounts();
    List<Balance> monies =
        accounts.stream().map(Account::money).filter(balance -> !balance.isZero()).toList();
    List<Balance> positions =
        accounts.stream().flatMap(account -> account.positions().stream()).toList();
    SnapshotBeginEncoder begin = new SnapshotBeginEncoder();
    begin
        .wrapAndApplyHeader(frame, 0, header)
        .formatVersion(FORMAT_VERSION)
        .accountCount(monies.size())
        .positionCount(positions.size())
        .digest(ledger.digest());
    output.frame(frame, 0, begin.limit());
    monies.forEach(this::writeMoney);
    positions.forEach(this::writePosition);
  }

  private void writeMoney(Balance balance) {
    money.wrapAndApplyHeader(frame, 0, header).account(balance.account());
    money.money().high(balance.high()).low(balance.low());
    output.frame(frame, 0, money.limit());
  }

  private void writePosition(Balance balance) {
    position
        .wrapAndApplyHeader(frame, 0, header)
        .account(balance.account())
        .symbolId(balance.symbolId());
    position.position().high(balance.high()).low(balance.low());
    output.frame(frame, 0, position.limit());
  }
}
