package io.hotpair.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.service.Operation;
import io.hotpair.testing.LongStateService;
import java.io.IOException;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests G2 with seeded interleavings. A trader hangs, and a successor starts from its stored
 * position. Both give up connections at any moment, and two gateways freeze and die. A third client
 * has a login that must be rejected.
 */
class LoginRulesTest {
  private static final long FIRST_SEED = Long.getLong("hotpair.test.seed", 1);
  private static final int STEPS = 1_500;
  private static final int MAX_ORDERS = 40;

  /** The codes with which a trader has ended, and whether a third client was rejected. */
  private final Set<String> seen = new TreeSet<>();

  @Test
  void shouldKeepTheRules() throws Exception {
    run(20);
  }

  @Test
  @Tag("slow")
  void shouldKeepTheRulesInManyInterleavings() throws Exception {
    run(Integer.getInteger("hotpair.test.seeds", 600));
    assertEquals(Set.of("HISTORY_DIFFERS", "NUMBER_REUSED", "a rejected third client"), seen);
  }

  private void run(int seeds) throws Exception {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
      try (Run run = new Run(seed)) {
        run.run();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("Repeat with -Dhotpair.test.seed=" + seed + ": " + e, e);
      }
    }
  }

  /** A connection, with the steps at which its client made it and gave it up. */
  private static final class Attempt {
    final SimulatedTrader trader;
    final long madeAt;
    long leftAt = Long.MAX_VALUE;

    Attempt(SimulatedTrader trader, long madeAt) {
      this.trader = trader;
      this.madeAt = madeAt;
    }
  }

  private final class Run extends LongStateService implements AutoCloseable {
    private final Random random;
    private final SimulatedCluster cluster;
    private final List<SimulatedGateway> gateways;

    /** The first trader, its successor and the third client, as far as they have started. */
    private final List<SimulatedTrader> traders = new ArrayList<>();

    private final Map<SimulatedTrader, Attempt> current = new HashMap<>();
    private final Map<Long, Attempt> attempts = new HashMap<>();
    private final Set<Long> applied = new HashSet<>();
    private long step;
    private long orders;
    private long lastNamedMadeAt;

    Run(long seed) throws IOException {
      random = new Random(seed * 0x9E3779B97F4A7C15L);
      cluster = new SimulatedCluster(this, this::nowNs, random);
      gateways = List.of(new SimulatedGateway(cluster), new SimulatedGateway(cluster));
      traders.add(new SimulatedTrader(random.nextBoolean(), "", 0));
    }

    private long nowNs() {
      return step * 1_000_000;
    }

    private boolean happens(int oneIn) {
      return random.nextInt(oneIn) == 0;
    }

    void run() throws Exception {
      for (; step < STEPS; step++) {
        injectFault();
        advance();
        startOthers();
      }
      gateways.forEach(gateway -> gateway.isFrozen = false);
      SimulatedTrader last = traders.get(Math.min(1, traders.size() - 1));
      for (SimulatedTrader trader : traders) {
        trader.isHung = trader != last;
        if (trader != last) {
          leave(trader);
        }
      }
      orders = MAX_ORDERS;
      for (; step < STEPS + 1_500; step++) {
        advance();
      }
      assertFalse(last.isMisled, "a client that has sent its order again learns of a reuse");
      assertTrue(last.isEnded || (last.isAccepted() && last.unanswered.isEmpty()), "progress");
    }

    private void injectFault() throws IOException {
      SimulatedGateway gateway = gateways.get(random.nextInt(gateways.size()));
      SimulatedTrader trader = traders.get(random.nextInt(traders.size()));
      gateway.isFrozen ^= happens(gateway.isFrozen ? 40 : 80);
      trader.isHung ^= happens(trader.isHung ? 50 : 150);
      if (happens(400)) {
        gateway.kill();
      }
      if (!trader.isHung && happens(trader.isAccepted() ? 150 : 30)) {
        leave(trader);
      }
    }

    private void leave(SimulatedTrader trader) {
      trader.close();
      Attempt attempt = current.remove(trader);
      if (attempt != null) {
        attempt.leftAt = step;
      }
    }

    private void startOthers() {
      SimulatedTrader first = traders.get(0);
      if (traders.size() == 1 && first.hasStarted() && happens(200)) {
        long stored = Math.max(1, first.next - random.nextInt(3));
        traders.add(new SimulatedTrader(random.nextBoolean(), first.token, stored));
      } else if (traders.size() == 2 && happens(200)) {
        boolean hasWrongToken = random.nextBoolean();
        String token = hasWrongToken ? HistoryToken.text(-1) : traders.get(1).token;
        traders.add(
            new SimulatedTrader(!hasWrongToken || random.nextBoolean(), token, 2 * MAX_ORDERS));
      }
    }

    private void advance() throws Exception {
      for (SimulatedTrader trader : traders) {
        if (!trader.isHung && !trader.isEnded && random.nextBoolean()) {
          advance(trader);
        }
      }
      for (SimulatedGateway gateway : gateways) {
        if (random.nextBoolean()) {
          gateway.poll(nowNs());
        }
      }
      cluster.step();
    }

    private void advance(SimulatedTrader trader) throws IOException {
      if (!trader.isConnected()) {
        leave(trader);
        Attempt attempt = new Attempt(trader, step);
        current.put(trader, attempt);
        SimulatedGateway gateway = gateways.get(random.nextInt(gateways.size()));
        trader.logIn(gateway.connect(sessionId -> attempts.put(sessionId, attempt)));
      }
      if (trader.hasStarted() && orders < MAX_ORDERS && happens(20)) {
        trader.submit(++orders);
      }
      trader.poll();
      if (trader.isEnded) {
        onEnded(traders.indexOf(trader), trader.debug);
      }
    }

    /** Only another process may end a trader for good, and nobody an exclusive successor. */
    private void onEnded(int index, String why) {
      String code = why.substring(0, why.indexOf(':'));
      seen.add(index == 2 ? "a rejected third client" : code);
      assertTrue(traders.size() > 1, why);
      boolean isExclusive = traders.get(1).isExclusive;
      if (index == 1) {
        assertTrue(!isExclusive && code.equals("NUMBER_REUSED"), why);
      } else if (index == 0) {
        assertTrue(isExclusive || code.equals("NUMBER_REUSED"), why);
      }
    }

    @Override
    public void onSessionNamed(long sessionId, String name, long timestampNs) {
      Attempt attempt = attempts.get(sessionId);
      int index = traders.indexOf(attempt.trader);
      assertTrue(index < 2, "a login that is rejected evicts nobody");
      assertTrue(attempt.leftAt >= lastNamedMadeAt, "a dead connection evicts no later one");
      lastNamedMadeAt = Math.max(lastNamedMadeAt, attempt.madeAt);
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      long order = operation.buffer().getLong(operation.offset(), ByteOrder.BIG_ENDIAN);
      assertTrue(applied.add(order), "an order is applied once");
      if (traders.size() > 1 && traders.get(1).isExclusive && traders.get(1).hasStarted()) {
        assertEquals(traders.get(1), attempts.get(operation.sessionId()).trader, "for good");
      }
      answer.putLong(0, order, ByteOrder.BIG_ENDIAN);
      return Long.BYTES;
    }

    @Override
    public void close() {
      CloseHelper.closeAll(traders);
      CloseHelper.closeAll(gateways);
    }
  }
}
