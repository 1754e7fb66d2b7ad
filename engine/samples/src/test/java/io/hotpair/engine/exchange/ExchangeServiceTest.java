package io.hotpair.engine.exchange;

import static io.hotpair.engine.exchange.Messages.ALICE;
import static io.hotpair.engine.exchange.Messages.BOB;
import static io.hotpair.engine.exchange.Messages.FORBIDDEN;
import static io.hotpair.engine.exchange.Messages.buy;
import static io.hotpair.engine.exchange.Messages.buyFor;
import static io.hotpair.engine.exchange.Messages.cancel;
import static io.hotpair.engine.exchange.Messages.halt;
import static io.hotpair.engine.exchange.Messages.reduce;
import static io.hotpair.engine.exchange.Messages.replace;
import static io.hotpair.engine.exchange.Messages.resume;
import static io.hotpair.engine.exchange.Messages.sell;
import static io.hotpair.engine.exchange.Messages.top;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.orderbook.Frames;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ExchangeServiceTest {
  private static final Duration GRACE = Duration.ofSeconds(10);
  private static final Duration MOMENT = Duration.ofNanos(1);

  private final LocalExchange exchange = new LocalExchange();
  private final long alice = exchange.logIn("alice");
  private final long bob = exchange.logIn("bob");
  private final long ops = exchange.logIn("ops");

  private void expect(String answer, long session, byte[]... operations) {
    for (byte[] operation : operations) {
      assertEquals(answer, exchange.send(session, operation), Arrays.toString(operation));
    }
  }

  @Test
  void shouldLetOnlyTheOwnerChangeAnOrder() {
    expect("ACCEPTED", alice, buy(ALICE, 10));
    expect(FORBIDDEN, bob, cancel(ALICE), reduce(ALICE, 1), replace(ALICE, BOB, 1));
    expect(FORBIDDEN, ops, cancel(ALICE), reduce(ALICE, 1), replace(ALICE, ALICE, 1));
    expect("bid 10", bob, top());

    expect("REDUCED", alice, reduce(ALICE, 1));
    expect("REPLACED", alice, replace(ALICE, ALICE + 1, 5));
    expect("CANCELLED", alice, cancel(ALICE + 1));
  }

  @Test
  void shouldKeepATraderWithinItsOwnOrderIds() {
    expect("ACCEPTED", alice, buy(ALICE, 1), buy(BOB - 1, 1));
    expect("ACCEPTED", bob, buy(BOB, 1));
    for (long id : new long[] {ALICE, ALICE + 1, 0, -BOB, Messages.CAROL, BOB + (ALICE << 32)}) {
      expect(FORBIDDEN, bob, buy(id, 1), replace(BOB, id, 1), cancel(id));
    }
  }

  @Test
  void shouldSendFillsToTheTraderWhoEnteredTheOrder() {
    expect(FORBIDDEN, bob, buyFor(1, BOB), buyFor(1, ALICE));
    expect("ACCEPTED", bob, buy(BOB, 1));
    expect("ACCEPTED", alice, sell(ALICE, 1));
    assertEquals(List.of("2 FILLED " + BOB), exchange.reports);
  }

  @Test
  void shouldLetOnlyTheOperatorHaltAndResume() {
    expect(FORBIDDEN, alice, halt());
    expect("ACCEPTED", alice, buy(ALICE, 1));
    expect("HALTED", ops, halt());
    expect(FORBIDDEN, alice, resume());
    expect("SYMBOL_HALTED", alice, buy(ALICE + 1, 1));
    expect("RESUMED", ops, resume());
    expect(FORBIDDEN, ops, buy(1, 1), buy(ALICE + 1, 1));
  }

  @Test
  void shouldRejectTruncatedAndJoinedOperations() {
    expect("ACCEPTED", alice, buy(ALICE, 10));
    for (byte[] whole : List.of(buy(BOB, 1), cancel(ALICE), replace(BOB, ALICE, 1), halt())) {
      for (int length = 0; length < whole.length; length++) {
        expect("MALFORMED", bob, Arrays.copyOf(whole, length));
        expect("MALFORMED", ops, Arrays.copyOf(whole, length));
      }
      byte[] joined = Arrays.copyOf(top(), top().length + whole.length);
      System.arraycopy(whole, 0, joined, top().length, whole.length);
      expect("MALFORMED", bob, joined);
    }
    expect("bid 10", bob, top());
  }

  @Test
  void shouldAnswerAnOperationWithAnyBitFlipped() {
    for (byte[] valid : List.of(buy(BOB, 9), reduce(BOB, 1), replace(BOB, BOB, 9), top())) {
      for (int bit = 0; bit < valid.length * Byte.SIZE; bit++) {
        byte[] changed = valid.clone();
        changed[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
        assertNotEquals("not applied", exchange.send(bob, changed));
      }
    }
  }

  @Test
  void shouldRejectAndCloseAnonymousAndUnknownSenders() {
    for (long session : List.of(exchange.open("gateway"), exchange.logIn("eve"))) {
      expect(FORBIDDEN, session, top());
      expect("not applied", session, top());
    }
  }

  @Test
  void shouldTrustANameOnlyWithATrustedKey() {
    LocalExchange other = new LocalExchange();
    assertEquals(FORBIDDEN, other.send(other.logIn("alice", "retail"), buy(ALICE, 1)));
    assertEquals(FORBIDDEN, other.send(other.logIn("ops", "retail"), halt()));
    assertEquals("ACCEPTED", other.send(other.logIn("bob", ""), buy(BOB, 1)));
  }

  @Test
  void shouldCancelATradersOrdersAfterTheGracePeriodEvenInAHalt() {
    expect("ACCEPTED", alice, buy(ALICE, 1), buy(ALICE + 1, 2));
    expect("REPLACED", alice, replace(ALICE, ALICE + 2, 1));
    expect("ACCEPTED", bob, buy(BOB, 4));
    expect("HALTED", ops, halt());
    exchange.close(alice);
    exchange.pass(GRACE.minus(MOMENT));
    expect("bid 7", bob, top());

    exchange.pass(MOMENT);
    expect("bid 4", bob, top());
    assertEquals(
        List.of("1 CANCELLED " + (ALICE + 1), "1 CANCELLED " + (ALICE + 2)), exchange.reports);
  }

  @Test
  void shouldKeepTheOrdersOfATraderWhoReconnectsInTime() {
    expect("ACCEPTED", alice, buy(ALICE, 1));
    exchange.close(alice);
    exchange.pass(GRACE.minus(MOMENT));
    long again = exchange.logIn("alice");
    exchange.pass(GRACE);
    expect("CANCELLED", again, cancel(ALICE));
    assertEquals(List.of(), exchange.reports, "the answer is the only report");
  }

  @Test
  void shouldNotStartTheGracePeriodForAReplacedSession() {
    expect("ACCEPTED", alice, buy(ALICE, 1));
    long again = exchange.logIn("alice");
    exchange.restart();
    exchange.close(alice);
    exchange.pass(GRACE);
    expect("bid 1", bob, top());

    exchange.close(again);
    exchange.pass(GRACE);
    expect("bid 0", bob, top());
  }

  @Test
  void shouldIgnoreTheSessionOfARejectedLogin() {
    expect("ACCEPTED", alice, buy(ALICE, 1));
    expect("ACCEPTED", bob, buy(BOB, 2));
    exchange.close(alice);
    exchange.close(exchange.open("gateway"));
    exchange.pass(GRACE);
    expect("bid 2", bob, top());
  }

  @Test
  void shouldLimitOpenOrdersAndForgetThoseThatHaveEnded() {
    for (int i = 0; i < Trader.MAX_OPEN_ORDERS; i++) {
      expect("ACCEPTED", alice, buy(ALICE + i, 2));
    }
    expect("TOO_MANY_ORDERS", alice, buy(ALICE + 1000, 1));
    expect("ACCEPTED", bob, sell(BOB, 3)); // fills one order, and half of the next
    expect("CANCELLED", alice, cancel(ALICE + 5), reduce(ALICE + 6, 2));
    expect("REPLACED", alice, replace(ALICE + 7, ALICE + 2000, 1));
    expect("ACCEPTED", alice, buy(ALICE + 1000, 1), buy(ALICE + 1001, 1), buy(ALICE + 1002, 1));
    expect("TOO_MANY_ORDERS", alice, buy(ALICE + 1003, 1));
  }

  @Test
  void shouldFinishTheGracePeriodAfterASnapshotInTheOrderOfIds() {
    LongStream.range(0, 50).forEach(i -> expect("ACCEPTED", alice, sell(ALICE + i, 1)));
    exchange.close(alice);
    exchange.restart();
    exchange.pass(GRACE);
    assertEquals(
        LongStream.range(0, 50).mapToObj(i -> "1 CANCELLED " + (ALICE + i)).toList(),
        exchange.reports);
  }

  @Test
  void shouldCoverTheSessionsInTheDigest() {
    long before = exchange.state().digest();
    exchange.close(alice);
    assertNotEquals(before, exchange.state().digest());
  }

  @Test
  void shouldRefuseTheSnapshotOfAnotherNumberOfTraders() {
    Frames frames = Frames.of(new ExchangeService(List.of("alice"), GRACE));
    ExchangeService service = new ExchangeService();
    assertThrows(IllegalArgumentException.class, () -> service.readSnapshot(frames.input()));
  }

  @Test
  void shouldShowATraderOnlyItsOwnOrders() {
    expect("ACCEPTED", alice, buy(ALICE + 1, 10), buy(ALICE, 5));
    expect("ACCEPTED", bob, buy(BOB, 7), sell(BOB + 1, 2));
    exchange.restart();
    assertEquals(
        ALICE + " BUY 5, " + (ALICE + 1) + " BUY 8", exchange.orders(alice, Messages.SYMBOL));
    assertEquals(BOB + " BUY 7", exchange.orders(bob, Messages.SYMBOL));
    assertEquals("", exchange.orders(bob, Messages.SYMBOL + 1));
    for (long other : new long[] {ops, exchange.open("gateway"), 0}) {
      assertEquals(FORBIDDEN, exchange.orders(other, Messages.SYMBOL));
    }
    LocalExchange fresh = new LocalExchange();
    assertEquals(FORBIDDEN, fresh.orders(fresh.logIn("alice", "retail"), Messages.SYMBOL));
  }
}
