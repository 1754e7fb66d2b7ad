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
import static com.paritytrading.philadelphia.fix44.FIX44Tags.BusinessRejectReason;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.MsgType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.RefMsgType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.RefSeqNum;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SenderCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SendingTime;

import com.paritytrading.philadelphia.FIXMessage;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.fix.FixOperation.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The order book, extended with replicated FIX sessions. Each message from a counterparty is an
 * operation that holds the FIX text without credentials. Each message to a counterparty is an
 * output to the session's owner, and the output's number is its MsgSeqNum. Non-FIX clients can use
 * the order book at the same time, with its usual operations.
 */
public final class FixService implements ReplicatedService {
  /**
   * The first service version in which sessions and orders conform to FIX 4.4. Earlier versions
   * match the order book's own service versions.
   */
  private static final int FIX_44 = 3;

  /**
   * The first service version that rejects a malformed message as malformed, and rejects an empty
   * Account.
   */
  private static final int STRICT = 4;

  private static final int MAX_FIELDS = 64;

  /** Whether all fields of a message could be parsed and, if not, why. */
  private enum Form {
    COMPLETE,
    TOO_LONG,
    MALFORMED
  }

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
    public String link(long sessionId) {
      return context.link(sessionId);
    }
  }

  private final OrderBookService book = new OrderBookService();
  private final FixOutput output = new FixOutput();
  private final FixSessions sessions = new FixSessions();
  private final SessionRules rules = new SessionRules(output);
  private final ExecutionReports reports = new ExecutionReports(output, sessions);
  private final FixOrders orders = new FixOrders(book, reports);
  private final FIXMessage message = new FIXMessage(MAX_FIELDS, FixOutput.VALUE_CAPACITY);
  private ByteBuffer text = ByteBuffer.allocate(1 << 12);
  private boolean isFix44;
  private boolean isStrict;
  private Kind lastKind;
  private OrderRules orderRules;

  /** Creates a service with no sessions and no orders. */
  public FixService() {
    onRulesVersion(1);
  }

  @Override
  public void onStart(ServiceContext context) {
    book.onStart(new SharedContext(context));
  }

  @Override
  public int rulesVersion() {
    return STRICT;
  }

  @Override
  public void onRulesVersion(int version) {
    book.onRulesVersion(Math.min(version, book.rulesVersion()));
    if (!isFix44 && version >= FIX_44) {
      // Earlier versions do not record disconnects, so assume that every session that has connected
      // is still logged on.
      sessions.all().forEach(session -> session.isLoggedOn = session.connection > 0);
    }
    isFix44 = version >= FIX_44;
    isStrict = version >= STRICT;
    rules.fix44(isFix44);
    reports.fix44(isFix44);
    lastKind = isFix44 ? Kind.CLOSED : Kind.GONE;
    orderRules =
        isFix44 ? new Fix44OrderRules(orders, reports) : new LegacyOrderRules(orders, reports);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    DirectBuffer buffer = operation.buffer();
    int offset = operation.offset();
    reports.at(operation.timestampNs());
    if (!FixOperation.isGatewayOperation(buffer, offset, operation.length(), lastKind)) {
      int length = book.onOperation(operation, answer);
      orders.onNonFixAnswer(answer);
      return length;
    }
    Form form = read(buffer, offset + FixOperation.TEXT, operation.length());
    Kind kind = FixOperation.kind(buffer, offset);
    if (kind == Kind.LOGON || kind == Kind.DROP_COPY_LOGON) {
      return onLogon(
          kind, FixOperation.connection(buffer, offset), operation.timestampNs(), answer);
    }
    FixSession session = sessions.of(FixOperation.owner(buffer, offset));
    if (session == null || session.connection != FixOperation.connection(buffer, offset)) {
      // The message came from a replaced connection. The counterparty resends it on the new
      // connection.
      return 0;
    }
    switch (kind) {
      case HEARTBEAT_DUE -> rules.heartbeat(session);
      case TEST_DUE -> rules.testRequest(session);
      case GONE ->
          rules.logout(
              session, new String(text.array(), 0, text.limit(), StandardCharsets.US_ASCII));
      case CLOSED -> session.isLoggedOn = false;
      default -> onMessage(session, operation, kind == Kind.MESSAGE ? form : Form.TOO_LONG);
    }
    return 0;
  }

  /** Returns the session with the given owner id, or null. */
  FixSession session(long owner) {
    return sessions.of(owner);
  }

  /** Parses as many fields of the operation's text as possible. */
  private Form read(DirectBuffer buffer, int offset, int operationLength) {
    int length = operationLength - FixOperation.TEXT;
    if (length > text.capacity()) {
      text = ByteBuffer.allocate(2 * length);
    }
    text.clear().limit(length);
    buffer.getBytes(offset, text.array(), 0, length);
    try {
      return message.get(text) ? Form.COMPLETE : Form.MALFORMED;
    } catch (IOException e) {
      return Form.TOO_LONG;
    }
  }

  private int onLogon(Kind kind, long dayEndSecond, long nowNs, MutableDirectBuffer answer) {
    if (message.valueOf(SenderCompID) == null) {
      return 0;
    }
    FixSession session = sessions.of(message.valueOf(SenderCompID).toString());
    String refusal = rules.whyRefused(session, message);
    if (refusal != null && isFix44 && session.isLoggedOn) {
      // Publish nothing, so that the logged-on connection sees neither a Logout nor a gap.
      return new LogonAnswer(session.owner, session.connection, session.next, refusal)
          .write(answer);
    }
    long number = refusal == null ? rules.logon(session, message) : rules.logout(session, refusal);
    if (number == 0) {
      return 0;
    }
    if (kind == Kind.DROP_COPY_LOGON) {
      sessions.copies(session);
    }
    session.connection = number;
    if (isFix44) {
      session.isLoggedOn = refusal == null;
      session.ids.endDaysAt(dayEndSecond, nowNs);
    }
    return new LogonAnswer(session.owner, number, session.next).write(answer);
  }

  private void onMessage(FixSession session, Operation operation, Form form) {
    if (isFix44) {
      session.ids.at(operation.timestampNs());
    }
    try {
      if (!rules.onMessageInSequence(session, message)) {
        return;
      }
      if (isStrict && form == Form.MALFORMED) {
        throw new Refusal(
            0,
            Other,
            "the message is malformed: a tag is not a number, a header tag is repeated, or a data"
                + " field does not have its stated length");
      }
      if (form != Form.COMPLETE) {
        throw new Refusal(0, ValueIsIncorrect, "the message, or a field of it, is too long");
      }
      Fields.required(message, MsgType);
      Fields.required(message, SendingTime);
      if (isStrict && message.valueOf(Account) != null) {
        // Reports repeat the Account, and FIX engines reject a report with an empty field.
        Fields.required(message, Account);
      }
      if (session.isDropCopy) {
        refuse(session, NotAuthorized, "this session gets copies only");
        return;
      }
      switch (Fields.type(message)) {
        case NewOrderSingle -> orderRules.onNewOrder(session, message, operation);
        case OrderCancelRequest -> orderRules.onCancel(session, message, operation);
        case OrderCancelReplaceRequest -> orderRules.onReplace(session, message, operation);
        default -> {
          if (!isFix44 || Fields.type(message) != BusinessMessageReject) {
            refuse(
                session,
                UnsupportedMessageType,
                "orders are entered (D), cancelled (F) and replaced (G) here");
          }
        }
      }
    } catch (Refusal refusal) {
      rules.reject(session, message, refusal);
    }
  }

  private void refuse(FixSession session, int reason, String why) {
    String type = message.getMsgType().toString();
    FIXMessage reject = output.begin(BusinessMessageReject);
    reject.addField(RefSeqNum).setInt(Fields.integerOrNone(message, MsgSeqNum));
    reject.addField(RefMsgType).setString(type);
    reject.addField(BusinessRejectReason).setInt(reason);
    output.text(why);
    output.send(session);
  }

  /** Returns the digest of the state. Hotpair's own digest covers the messages sent to sessions. */
  @Override
  public long digest() {
    return 31 * (31 * book.digest() + orders.nextId()) + reports.count();
  }

  @Override
  public void writeSnapshot(SnapshotOutput out) {
    new FixSnapshot(sessions, orders, reports, isFix44).write(out);
    book.writeSnapshot(out);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    new FixSnapshot(sessions, orders, reports, isFix44).read(input);
    book.readSnapshot(input);
  }
}
