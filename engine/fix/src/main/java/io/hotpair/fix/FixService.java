package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.BusinessRejectReasonValues.NotAuthorized;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.BusinessRejectReasonValues.UnsupportedMessageType;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.Other;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.ValueIsIncorrect;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.BusinessMessageReject;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.NewOrderSingle;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.OrderCancelReplaceRequest;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.OrderCancelRequest;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Account;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SenderCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SendingTime;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.fix44.FIX44Enumerations.BusinessRejectReasonValues;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SkippedEvent;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.fix.FixOperation.Kind;
import io.hotpair.fix.MessageParser.Form;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The order book, extended with replicated FIX sessions. Each message from a counterparty is an
 * operation that holds the FIX text without credentials. Each message to a counterparty is an
 * output to the session's owner, and the output's number determines its MsgSeqNum. Non-FIX clients
 * can use the order book at the same time, with its usual operations.
 */
public final class FixService implements ReplicatedService {
  /**
   * The first service version in which sessions and orders conform to FIX 4.4. Earlier versions
   * match the order book's own service versions.
   */
  static final int FIX_44 = 3;

  /**
   * The first service version that rejects a malformed message as malformed, and rejects an empty
   * Account.
   */
  private static final int STRICT = 4;

  /** The first service version with resets, expiry, and the checks of {@link MessageChecks}. */
  static final int RESETS = 5;

  /**
   * The first service version with time zones, NextExpectedMsgSeqNum and the current limits. It
   * also rejects a skipped message.
   */
  static final int ZONES = 6;

  /**
   * The first service version that recovers from lost history. It also keeps bytes above 127, uses
   * up no MsgSeqNum for a gap fill that fills nothing, and serves while its time is ahead.
   */
  static final int LOSSES = 7;

  /**
   * Captures the {@link Outputs} that the book opens, so that FIX sessions can publish through them
   * too.
   */
  private final class SharedContext implements ServiceContext {
    private final ServiceContext context;

    SharedContext(ServiceContext context) {
      this.context = context;
    }

    @Override
    public Outputs outputs(String... streams) {
      Outputs outputs = context.outputs(streams);
      output.outputs(outputs);
      return outputs;
    }

    @Override
    public void scheduleTimer(long correlationId, long deadlineNs) {
      context.scheduleTimer(correlationId, deadlineNs);
    }

    @Override
    public boolean cancelTimer(long correlationId) {
      return context.cancelTimer(correlationId);
    }

    @Override
    public long timestampNs() {
      return context.timestampNs();
    }

    @Override
    public String link(long sessionId) {
      return context.link(sessionId);
    }
  }

  private final OrderBookService book = new OrderBookService();
  private final FixOutput output = new FixOutput();
  private final FixSessions sessions = new FixSessions();
  private final Losses losses = new Losses(output);
  private final SessionRules rules = new SessionRules(output, losses);
  private final Rejections rejections = new Rejections(output);
  private final LogonRules logons = new LogonRules(sessions, rules, losses);
  private final MessageChecks checks = new MessageChecks(rules, rejections);
  private final Expiries expiries = new Expiries();
  private final ExecutionReports reports = new ExecutionReports(output, sessions);
  private final FixOrders orders = new FixOrders(book, reports, expiries);
  private MessageParser parser;
  private FIXMessage message;
  private int version;
  private boolean isFix44;
  private boolean isStrict;
  private boolean hasResets;

  private Kind lastKind;
  private OrderRules orderRules;

  /** Creates a service with no sessions and no orders. */
  public FixService() {
    onRulesVersion(1);
  }

  @Override
  public void onStart(ServiceContext context) {
    book.onStart(new SharedContext(context));
    expiries.start(context);
  }

  @Override
  public int rulesVersion() {
    return LOSSES;
  }

  @Override
  public void onRulesVersion(int version) {
    book.onRulesVersion(Math.min(version, book.rulesVersion()));
    if (!isFix44 && version >= FIX_44) {
      // Earlier versions do not record disconnects, so assume that every session that has connected
      // is still logged on.
      sessions.all().forEach(session -> session.isLoggedOn = session.connection > 0);
    }
    if (!hasResets && version >= RESETS) {
      sessions.all().forEach(FixSession::upgrade);
      sessions.sortCopies();
    }
    if (this.version < ZONES && version >= ZONES) {
      // Earlier snapshots lack the number, so a restored node would not know it.
      sessions.all().forEach(session -> session.lastOutput = FixSession.UNKNOWN);
    }
    this.version = version;
    isFix44 = version >= FIX_44;
    isStrict = version >= STRICT;
    hasResets = version >= RESETS;
    parser = version >= ZONES ? MessageParser.current() : MessageParser.earlier();
    message = parser.message();
    rules.nextExpected(version >= ZONES);
    rules.onlyFillsUseNumbers(version >= LOSSES);
    output.keepBytes(version >= LOSSES);
    rules.resets(hasResets);
    rejections.resets(hasResets);
    rules.fix44(isFix44);
    reports.fix44(isFix44);
    Kind earlierKind = isFix44 ? Kind.CLOSED : Kind.GONE;
    lastKind = hasResets ? Kind.RESET : earlierKind;
    orderRules =
        isFix44
            ? new Fix44OrderRules(orders, reports, losses, version)
            : new LegacyOrderRules(orders, reports);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    DirectBuffer buffer = operation.buffer();
    int offset = operation.offset();
    reports.at(operation.timestampNs());
    orders.expire(operation.timestampNs()); // the timer may be late

    if (!FixOperation.isGatewayOperation(buffer, offset, operation.length(), lastKind)) {
      int length = orders.apply(operation, answer);
      orders.onNonFixAnswer(answer);
      return length;
    }
    Form form = read(operation);
    Kind kind = FixOperation.kind(buffer, offset);
    if (kind == Kind.LOGON || kind == Kind.DROP_COPY_LOGON) {
      return onLogon(
          new LogonRules.Attempt(
              message,
              kind == Kind.DROP_COPY_LOGON,
              SessionPolicy.decode(FixOperation.owner(buffer, offset)),
              SessionPolicy.canRecover(FixOperation.owner(buffer, offset)),
              version >= LOSSES
                  && SessionPolicy.isTimeConfirmed(FixOperation.owner(buffer, offset)),
              days(FixOperation.connection(buffer, offset)),
              operation.timestampNs()),
          answer);
    }
    FixSession session = sessions.of(FixOperation.owner(buffer, offset));
    if (kind == Kind.RESET && session != null) {
      return write(
          logons.onReset(
              session, FixOperation.connection(buffer, offset), message, operation.timestampNs()),
          answer);
    }
    if (session == null || session.connection != FixOperation.connection(buffer, offset)) {
      // The message came from a replaced connection. The counterparty resends it on the new
      // connection.
      return 0;
    }
    if (hasResets && !session.isLoggedOn) {
      rules.onMessageAfterLogout(session, message);
      return 0;
    }
    switch (kind) {
      case HEARTBEAT_DUE -> rules.heartbeat(session);
      case TEST_DUE -> rules.testRequest(session);
      case GONE -> rules.logout(session, parser.text());
      case CLOSED -> session.isLoggedOn = false;
      default -> onMessage(session, operation, kind, defect(form, kind == Kind.TOO_LONG));
    }
    return 0;
  }

  /**
   * Rejects a skipped message, which uses up its MsgSeqNum. The session would otherwise request the
   * message again, and stop the nodes again. After a skipped timer, the next operation expires the
   * orders.
   */
  @Override
  public void onSkipped(SkippedEvent event) {
    Operation operation = event.operation();
    if (version < ZONES
        || operation == null
        || !FixOperation.isGatewayOperation(
            operation.buffer(), operation.offset(), operation.length(), lastKind)) {
      return;
    }
    DirectBuffer buffer = operation.buffer();
    int offset = operation.offset();
    Kind kind = FixOperation.kind(buffer, offset);
    FixSession session = sessions.of(FixOperation.owner(buffer, offset));
    if ((kind != Kind.MESSAGE && kind != Kind.TOO_LONG && kind != Kind.MISADDRESSED)
        || session == null
        || session.connection != FixOperation.connection(buffer, offset)
        || !session.isLoggedOn) {
      return;
    }
    read(operation);
    if (Fields.integerOrNone(message, MsgSeqNum) == session.next
        && !Fields.isInResetMode(message)) {
      session.next++;
      rejections.reject(
          session,
          message,
          new Refusal(0, Other, "an operator has skipped this message, so it had no effect"));
    }
  }

  /**
   * Ends all connections and all live orders, and starts new ranges of ExecIDs and OrderIDs. Each
   * session then goes through a {@link Recovery}.
   */
  @Override
  public void onHistoryLoss(HistoryLoss loss) {
    if (version < LOSSES) {
      return;
    }
    long nowNs = loss.timestampNs();
    // A lost history may have had this call too, and only the time tells the two apart (R5). No
    // history has more than one report a nanosecond.
    long lastVoidExecId = Math.max(reports.count() + 1, nowNs);
    losses.add(nowNs, reports.count() + 1, lastVoidExecId);
    reports.count(lastVoidExecId);
    reports.at(nowNs);
    logons.onLoss();
    orders.onLoss(nowNs);
  }

  /** Returns the session with the given owner id, or null. */
  FixSession session(long owner) {
    return sessions.of(owner);
  }

  private Form read(Operation operation) {
    return parser.parse(
        operation.buffer(),
        operation.offset() + FixOperation.TEXT,
        operation.length() - FixOperation.TEXT);
  }

  /** An older gateway sends only the day's end in seconds after midnight UTC. */
  private TradingDays days(long secondOfDay) {
    TradingDays named = version >= ZONES ? TradingDays.of(message) : null;
    return named == null ? TradingDays.endingAt(TimeUnit.SECONDS.toNanos(secondOfDay)) : named;
  }

  private @Nullable Refusal defect(Form form, boolean isCut) {
    Refusal limit = version >= ZONES ? parser.exceededLimit(form, isCut) : null;
    if (limit != null) {
      return limit;
    }
    if (isStrict && form == Form.MALFORMED && !isCut) {
      return new Refusal(
          0,
          hasResets ? MessageFilter.rejectReason(parser.text()) : Other,
          "the message is malformed: a tag is not a number, a header tag is repeated, or a data"
              + " field does not have its stated length");
    }
    return form == Form.COMPLETE && !isCut
        ? null
        : new Refusal(0, ValueIsIncorrect, "the message, or a field of it, is too long");
  }

  private int onLogon(LogonRules.Attempt logon, MutableDirectBuffer answer) {
    if (message.valueOf(SenderCompID) == null) {
      return 0;
    }
    String compId = Fields.text(message.valueOf(SenderCompID));
    FixSession session = sessions.of(version >= LOSSES ? compId : Fields.garbled(compId));
    return write(
        hasResets
            ? logons.onLogon(session, logon)
            : logons.onLogonWithoutResets(session, logon, isFix44),
        answer);
  }

  private static int write(@Nullable LogonAnswer result, MutableDirectBuffer answer) {
    return result == null ? 0 : result.write(answer);
  }

  private void onMessage(
      FixSession session, Operation operation, Kind kind, @Nullable Refusal defect) {
    if (isFix44) {
      session.ids.at(operation.timestampNs());
    }
    if (hasResets
        && !checks.admit(
            session, message, kind == Kind.MISADDRESSED, defect, operation.timestampNs())) {
      return;
    }
    try {
      if (!rules.onMessageInSequence(session, message)) {
        return;
      }
      if (defect != null) {
        throw defect;
      }
      Fields.required(message, MsgType);
      Fields.required(message, SendingTime);
      if (isStrict && message.valueOf(Account) != null) {
        // Reports repeat the Account, and FIX engines reject a report with an empty field.
        Fields.required(message, Account);
      }
      if (hasResets && Fields.type(message) == BusinessMessageReject) {
        return; // two engines must not reject each other's rejections forever
      }
      if (session.isDropCopy) {
        rejections.refuse(session, message, NotAuthorized, "this session gets copies only");
        return;
      }
      if (hasResets
          && Fields.isOrderRequest(Fields.type(message))
          && MessageChecks.predatesReset(session, message)) {
        rejections.refuse(
            session,
            message,
            BusinessRejectReasonValues.Other,
            "this request was first sent before the last reset: see its reports");
        return;
      }
      switch (Fields.type(message)) {
        case NewOrderSingle -> orderRules.onNewOrder(session, message, operation);
        case OrderCancelRequest -> orderRules.onCancel(session, message, operation);
        case OrderCancelReplaceRequest -> orderRules.onReplace(session, message, operation);
        default -> {
          if (!isFix44 || Fields.type(message) != BusinessMessageReject) {
            rejections.refuse(
                session,
                message,
                UnsupportedMessageType,
                "orders are entered (D), cancelled (F) and replaced (G) here");
          }
        }
      }
    } catch (Refusal refusal) {
      rejections.reject(session, message, refusal);
    }
  }

  @Override
  public void onTimer(long correlationId, long timestampNs) {
    reports.at(timestampNs);
    orders.expire(timestampNs);
    expiries.schedule();
  }

  /** Returns the digest of the state. Hotpair's own digest covers the messages sent to sessions. */
  @Override
  public long digest() {
    return 31 * (31 * book.digest() + orders.nextId()) + reports.count();
  }

  @Override
  public void writeSnapshot(SnapshotOutput out) {
    new FixSnapshot(sessions, orders, reports, losses, version).write(out);
    book.writeSnapshot(out);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    new FixSnapshot(sessions, orders, reports, losses, version).read(input);
    book.readSnapshot(input);
  }
}
