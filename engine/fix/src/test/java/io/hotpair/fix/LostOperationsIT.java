package io.hotpair.fix;

import static io.hotpair.fix.FixGatewayIT.WAIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.testing.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quickfix.field.PossResend;
import quickfix.fix44.NewOrderSingle;

/** The gateway and its counterparties keep running while the cluster loses operations. */
class LostOperationsIT {
  @TempDir private Path directory;

  private final List<Counterparty> traders = new ArrayList<>();
  private PairProcesses pair;
  private Counterparty audit;
  private Counterparty resetting;

  @BeforeEach
  void restAnOrderForEach() throws Exception {
    pair = new PairProcesses(directory);
    audit = logOn("AUDIT");
    traders.add(logOn("ALICE"));
    traders.add(logOn("BOB", "EnableNextExpectedMsgSeqNum=Y"));
    resetting = logOn("CAROL", "ResetOnLogon=Y");
    traders.add(resetting);
    for (Counterparty trader : traders) {
      trader.order(1, true);
      awaitReports(trader, 1, "0");
    }
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(traders);
    CloseHelper.closeAll(audit, pair);
  }

  @ParameterizedTest
  @ValueSource(strings = {"the same backup twice", "forced promotion"})
  void shouldTradeNoOrderTwiceAndDeliverEveryReport(String recovery) throws Exception {
    boolean isRestore = recovery.contains("backup");
    Await.Step loseOperations = isRestore ? pair.backUp() : pair.killStandby();
    NewOrderSingle lost = Counterparty.limitOrder(2, false, 10.25);
    for (Counterparty trader : traders) {
      trader.send(lost);
      awaitReports(trader, 2, "0F");
      awaitReports(trader, 1, "0F");
    }
    try (Counterparty unknown = logOn("DAVE")) {
      unknown.order(1, true);
      awaitReports(unknown, 1, "0");
      awaitCopies(unknown);

      for (int losses = 1; losses <= (isRestore ? 2 : 1); losses++) {
        loseOperations.run();
        awaitNews(losses);
        lost.getHeader().setField(new PossResend(true));
        resetting.send(lost);
        for (Counterparty trader : traders) {
          awaitReports(trader, 1, "0F" + "4".repeat(losses));
          awaitReports(trader, 2, "0F" + "8".repeat(losses));
        }
        awaitReports(unknown, 1, "0" + "8".repeat(losses));
        assertEquals(losses, unknown.news.size());
        tradeAgain(10 * losses);
      }
      awaitCopies(unknown);
    }
    WAIT.until("the notice", () -> pair.hasLogged("FIX_SEQUENCE_REUSED: ALICE"));
  }

  @Test
  void shouldLetAllInAtOnceIfNothingWasLost() throws Exception {
    awaitCopies();
    pair.killStandby().run();
    awaitNews(1);
    tradeAgain(10);
    awaitCopies();
    for (Counterparty trader : traders) {
      assertEquals(Map.of("1", "04", "10", "0F", "11", "0F"), trader.orders);
      assertEquals(2, trader.logons.get());
      assertEquals(0, trader == resetting ? 0 : trader.repeats.get());
    }
    assertFalse(pair.hasLogged("FIX_SEQUENCE_REUSED"));
  }

  private void awaitNews(int count) {
    for (Counterparty trader : traders) {
      WAIT.until(() -> "the News: " + trader.surprises, () -> trader.news.size() == count);
    }
    WAIT.until("the drop copy's News", () -> audit.news.size() == count);
    WAIT.until("the notice", () -> pair.hasLogged("FIX_HISTORY_LOST: AUDIT"));
  }

  private void tradeAgain(int id) throws Exception {
    for (Counterparty trader : traders) {
      trader.order(id, false);
      awaitReports(trader, id, "0");
      trader.order(id + 1, true);
      awaitReports(trader, id, "0F");
      awaitReports(trader, id + 1, "0F");
    }
  }

  /** Also checks that no two reports have the same ExecID. */
  private void awaitCopies(Counterparty... others) {
    List<Long> all = new ArrayList<>();
    traders.forEach(trader -> all.addAll(trader.executions.keySet()));
    List.of(others).forEach(trader -> all.addAll(trader.executions.keySet()));
    assertEquals(all.size(), new HashSet<>(all).size());
    WAIT.until("all copies", () -> audit.executions.keySet().containsAll(all));
    assertEquals(Set.of(1), Set.copyOf(audit.executions.values()));
  }

  private static void awaitReports(Counterparty trader, int id, String execTypes) {
    WAIT.until(
        () -> "order " + id + " has " + execTypes + ": " + trader.orders + trader.surprises,
        () -> execTypes.equals(trader.orders.get(Integer.toString(id))));
  }

  private Counterparty logOn(String compId, String... settings) throws Exception {
    Counterparty counterparty = Counterparty.with(compId, pair.port, directory, settings);
    WAIT.until(compId + " is logged on", counterparty::isLoggedOn);
    return counterparty;
  }
}
