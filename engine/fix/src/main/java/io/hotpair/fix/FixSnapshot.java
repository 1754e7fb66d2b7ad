package io.hotpair.fix;

import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Writes and reads the snapshot of the FIX sessions and their orders. A header frame holds the
 * counts. One frame follows for each session, each order and each ClOrdID of the trading day.
 *
 * <p>Before service version 3, the snapshot uses the first format, because it can fall inside old
 * records. That format has no frames for the day's ClOrdIDs. From version 5, the third format
 * appends the state of resets to each session, and the expiry to each order. From version 6, the
 * fourth format also appends a session's newest output and its trading days. From version 7, the
 * fifth format appends the losses of history to the header, and the recovery from them to each
 * session.
 */
final class FixSnapshot {
  private static final long FIRST_FORMAT = 0x4649_5801;
  private static final long FORMAT = 0x4649_5802;
  private static final long THIRD_FORMAT = 0x4649_5803;
  private static final long FOURTH_FORMAT = 0x4649_5804;
  private static final long FIFTH_FORMAT = 0x4649_5805;
  private static final int IS_DROP_COPY = 1;
  private static final int IS_LOGGED_ON = 2;
  private static final int HAS_ALL_IDS = 4;
  private static final int IS_RESETTING = 8;
  private static final long HAS_EMPTY_ACCOUNT = 1;

  private final FixSessions sessions;
  private final FixOrders orders;
  private final ExecutionReports reports;
  private final Losses losses;
  private final boolean isFix44;
  private final boolean hasResets;
  private final long writtenFormat;
  private final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
  private int at;
  private int length;

  FixSnapshot(
      FixSessions sessions,
      FixOrders orders,
      ExecutionReports reports,
      Losses losses,
      int version) {
    isFix44 = version >= FixService.FIX_44;
    hasResets = version >= FixService.RESETS;
    writtenFormat = formatOf(version);
    this.losses = losses;
    this.sessions = sessions;
    this.orders = orders;
    this.reports = reports;
  }

  private static long formatOf(int version) {
    if (version >= FixService.ZONES) {
      return version >= FixService.LOSSES ? FIFTH_FORMAT : FOURTH_FORMAT;
    }
    if (version >= FixService.FIX_44) {
      return version >= FixService.RESETS ? THIRD_FORMAT : FORMAT;
    }
    return FIRST_FORMAT;
  }

  void write(SnapshotOutput out) {
    FixOrder[] all =
        sessions.all().stream()
            .flatMap(this::ordersOf)
            .distinct()
            .sorted(Comparator.comparingLong(order -> order.id))
            .toArray(FixOrder[]::new);
    longs(writtenFormat, sessions.all().size(), all.length);
    longs(orders.nextId(), reports.count());
    if (isFix44) {
      longs(sessions.all().stream().mapToLong(session -> session.ids.all().size()).sum());
    }
    if (writtenFormat >= FIFTH_FORMAT) {
      longs(orders.firstIdAfterLoss());
      losses.write(this::longs);
    }
    end(out);
    sessions.all().forEach(session -> write(session, out));
    for (FixOrder order : all) {
      write(order, out);
    }
    if (isFix44) {
      sessions.all().forEach(session -> writeIds(session.ids.all(), out));
    }
  }

  private Stream<FixOrder> ordersOf(FixSession session) {
    Stream<FixOrder> live = session.orders.values().stream();
    return isFix44 ? Stream.concat(live, session.ids.all().values().stream()) : live;
  }

  private void write(FixSession session, SnapshotOutput out) {
    int flags = session.isDropCopy ? IS_DROP_COPY : 0;
    if (isFix44) {
      flags |= session.isLoggedOn ? IS_LOGGED_ON : 0;
      flags |= session.ids.isComplete() ? HAS_ALL_IDS : 0;
      flags |= session.isResetting ? IS_RESETTING : 0;
    }
    longs(session.next, session.connection, flags);
    if (isFix44) {
      longs(session.ids.dayEndNs());
    }
    text(session.compId);
    if (hasResets) {
      writeResets(session);
    }
    if (writtenFormat >= FOURTH_FORMAT) {
      List<Long> anchors = session.ids.days().anchorsNs();
      longs(session.lastOutput, anchors.size());
      anchors.forEach(this::longs);
    }
    if (writtenFormat >= FIFTH_FORMAT) {
      longs(session.numbering.first());
      session.recovery.write(this::longs);
      longs(session.leadMs);
    }
    end(out);
  }

  private void writeResets(FixSession session) {
    Numbering numbering = session.numbering;
    Receipts receipts = session.receipts;
    longs(session.policy.encode(), session.logonNs, session.logonSentMs, session.lowLogons);
    longs(session.lastRequestMs, session.lastRequestBeforeResetMs);
    longs(session.ids.latestMs, session.ids.latestForgottenMs);
    longs(numbering.logon(), numbering.firstCarried(), numbering.carried(), numbering.lastSent());
    longs(receipts.quietAfter, receipts.quietBefore);
    longs(receipts.firstUnconfirmed, receipts.lastReport, receipts.lastSent);
  }

  private void readResets(FixSession session) {
    session.policy = SessionPolicy.decode(number());
    check(session.policy != null, "a session has no policy");
    session.logonNs = number();
    session.logonSentMs = number();
    session.lowLogons = number();
    session.lastRequestMs = number();
    session.lastRequestBeforeResetMs = number();
    session.ids.latestMs = number();
    session.ids.latestForgottenMs = number();
    session.numbering = new Numbering(number(), number(), number(), number());
    session.receipts.quietAfter = number();
    session.receipts.quietBefore = number();
    session.receipts.firstUnconfirmed = number();
    session.receipts.lastReport = number();
    session.receipts.lastSent = number();
  }

  private void write(FixOrder order, SnapshotOutput out) {
    long symbol = isFix44 ? order.end : Long.parseLong(order.symbol);
    longs(order.id, order.session.owner, symbol, order.side, order.price, order.quantity);
    longs(order.filled, Double.doubleToLongBits(order.paid));
    text(order.clOrdId);
    if (isFix44) {
      text(order.symbol);
      text(order.account == null ? "" : order.account);
      if (hasResets) {
        longs(order.expiryNs);
      }
      if (order.account != null && order.account.isEmpty()) {
        // Reports distinguish an empty Account from a missing Account. Older readers ignore the
        // rest of a frame.
        longs(HAS_EMPTY_ACCOUNT);
      }
    }
    end(out);
  }

  private void writeIds(Map<String, FixOrder> ids, SnapshotOutput out) {
    ids.forEach((id, order) -> {
      longs(order.id);
      text(id);
      end(out);
    });
  }

  private void longs(long... values) {
    for (long value : values) {
      frame.putLong(at, value);
      at += Long.BYTES;
    }
  }

  private void text(String value) {
    at += frame.putStringUtf8(at, value);
  }

  private void end(SnapshotOutput out) {
    out.frame(frame, 0, at);
    at = 0;
  }

  void read(SnapshotInput input) {
    next(input);
    long format = number();
    if (format < FIRST_FORMAT || format > FIFTH_FORMAT) {
      throw new IllegalArgumentException("not a snapshot of an order book with FIX sessions");
    }
    boolean isFirst = format == FIRST_FORMAT;
    long sessionCount = number();
    long orderCount = number();
    long nextId = number();
    reports.count(number());
    long idCount = isFirst ? 0 : number();
    orders.restore(nextId, format >= FIFTH_FORMAT ? number() : 0);
    losses.clear();
    if (format >= FIFTH_FORMAT) {
      losses.read(this::number);
    }
    sessions.clear();
    for (long i = 0; i < sessionCount; i++) {
      next(input);
      readSession(format);
    }
    Long2ObjectHashMap<FixOrder> read = new Long2ObjectHashMap<>();
    for (long i = 0; i < orderCount; i++) {
      next(input);
      FixOrder order = readOrder(format);
      read.put(order.id, order);
      if (!order.isDone()) {
        orders.add(order);
      }
    }
    for (long i = 0; i < idCount; i++) {
      next(input);
      FixOrder order = read.get(number());
      check(order != null, "an order of the day is missing");
      order.session.ids.put(text(), order);
    }
  }

  private void readSession(long format) {
    boolean isFirst = format == FIRST_FORMAT;
    long next = number();
    long connection = number();
    long flags = number();
    long dayEndNs = isFirst ? 0 : number();
    FixSession session = sessions.of(text());
    session.next = next;
    session.connection = connection;
    session.isLoggedOn = (flags & IS_LOGGED_ON) != 0;
    session.isResetting = (flags & IS_RESETTING) != 0;

    if ((flags & IS_DROP_COPY) != 0) {
      sessions.copies(session);
    }
    if (format >= THIRD_FORMAT) {
      readResets(session);
    }
    session.lastOutput = format >= FOURTH_FORMAT ? number() : FixSession.UNKNOWN;
    TradingDays days = format >= FOURTH_FORMAT ? readDays() : TradingDays.endingAt(dayEndNs);
    session.ids.restore(days, dayEndNs, isFirst || (flags & HAS_ALL_IDS) != 0);
    if (format >= FIFTH_FORMAT) {
      session.numbering = session.numbering.startingAt(number());
      session.recovery.read(this::number);
      session.leadMs = number();
    }
    if (format < THIRD_FORMAT && hasResets) {
      session.upgrade();
    }
  }

  private TradingDays readDays() {
    long count = number();
    check(count > 0, "a session has no trading days");
    return new TradingDays(Stream.generate(this::number).limit(count).toList());
  }

  private FixOrder readOrder(long format) {
    boolean isFirst = format == FIRST_FORMAT;
    long id = number();
    FixSession session = sessions.of(number());
    check(session != null, "an order's session is missing");
    long symbolOrEnd = number();
    char side = (char) number();
    long price = number();
    long quantity = number();
    long filled = number();
    double paid = Double.longBitsToDouble(number());
    String clOrdId = text();
    String symbol = isFirst ? Long.toString(symbolOrEnd) : text();
    FixOrder order = new FixOrder(id, session, clOrdId, symbol, side);
    order.price = price;
    order.quantity = quantity;
    order.filled = filled;
    order.paid = paid;
    if (!isFirst) {
      order.end = (char) symbolOrEnd;
      String account = text();
      order.expiryNs = format >= THIRD_FORMAT ? number() : 0;
      boolean hasAccount = !account.isEmpty() || (at < length && number() == HAS_EMPTY_ACCOUNT);
      order.account = hasAccount ? account : null;
    }
    return order;
  }

  private long number() {
    at += Long.BYTES;
    check(at <= length, "a frame is cut off");
    return frame.getLong(at - Long.BYTES);
  }

  private String text() {
    check(at + Integer.BYTES <= length, "a frame is cut off");
    String value = frame.getStringUtf8(at);
    at += Integer.BYTES + frame.getInt(at);
    check(at <= length, "a frame is cut off");
    return value;
  }

  private void next(SnapshotInput input) {
    at = 0;
    check(input.poll(this::copy), "frames are missing");
  }

  private void copy(DirectBuffer buffer, int offset, int frameLength) {
    frame.putBytes(0, buffer, offset, frameLength);
    length = frameLength;
  }

  static void check(boolean condition, String what) {
    if (!condition) {
      throw new IllegalArgumentException("the snapshot's FIX sessions are damaged: " + what);
    }
  }
}
