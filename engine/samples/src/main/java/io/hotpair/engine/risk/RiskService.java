package io.hotpair.engine.risk;

import io.hotpair.engine.orderbook.ExecutionReader;
import io.hotpair.engine.orderbook.MessageForm;
import io.hotpair.engine.orderbook.OperationForm;
import io.hotpair.engine.orderbook.sbe.ExecutionDecoder;
import io.hotpair.engine.risk.sbe.ExposureDecoder;
import io.hotpair.engine.risk.sbe.ExposureEncoder;
import io.hotpair.engine.risk.sbe.MessageHeaderDecoder;
import io.hotpair.engine.risk.sbe.MessageHeaderEncoder;
import io.hotpair.engine.risk.sbe.QueryExposureDecoder;
import io.hotpair.engine.risk.sbe.Reason;
import io.hotpair.engine.risk.sbe.RiskReportDecoder;
import io.hotpair.engine.risk.sbe.RiskReportEncoder;
import io.hotpair.engine.risk.sbe.SetLimitsDecoder;
import io.hotpair.engine.risk.sbe.SnapshotBeginDecoder;
import io.hotpair.engine.risk.sbe.SnapshotLimitsDecoder;
import io.hotpair.engine.risk.sbe.SnapshotOrderDecoder;
import io.hotpair.engine.risk.sbe.SnapshotPositionDecoder;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Checks orders against their accounts' limits before they reach the book.
 *
 * <p>Clients send order book operations, with the account as the owner, and the operations of
 * {@link RiskCommands}. The service forwards each permitted order book operation unchanged on the
 * stream {@code orders}, which feeds the matching component. The answer is a {@code RiskReport},
 * which confirms the forwarding or gives the reject reason. The matching component reports the
 * outcome to the order's owner, and to this service on the stream {@code executions}.
 *
 * <p>Each account has two limits. The position limit caps the long or short position that would
 * result in a symbol if all open orders on one side were filled. The value limit caps the total
 * value of all open orders. An order is open from when it is forwarded until the matching component
 * reports that nothing remains. While a replace is pending, both the old and the new order count.
 *
 * <p>Not thread-safe. The service allocates nothing per operation once its tables have grown to fit
 * the open orders, the accounts and their symbols.
 */
public final class RiskService implements ReplicatedService {
  /** The position limit of an account whose limits have never been set. */
  public static final long DEFAULT_MAX_POSITION = 1_000_000;

  /** The default limit on the value of an account's open orders: 100 million currency units. */
  public static final long DEFAULT_MAX_OPEN_VALUE = 1_000_000_000_000L;

  /** The highest allowed value of either limit. */
  public static final long GREATEST_LIMIT = 1L << 60;

  /** Identifies the messages of the risk schema. */
  static final MessageForm MESSAGES =
      new MessageForm(SetLimitsDecoder.SCHEMA_ID, SetLimitsDecoder.SCHEMA_VERSION)
          .with(SetLimitsDecoder.TEMPLATE_ID, SetLimitsDecoder.BLOCK_LENGTH)
          .with(QueryExposureDecoder.TEMPLATE_ID, QueryExposureDecoder.BLOCK_LENGTH)
          .with(RiskReportDecoder.TEMPLATE_ID, RiskReportDecoder.BLOCK_LENGTH)
          .with(ExposureDecoder.TEMPLATE_ID, ExposureDecoder.BLOCK_LENGTH)
          .with(SnapshotBeginDecoder.TEMPLATE_ID, SnapshotBeginDecoder.BLOCK_LENGTH)
          .with(SnapshotLimitsDecoder.TEMPLATE_ID, SnapshotLimitsDecoder.BLOCK_LENGTH)
          .with(SnapshotPositionDecoder.TEMPLATE_ID, SnapshotPositionDecoder.BLOCK_LENGTH)
          .with(SnapshotOrderDecoder.TEMPLATE_ID, SnapshotOrderDecoder.BLOCK_LENGTH);

  private final ExecutionReader executions = new ExecutionReader();
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final SetLimitsDecoder setLimits = new SetLimitsDecoder();
  private final QueryExposureDecoder queryExposure = new QueryExposureDecoder();
  private final MessageHeaderEncoder answerHeader = new MessageHeaderEncoder();
  private final RiskReportEncoder report = new RiskReportEncoder();
  private final ExposureEncoder exposure = new ExposureEncoder();
  private ServiceContext context;
  private Outputs outputs;
  private Exposures exposures;
  private OrderGate gate;
  private ExecutionBooker booker;

  @Override
  public void onStart(ServiceContext serviceContext) {
    context = serviceContext;
    outputs = serviceContext.outputs("orders");
    begin(new Exposures());
  }

  private void begin(Exposures state) {
    exposures = state;
    gate = new OrderGate(state, outputs);
    booker = new ExecutionBooker(state);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    DirectBuffer buffer = operation.buffer();
    int offset = operation.offset();
    int length = operation.length();
    int orderTemplateId = OperationForm.OPERATIONS.templateId(buffer, offset, length);
    if (orderTemplateId != MessageForm.NONE) {
      Reason reason = gate.pass(orderTemplateId, buffer, offset, length);
      return report(answer, gate.orderId(), reason);
    }
    ExecutionDecoder execution = executions.read(buffer, offset, length);
    if (execution != null) {
      return onExecution(execution, operation.sessionId(), answer);
    }
    return switch (MESSAGES.templateId(buffer, offset, length)) {
      case SetLimitsDecoder.TEMPLATE_ID ->
          report(answer, 0, onSetLimits(setLimits.wrapAndApplyHeader(buffer, offset, header)));
      case QueryExposureDecoder.TEMPLATE_ID ->
          onQuery(queryExposure.wrapAndApplyHeader(buffer, offset, header), answer);
      default -> report(answer, 0, Reason.MALFORMED);
    };
  }

  /**
   * Handles an execution. An execution from a link gets an empty answer, because links discard
   * answers.
   */
  private int onExecution(ExecutionDecoder execution, long sessionId, MutableDirectBuffer answer) {
    if (context.link(sessionId).isEmpty()) {
      return report(answer, execution.orderId(), Reason.NOT_A_CLIENTS);
    }
    booker.book(execution);
    return 0;
  }

  private Reason onSetLimits(SetLimitsDecoder limits) {
    if (limits.account() < 0) {
      return Reason.NO_ACCOUNT;
    }
    if (!isLimit(limits.maxPosition()) || !isLimit(limits.maxOpenValue())) {
      return Reason.BAD_LIMIT;
    }
    exposures.limits(limits.account(), limits.maxPosition(), limits.maxOpenValue());
    return Reason.NONE;
  }

  static boolean isLimit(long value) {
    return value >= 0 && value <= GREATEST_LIMIT;
  }

  private int onQuery(QueryExposureDecoder query, MutableDirectBuffer answer) {
    if (query.account() < 0) {
      return report(answer, 0, Reason.NO_ACCOUNT);
    }
    Account account = exposures.peek(query.account());
    Holding holding = account.peek(query.symbolId());
    exposure
        .wrapAndApplyHeader(answer, 0, answerHeader)
        .account(account.id())
        .maxPosition(account.maxPosition())
        .maxOpenValue(account.maxOpenValue())
        .openValue(account.openValue())
        .position(holding.position())
        .openBuys(holding.openBuys())
        .openSells(holding.openSells())
        .symbolId(holding.symbolId());
    return exposure.limit();
  }

  private int report(MutableDirectBuffer answer, long orderId, Reason reason) {
    report.wrapAndApplyHeader(answer, 0, answerHeader).orderId(orderId).reason(reason);
    return report.limit();
  }

  @Override
  public long digest() {
    return exposures.digest();
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    new RiskSnapshotWriter(exposures, output).write();
  }

  /**
   * {@inheritDoc}
   *
   * <p>If the snapshot is rejected, the state remains unchanged.
   */
  @Override
  public void readSnapshot(SnapshotInput input) {
    RiskSnapshotReader reader = new RiskSnapshotReader();
    while (input.poll(reader)) {
      // Each poll passes one frame to the reader.
    }
    begin(reader.finish());
  }
}
