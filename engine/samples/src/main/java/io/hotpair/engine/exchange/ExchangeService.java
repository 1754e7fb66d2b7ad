package io.hotpair.engine.exchange;

import io.hotpair.engine.orderbook.Hash;
import io.hotpair.engine.orderbook.OperationForm;
import io.hotpair.engine.orderbook.sbe.QueryDepthDecoder;
import io.hotpair.engine.orderbook.sbe.QueryOrdersDecoder;
import io.hotpair.engine.orderbook.sbe.RejectReason;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An order book with three rules. Only an order's owner may see or change the order. Only the
 * operator may halt or resume a symbol. A trader's orders are cancelled once the trader has been
 * disconnected for a grace period.
 *
 * <p>Operations, answers and outputs are those of the sample order book. Not thread-safe. The
 * service allocates nothing per operation in the steady state.
 */
public final class ExchangeService implements ReplicatedService {
  /** The name of the gateways' client key. */
  private static final String GATEWAY_KEY = "gateway";

  /** The operator's session name. */
  private static final String OPERATOR = "ops";

  private final List<Trader> traders = new ArrayList<>();
  private final Map<String, Trader> tradersByName = new HashMap<>();
  private final Permissions permissions = new Permissions();
  private final TradersBook book;
  private final long graceNs;
  private ServiceContext context;

  /** Creates an exchange for the traders alice and bob, with a grace period of ten seconds. */
  public ExchangeService() {
    this(List.of("alice", "bob"), Duration.ofSeconds(10));
  }

  /**
   * Creates an exchange. The arguments must be the same on every node and in every replay.
   *
   * @param names the traders' session names. The traders get the ids 1, 2, 3 and so on.
   * @param grace how long a trader's orders stay in the book after its session has ended.
   */
  public ExchangeService(List<String> names, Duration grace) {
    for (String name : names) {
      Trader trader = new Trader(traders.size() + 1);
      traders.add(trader);
      tradersByName.put(name, trader);
    }
    book = new TradersBook(traders);
    graceNs = grace.toNanos();
  }

  @Override
  public void onStart(ServiceContext serviceContext) {
    context = serviceContext;
    book.start(serviceContext);
  }

  /** Any client may open an unused name, so a name counts only together with a trusted key. */
  private boolean hasTrustedKey(long sessionId) {
    String key = context.clientKey(sessionId);
    return key.equals(GATEWAY_KEY) || key.isEmpty(); // the cluster's own key, or no keys at all
  }

  @Override
  public void onSessionNamed(long sessionId, String name, long timestampNs) {
    Trader trader = tradersByName.get(name);
    if (trader != null && hasTrustedKey(sessionId)) {
      trader.sessionId(sessionId);
      context.cancelTimer(trader.id());
    }
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs, CloseReason reason) {
    Trader trader = traderOf(sessionId);
    if (trader != null) {
      trader.sessionId(Trader.NO_SESSION);
      context.scheduleTimer(trader.id(), timestampNs + graceNs);
    }
  }

  @Override
  public void onTimer(long traderId, long timestampNs) {
    book.cancelAll(traders.get((int) traderId - 1));
  }

  /**
   * Returns the trader whose current session this is, or null. A session that a reconnection has
   * replaced closes later, and must not start the grace period.
   */
  private Trader traderOf(long sessionId) {
    Trader trader = tradersByName.get(context.sessionName(sessionId));
    return trader != null && trader.sessionId() == sessionId ? trader : null;
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    long sessionId = operation.sessionId();
    Trader trader = traderOf(sessionId);
    RejectReason reason;
    if (trader != null) {
      reason = permissions.checkTrader(trader, operation);
    } else if (context.sessionName(sessionId).equals(OPERATOR) && hasTrustedKey(sessionId)) {
      reason = permissions.checkOperator(operation);
    } else {
      reason = Permissions.FORBIDDEN;
      context.closeSession(sessionId);
    }
    return reason == RejectReason.NONE
        ? book.apply(trader, operation, answer)
        : book.reject(reason, answer);
  }

  /**
   * The depth is as public as the stream {@code book}. Only the sender decides whose orders are
   * listed.
   */
  @Override
  public int onQuery(
      long sessionId, DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    Trader trader = traderOf(sessionId);
    return switch (OperationForm.QUERIES.templateId(query, offset, length)) {
      case QueryDepthDecoder.TEMPLATE_ID -> book.depth(query, offset, length, answer);
      case QueryOrdersDecoder.TEMPLATE_ID ->
          trader == null
              ? book.reject(Permissions.FORBIDDEN, answer)
              : book.ordersOf(trader, query, offset, answer);
      default -> book.reject(RejectReason.MALFORMED, answer);
    };
  }

  @Override
  public long digest() {
    long digest = book.digest();
    for (int i = 0; i < traders.size(); i++) {
      digest = Hash.combine(digest, traders.get(i).sessionId());
    }
    return digest;
  }

  /** Writes one frame with the traders' sessions, and then the book. Hotpair stores the timers. */
  @Override
  public void writeSnapshot(SnapshotOutput output) {
    UnsafeBuffer frame = new UnsafeBuffer(new byte[traders.size() * Long.BYTES]);
    for (int i = 0; i < traders.size(); i++) {
      frame.putLong(i * Long.BYTES, traders.get(i).sessionId(), ByteOrder.LITTLE_ENDIAN);
    }
    output.frame(frame, 0, frame.capacity());
    book.writeSnapshot(output);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll(this::readSessions);
    book.readSnapshot(input);
  }

  private void readSessions(DirectBuffer frame, int offset, int length) {
    if (length != traders.size() * Long.BYTES) {
      throw new IllegalArgumentException(
          "not a snapshot of an exchange with " + traders.size() + " traders");
    }
    for (int i = 0; i < traders.size(); i++) {
      traders.get(i).sessionId(frame.getLong(offset + i * Long.BYTES, ByteOrder.LITTLE_ENDIAN));
    }
  }
}
