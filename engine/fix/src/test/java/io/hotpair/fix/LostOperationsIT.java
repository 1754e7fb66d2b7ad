package io.hotpair.fix;

import static io.hotpair.fix.FixGatewayIT.WAIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.testing.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counterparties return to a cluster that has forgotten their orders and its own reports. */
class LostOperationsIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"restore", "forced promotion"})
  void shouldReportReusedNumbersAndResumeAfterAReset(String recovery) throws Exception {
    try (PairProcesses pair = new PairProcesses(directory)) {
      Await.Step loseOperations;
      try (Counterparty alice = logOn("ALICE", pair)) {
        alice.order(1, true);
        WAIT.until("order 1 rests", () -> alice.executions.size() == 1);
        loseOperations = recovery.equals("restore") ? pair.backUp() : pair.killStandby();
        alice.order(2, false);
        alice.order(3, false);
        WAIT.until("order 2 fills order 1, and 3 rests", () -> alice.executions.size() == 5);
      }
      loseOperations.run();
      pair.killGateway();

      try (Counterparty bob = logOn("BOB", pair)) {
        bob.order(1, false);
        WAIT.until("her order 1 trades again", () -> bob.executions.size() == 2);
      }
      try (Counterparty alice =
          Counterparty.with("ALICE", pair.port, directory, "ReconnectInterval=600")) {
        WAIT.until("the notice", () -> pair.hasLogged("FIX_SEQUENCE_REUSED: ALICE"));
        assertEquals(0, alice.logons.get());
      }
      try (Counterparty alice = logOn("ALICE", pair, "ResetOnLogon=Y")) {
        alice.order(2, true);
        WAIT.until("the lost ClOrdID is free", () -> alice.orders.containsKey("2"));
        assertEquals("0", alice.orders.get("2"));
        alice.executions.remove(1); // repeated, unless she had confirmed it before the loss
        assertEquals(Map.of(4, 1, 5, 1), alice.executions, "the fill by Bob, and order 2");
        assertEquals(List.of(), alice.surprises);
      }
    }
  }

  private Counterparty logOn(String compId, PairProcesses pair, String... settings)
      throws Exception {
    Counterparty counterparty = Counterparty.with(compId, pair.port, directory, settings);
    WAIT.until(compId + " is logged on", counterparty::isLoggedOn);
    return counterparty;
  }
}
