package io.hotpair.fix;

import static io.hotpair.fix.FixGatewayIT.WAIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quickfix.field.PossResend;
import quickfix.field.Symbol;
import quickfix.fix44.NewOrderSingle;

/** QuickFIX/J initiators trade through proxies that cut their connections at random bytes. */
class CutConnectionsIT {
  private static final long SEED = Long.getLong("fix.seed", 1);
  private static final int CUTS = Integer.getInteger("fix.cuts", 15);

  private static final String NEXT_EXPECTED = "EnableNextExpectedMsgSeqNum=Y";
  private static final String RESET = "ResetOnLogon=Y";

  @TempDir private Path directory;

  private final List<AutoCloseable> resources = new ArrayList<>();

  /** A counterparty that sends a buy and a sell in turn, for a symbol of its own. */
  private final class Trader {
    final String compId;
    final CuttingProxy proxy;
    final Counterparty engine;
    final List<NewOrderSingle> sent = new ArrayList<>();
    private final boolean resets;
    private final int symbol = resources.size();
    private int logons;

    Trader(String compId, PairProcesses pair, int maxBytes, String... settings) throws Exception {
      this.compId = compId;
      resets = List.of(settings).contains(RESET);
      proxy = new CuttingProxy(pair.port, SEED * 100 + symbol, maxBytes);
      resources.add(proxy);
      List<String> all = new ArrayList<>(List.of(settings));
      all.add("HeartBtInt=5"); // only the next message reveals that the last ones were lost
      engine = Counterparty.with(compId, proxy.port(), directory, all.toArray(String[]::new));
      resources.add(engine);
    }

    /** The engine stores the orders while it is not logged on, also in the middle of a Logon. */
    void trade() throws Exception {
      resendAfterReset();
      for (int i = 0; i < 2 && sent.size() - engine.orders.size() < 20; i++) {
        send();
      }
    }

    void send() throws Exception {
      NewOrderSingle order = Counterparty.limitOrder(sent.size(), sent.size() % 2 == 0, 10);
      order.set(new Symbol(Integer.toString(symbol)));
      sent.add(order);
      engine.send(order);
    }

    /** A reset empties the engine's store, so the application resends its open requests. */
    void resendAfterReset() throws Exception {
      if (resets && engine.logons.get() > logons) {
        logons = engine.logons.get();
        for (NewOrderSingle order : sent) {
          if (!engine.orders.containsKey(order.getClOrdID().getValue())) {
            order.getHeader().setField(new PossResend(true));
            engine.send(order);
          }
        }
      }
    }

    Map<Integer, String> unfilled() {
      Map<Integer, String> unfilled = new TreeMap<>();
      for (int id = 0; id < sent.size(); id++) {
        unfilled.put(id, engine.orders.getOrDefault(Integer.toString(id), ""));
      }
      unfilled.values().removeIf("0F"::equals);
      return unfilled;
    }
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(resources);
  }

  @Test
  void shouldTradeEachOrderOnceAndDeliverEachReportOnce() throws Exception {
    try (PairProcesses pair = new PairProcesses(directory)) {
      Trader audit = new Trader("AUDIT", pair, 200_000, NEXT_EXPECTED);
      WAIT.until("the drop copy is logged on", audit.engine::isLoggedOn);
      List<Trader> traders =
          List.of(
              new Trader("ALICE", pair, 20_000),
              new Trader("BOB", pair, 20_000, NEXT_EXPECTED),
              new Trader("CAROL", pair, 20_000, RESET),
              new Trader("DAVE", pair, 20_000, RESET, NEXT_EXPECTED),
              new Trader("ERIN", pair, 20_000, "ResendRequestChunkSize=7"),
              new Trader("FRED", pair, 8_000, NEXT_EXPECTED));
      WAIT.until(
          () -> "cuts: " + traders.stream().map(trader -> trader.proxy.cuts).toList(),
          () -> {
            for (Trader trader : traders) {
              trader.trade();
            }
          },
          () -> traders.stream().allMatch(trader -> trader.proxy.cuts.get() >= CUTS));

      audit.proxy.stopCutting();
      int reports = 0;
      for (Trader trader : traders) {
        trader.proxy.stopCutting();
        if (trader.sent.size() % 2 == 1) {
          trader.send();
        }
        WAIT.within(Duration.ofMinutes(1))
            .until(
                () -> trader.compId + " has " + trader.unfilled() + trader.engine.surprises,
                trader::resendAfterReset,
                () -> trader.unfilled().isEmpty());
        reports += 2 * trader.sent.size();
      }
      int all = reports;
      WAIT.until("all copies", () -> audit.engine.executions.size() >= all);
      assertEquals(all, audit.engine.executions.size());
      assertOnce(audit);
      traders.forEach(CutConnectionsIT::assertOnce);
    }
  }

  private static void assertOnce(Trader trader) {
    assertEquals(Map.of(), trader.unfilled(), trader.compId);
    assertEquals(List.of(), trader.engine.surprises, trader.compId);
    assertEquals(Set.of(1), Set.copyOf(trader.engine.executions.values()), trader.compId);
    if (!trader.resets) {
      assertEquals(0, trader.engine.repeats.get(), trader.compId);
    }
  }
}
