package io.hotpair.engine.clearing;

import io.hotpair.engine.clearing.sbe.MessageHeaderDecoder;
import io.hotpair.engine.clearing.sbe.MessageHeaderEncoder;
import io.hotpair.engine.clearing.sbe.QueryAccountDecoder;
import io.hotpair.engine.clearing.sbe.Reason;
import io.hotpair.engine.clearing.sbe.RefusalDecoder;
import io.hotpair.engine.clearing.sbe.RefusalEncoder;
import io.hotpair.engine.clearing.sbe.SnapshotBeginDecoder;
import io.hotpair.engine.clearing.sbe.SnapshotMoneyDecoder;
import io.hotpair.engine.clearing.sbe.SnapshotPositionDecoder;
import io.hotpair.engine.clearing.sbe.StatementDecoder;
import io.hotpair.engine.clearing.sbe.StatementEncoder;
import io.hotpair.engine.orderbook.ExecutionReader;
import io.hotpair.engine.orderbook.MessageForm;
import io.hotpair.engine.orderbook.sbe.ExecutionDecoder;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Tracks each account's cash balance and its position in each symbol.
 *
 * <p>The service books only executions that arrive over the link from the matching component.
 * Clients can only query accounts; see {@link ClearingCommands}. Trades of orders without an owner
 * are booked to a separate account. As a result, the positions in each symbol always sum to zero,
 * and so do the cash balances.
 *
 * <p>Not thread-safe. The service allocates nothing per execution once its tables have grown to fit
 * the accounts and their symbols.
 */
public final class ClearingService implements ReplicatedService {
  private static final int MAX_POSITIONS = 1000;
  private static final int LAST_PAGE = -1;

  /** Identifies the messages of the clearing schema. */
  static final MessageForm MESSAGES =
      new MessageForm(QueryAccountDecoder.SCHEMA_ID, QueryAccountDecoder.SCHEMA_VERSION)
          .with(QueryAccountDecoder.TEMPLATE_ID, QueryAccountDecoder.BLOCK_LENGTH)
          .with(RefusalDecoder.TEMPLATE_ID, RefusalDecoder.BLOCK_LENGTH)
          .with(
              StatementDecoder.TEMPLATE_ID,
              StatementDecoder.BLOCK_LENGTH,
              StatementDecoder.PositionsDecoder.sbeBlockLength())
          .with(SnapshotBeginDecoder.TEMPLATE_ID, SnapshotBeginDecoder.BLOCK_LENGTH)
          .with(SnapshotMoneyDecoder.TEMPLATE_ID, SnapshotMoneyDecoder.BLOCK_LENGTH)
          .with(SnapshotPositionDecoder.TEMPLATE_ID, SnapshotPositionDecoder.BLOCK_LENGTH);

  private final ExecutionReader executions = new ExecutionReader();
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final QueryAccountDecoder queryAccount = new QueryAccountDecoder();
  private final MessageHeaderEncoder answerHeader = new MessageHeaderEncoder();
  private final RefusalEncoder refusal = new RefusalEncoder();
  private final StatementEncoder statement = new StatementEncoder();
  private ServiceContext context;
  private Ledger ledger = new Ledger();

  @Override
  public void onStart(ServiceContext serviceContext) {
    context = serviceContext;
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    DirectBuffer buffer = operation.buffer();
    int offset = operation.offset();
    int length = operation.length();
    ExecutionDecoder execution = executions.read(buffer, offset, length);
    if (execution != null) {
      if (context.link(operation.sessionId()).isEmpty()) {
        return refuse(answer, Reason.NOT_A_CLIENTS);
      }
      book(execution);
      return 0; // A link discards answers.
    }
    if (MESSAGES.templateId(buffer, offset, length) != QueryAccountDecoder.TEMPLATE_ID) {
      return refuse(answer, Reason.MALFORMED);
    }
    return state(queryAccount.wrapAndApplyHeader(buffer, offset, header), answer);
  }

  private void book(ExecutionDecoder execution) {
    int symbolId = execution.symbolId();
    if (symbolId < 0) {
      // Only a rejection has no symbol. A position in such a symbol could not be restored.
      return;
    }
    boolean isBuy = ExecutionReader.isBuy(execution);
    long taker = execution.owner();
    for (ExecutionDecoder.FillsDecoder fill : execution.fills()) {
      long maker = fill.makerOwner();
      ledger.trade(
          isBuy ? taker : maker, isBuy ? maker : taker, symbolId, fill.price(), fill.quantity());
    }
  }

  private int state(QueryAccountDecoder query, MutableDirectBuffer answer) {
    Account account = ledger.peek(query.account());
    int from = query.fromSymbolId();
    List<Balance> positions =
        account.positions().stream().filter(position -> position.symbolId() >= from).toList();
    boolean hasMore = positions.size() > MAX_POSITIONS;
    int count = Math.min(positions.size(), MAX_POSITIONS);
    statement
        .wrapAndApplyHeader(answer, 0, answerHeader)
        .account(account.id())
        .nextSymbolId(hasMore ? positions.get(count).symbolId() : LAST_PAGE)
        .money()
        .high(account.money().high())
        .low(account.money().low());
    StatementEncoder.PositionsEncoder group = statement.positionsCount(count);
    for (Balance position : positions.subList(0, count)) {
      group.next().symbolId(position.symbolId());
      group.position().high(position.high()).low(position.low());
    }
    return statement.limit();
  }

  private int refuse(MutableDirectBuffer answer, Reason reason) {
    refusal.wrapAndApplyHeader(answer, 0, answerHeader).reason(reason);
    return refusal.limit();
  }

  @Override
  public long digest() {
    return ledger.digest();
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    new LedgerSnapshotWriter(ledger, output).write();
  }

  /**
   * {@inheritDoc}
   *
   * <p>If the snapshot is rejected, the state remains unchanged.
   */
  @Override
  public void readSnapshot(SnapshotInput input) {
    LedgerSnapshotReader reader = new LedgerSnapshotReader();
    while (input.poll(reader)) {
      // Each poll passes one frame to the reader.
    }
    ledger = reader.finish();
  }
}
