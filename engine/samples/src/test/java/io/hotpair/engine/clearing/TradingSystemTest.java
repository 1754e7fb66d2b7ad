package io.hotpair.engine.clearing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.clearing.Tape.Place;
import io.hotpair.engine.clearing.sbe.MessageHeaderDecoder;
import io.hotpair.engine.clearing.sbe.StatementDecoder;
import io.hotpair.engine.orderbook.Component;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderBookSettings;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.RandomFlow;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.risk.RiskCommands;
import io.hotpair.engine.risk.sbe.ExposureDecoder;
import io.hotpair.engine.risk.sbe.Reason;
import io.hotpair.engine.risk.sbe.RiskReportDecoder;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends orders through the risk, matching and clearing services, with random interleavings. */
@Tag("slow")
class TradingSystemTest {
  private static final int OPERATIONS = 30_000;
  private static final int SYMBOLS = 3;
  private static final int ACCOUNTS = 5;
  private static final long SMALL_POSITION = 400;
  private static final long SMALL_VALUE = 30_000_000;

  /** Limits that are low enough for the matching component to reject and cancel some orders. */
  private static final OrderBookSettings SETTINGS = new OrderBookSettings(SYMBOLS, 150, 5, 16);

  private static final Set<Reason> EXPECTED =
      EnumSet.of(
          Reason.NONE,
          Reason.NO_ACCOUNT,
          Reason.UNKNOWN_ORDER,
          Reason.REPLACE_PENDING,
          Reason.POSITION_LIMIT,
          Reason.VALUE_LIMIT);

  private final RiskCommands riskCommands = new RiskCommands();
  private final OrderCommands orderCommands = new OrderCommands();
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
  private final io.hotpair.engine.risk.sbe.MessageHeaderDecoder riskHeader =
      new io.hotpair.engine.risk.sbe.MessageHeaderDecoder();
  private final Map<Reason, Integer> answers = new EnumMap<>(Reason.class);
  private final long[] passed = new long[64];
  private TradingSystem system;
  private Tape tape;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void shouldAgreeOnEveryAccountAlsoAfterRestarts(long seed) {
    run(seed, false);
    long[] digests = digests();
    run(seed, true);
    assertEquals(digests[0], digests()[0], "risk");
    assertEquals(digests[1], digests()[1], "matching");
    assertEquals(digests[2], digests()[2], "clearing");
    checkExposures();
    checkClearing();
    assertTrue(tape.trades > 1000, () -> tape.trades + " trades");
    assertTrue(answers.keySet().containsAll(EXPECTED), answers::toString);
    assertTrue(tape.executions.get(ReportStatus.REJECTED) > 20, tape.executions::toString);
    assertTrue(tape.executions.get(ReportStatus.REPLACED) > 100, tape.executions::toString);
  }

  private void run(long seed, boolean isRestarted) {
    Arrays.fill(passed, 0);
    system = new TradingSystem(SETTINGS);
    tape = new Tape();
    Component listener = new Component("tape", () -> tape);
    system.risk.feed("orders", listener);
    system.matching.feed("trades", listener);
    system.matching.feed("executions", listener);
    system.risk.apply(1, buffer, riskCommands.setLimits(buffer, 0, 1, SMALL_POSITION, 1L << 60));
    system.risk.apply(1, buffer, riskCommands.setLimits(buffer, 0, 2, 1L << 60, SMALL_VALUE));
    RandomFlow flow = new RandomFlow(seed, SYMBOLS, 300).withOwners();
    SplittableRandom random = new SplittableRandom(seed);
    SplittableRandom restarts = new SplittableRandom(seed);
    for (int i = 0; i < OPERATIONS; i++) {
      offer(random, flow, i);
      for (int moves = random.nextInt(8); moves > 0; moves--) {
        system.take(random.nextInt(3));
      }
      if (isRestarted && restarts.nextInt(500) == 0) {
        system.risk.restart();
        system.matching.restart();
        system.clearing.restart();
      }
      if (i % 100 == 0) {
        checkLimits();
      }
    }
    system.settle();
    for (int link = 0; link < 3; link++) {
      // The tape needs the orders' owners before their trades.
      boolean isMore = true;
      while (isMore) {
        isMore = listener.take(link);
      }
    }
  }

  private void offer(SplittableRandom random, RandomFlow flow, int i) {
    int length;
    if (random.nextInt(20) == 0) {
      long id = passed[random.nextInt(passed.length)];
      length = orderCommands.replaceOrder(buffer, 0, id, id, 100_000, 1 + random.nextInt(100));
    } else if (random.nextInt(500) == 0) {
      length = orderCommands.haltSymbol(buffer, 0, 0);
    } else if (random.nextInt(100) == 0) {
      length = orderCommands.resumeSymbol(buffer, 0, 0);
    } else {
      length = flow.next(buffer);
    }
    system.risk.apply(1 + i % 3, buffer, length);
    var report = new RiskReportDecoder().wrapAndApplyHeader(system.risk.answer(), 0, riskHeader);
    answers.merge(report.reason(), 1, Integer::sum);
    if (report.reason() == Reason.NONE && report.orderId() != 0) {
      passed[i % passed.length] = report.orderId();
    }
  }

  private long[] digests() {
    return new long[] {
      system.risk.service().digest(),
      system.matching.service().digest(),
      system.clearing.service().digest()
    };
  }

  private ExposureDecoder exposure(long account, int symbolId) {
    system.risk.apply(1, buffer, riskCommands.queryExposure(buffer, 0, account, symbolId));
    return new ExposureDecoder().wrapAndApplyHeader(system.risk.answer(), 0, riskHeader);
  }

  private void checkLimits() {
    for (int symbolId = 0; symbolId < SYMBOLS; symbolId++) {
      ExposureDecoder exposure = exposure(1, symbolId);
      assertTrue(exposure.position() + exposure.openBuys() <= SMALL_POSITION);
      assertTrue(exposure.openSells() - exposure.position() <= SMALL_POSITION);
    }
    assertTrue(exposure(2, 0).openValue() <= SMALL_VALUE);
  }

  private void checkExposures() {
    Map<Long, Long> values = new HashMap<>();
    long resting = 0;
    for (int symbolId = 0; symbolId < SYMBOLS; symbolId++) {
      Map<Long, Long> buys = open(symbolId, Side.BUY, values);
      Map<Long, Long> sells = open(symbolId, Side.SELL, values);
      for (long account = 0; account < ACCOUNTS; account++) {
        ExposureDecoder exposure = exposure(account, symbolId);
        assertEquals(buys.getOrDefault(account, 0L), exposure.openBuys());
        assertEquals(sells.getOrDefault(account, 0L), exposure.openSells());
        assertEquals(
            tape.positions.getOrDefault(new Place(account, symbolId), 0L), exposure.position());
        resting += exposure.openBuys() + exposure.openSells();
      }
    }
    assertTrue(resting > 0);
    for (long account = 0; account < ACCOUNTS; account++) {
      assertEquals(values.getOrDefault(account, 0L), exposure(account, 0).openValue());
    }
  }

  /** Returns the resting quantity by owner, and adds its value to {@code values}. */
  private Map<Long, Long> open(int symbolId, Side side, Map<Long, Long> values) {
    Map<Long, Long> quantities = new HashMap<>();
    ((OrderBookService) system.matching.service())
        .view()
        .forEachOrder(
            symbolId,
            side,
            (id, price, remaining) -> {
              long owner = tape.owners.get(id);
              quantities.merge(owner, remaining, Long::sum);
              values.merge(owner, remaining * price, Long::sum);
            });
    return quantities;
  }

  private void checkClearing() {
    BigInteger allMoney = BigInteger.ZERO;
    for (long account = 0; account < ACCOUNTS; account++) {
      int length = new ClearingCommands().queryAccount(buffer, 0, account, 0);
      system.clearing.apply(1, buffer, length);
      var statement =
          new StatementDecoder()
              .wrapAndApplyHeader(system.clearing.answer(), 0, new MessageHeaderDecoder());
      BigInteger money = ClearingCodec.number(statement.money());
      assertEquals(tape.money.get(account), money);
      allMoney = allMoney.add(money);
      Map<Place, Long> positions = new HashMap<>();
      for (StatementDecoder.PositionsDecoder position : statement.positions()) {
        positions.put(
            new Place(account, position.symbolId()),
            ClearingCodec.number(position.position()).longValueExact());
      }
      Map<Place, Long> expected = new HashMap<>(tape.positions);
      long owner = account;
      expected.entrySet().removeIf(e -> e.getKey().account() != owner || e.getValue() == 0);
      assertEquals(expected, positions);
    }
    assertEquals(BigInteger.ZERO, allMoney);
  }
}
