package io.hotpair.engine.kernel.watchdog.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.watchdog.placement.PrimaryScheduler.Move;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.PlacementPolicy;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PrimarySchedulerTest {
  private static final long S = 1_000_000_000L;
  private static final long RETURN_NS = 10 * S;
  private static final Map<Integer, String> HOSTS = Map.of(0, "a", 1, "b", 2, "c");

  private final PrimaryScheduler scheduler =
      new PrimaryScheduler(PlacementPolicy.PREFERRED_THEN_IDLEST, RETURN_NS);
  private final Map<String, View> views = new TreeMap<>();
  private long nowNs;

  /** Adds a component whose nodes 0 to {@code size - 1} are all in the view. */
  private void add(String name, int size, int primaryId, String... preferred) {
    Map<Integer, String> hosts = new TreeMap<>(HOSTS);
    hosts.keySet().removeIf(id -> id >= size);
    scheduler.add(name, hosts, List.of(preferred), Sites.NONE);
    List<Member> members = new ArrayList<>();
    hosts.keySet().forEach(id -> members.add(new Member(id, 1)));
    tell(name, new View(1, 1, primaryId, members));
  }

  private void tell(String name, View view) {
    views.put(name, view);
    scheduler.onView(name, view, nowNs);
  }

  /** Applies a switchover as the watchdog would. */
  private void carryOut(Move move) {
    View view = views.get(move.component());
    assertTrue(view.incarnationOf(move.nodeId()) != 0, () -> move + " in " + view);
    tell(
        move.component(),
        new View(view.version() + 1, view.epoch() + 1, move.nodeId(), view.members()));
  }

  private Move next() {
    return scheduler.next(nowNs);
  }

  @Test
  void shouldSpreadPrimariesAfterAPeriodOfFullRedundancy() {
    add("risk", 2, 0);
    add("matching", 2, 0);
    assertNull(next(), "a pair that has just become whole is left alone");
    nowNs += RETURN_NS;
    assertEquals(new Move("risk", 1, "b"), next());
    assertNull(next(), "one move at a time");
    carryOut(new Move("risk", 1, "b"));
    nowNs += 100 * RETURN_NS;
    assertNull(next(), "one primary on each host is as good as it gets");
  }

  @Test
  void shouldBringAPrimaryBackToThePreferredHost() {
    add("matching", 3, 0, "a", "c", "b");
    View whole = views.get("matching");
    tell("matching", new View(2, 2, 2, List.of(new Member(1, 1), new Member(2, 1))));
    nowNs += 5 * RETURN_NS;
    assertNull(next(), "host a is not back");
    List<Member> back = List.of(new Member(0, 2), new Member(1, 1), new Member(2, 1));
    tell("matching", new View(3, 2, 2, back));
    nowNs += RETURN_NS - 1;
    assertNull(next());
    nowNs++;
    assertEquals(new Move("matching", whole.primaryId(), "a"), next());
  }

  @Test
  void shouldPreferAmongSuccessorsThatHoldEquallyMuch() {
    add("matching", 3, 0, "a", "c", "b");
    add("risk", 3, 1);
    assertTrue(scheduler.successors("matching").isPreferred(2, 1));
    assertFalse(scheduler.successors("matching").isPreferred(1, 2));
    assertTrue(scheduler.successors("risk").isPreferred(2, 0), "host a carries matching");
    assertEquals("", scheduler.successors("matching").objection(2));
    scheduler.drain("c");
    assertTrue(scheduler.successors("matching").objection(2).contains("'hotpair drain c --end'"));
    assertFalse(scheduler.successors("matching").isPreferred(2, 1), "host c is to be rebooted");
  }

  @Test
  void shouldLeaveAloneWhatAnOperatorMoved() {
    add("matching", 2, 0, "a", "b");
    nowNs += RETURN_NS;
    assertNull(next());
    carryOut(new Move("matching", 1, "b"));
    nowNs += 100 * RETURN_NS;
    assertNull(next());
    tell("matching", new View(3, 2, 1, List.of(new Member(1, 1))));
    tell("matching", new View(4, 2, 1, List.of(new Member(0, 2), new Member(1, 1))));
    nowNs += RETURN_NS;
    assertEquals(new Move("matching", 0, "a"), next(), "host a was started anew since");
  }

  @Test
  void shouldFreeADrainedHostAtOnceAndUntilItsReplicasAreNew() {
    add("matching", 2, 0, "a", "b");
    add("risk", 2, 0, "a", "b");
    scheduler.drain("a");
    carryOut(assertNotNullMove("matching"));
    carryOut(assertNotNullMove("risk"));
    assertEquals(List.of(), scheduler.primariesOn("a"));
    nowNs += 100 * RETURN_NS;
    assertNull(next(), "it stays free");

    PrimaryScheduler after = new PrimaryScheduler(PlacementPolicy.PREFERRED_THEN_IDLEST, RETURN_NS);
    after.restore(scheduler.drained());
    assertEquals(scheduler.drained(), after.drained());

    for (String name : List.of("matching", "risk")) {
      assertEquals(List.of("a"), List.copyOf(scheduler.drained().keySet()));
      tell(name, new View(3, 2, 1, List.of(new Member(0, 2), new Member(1, 1))));
    }
    assertTrue(scheduler.drained().isEmpty());
    nowNs += RETURN_NS;
    assertNotNullMove("matching");
  }

  private Move assertNotNullMove(String component) {
    Move move = next();
    assertNotNull(move);
    assertEquals(component, move.component());
    return move;
  }

  @Test
  void shouldRefuseToDrainAHostWithoutReplicas() {
    add("matching", 2, 0);
    assertThrows(IllegalArgumentException.class, () -> scheduler.drain("c"));
  }

  @Test
  void shouldProposeAgainWhatWasNotCarriedOut() {
    add("matching", 2, 0);
    scheduler.drain("a");
    Move move = next();
    assertNull(next());
    nowNs += 2 * S;
    assertEquals(move, next());
  }

  /**
   * Hosts fail and return at random. The placement must then settle, with the primaries spread as
   * evenly as possible.
   */
  @Test
  void shouldSettleAfterRandomFailures() {
    for (long seed = 1; seed <= 200; seed++) {
      PrimarySchedulerTest world = new PrimarySchedulerTest();
      world.disturbAndSettle(new SplittableRandom(seed), seed);
    }
  }

  private void disturbAndSettle(SplittableRandom random, long seed) {
    int components = 2 + random.nextInt(4);
    for (int i = 0; i < components; i++) {
      add("component-" + i, 3, random.nextInt(3));
    }
    long incarnation = 1;
    for (int i = 0; i < 40; i++) {
      nowNs += random.nextLong(2 * RETURN_NS);
      int dead = random.nextInt(3);
      boolean isReturn = random.nextBoolean();
      incarnation++;
      for (String name : List.copyOf(views.keySet())) {
        tell(name, isReturn ? whole(views.get(name), incarnation) : without(views.get(name), dead));
      }
      Move move = next();
      if (move != null && random.nextBoolean()) {
        carryOut(move);
      }
    }
    for (String name : List.copyOf(views.keySet())) {
      tell(name, whole(views.get(name), incarnation + 1));
    }
    int moves = 0;
    nowNs += RETURN_NS;
    for (Move move = next(); move != null; move = next()) {
      carryOut(move);
      nowNs += RETURN_NS;
      moves++;
      assertTrue(moves <= components, "no rest with seed " + seed);
    }
    int most = 0;
    int least = components;
    for (String host : HOSTS.values()) {
      int carried = scheduler.primariesOn(host).size();
      most = Math.max(most, carried);
      least = Math.min(least, carried);
    }
    assertTrue(most - least <= 1, "uneven with seed " + seed + ": " + views);
  }

  private static View whole(View view, long incarnation) {
    List<Member> members = new ArrayList<>();
    for (int id = 0; id < 3; id++) {
      long now = view.incarnationOf(id);
      members.add(new Member(id, now == 0 ? incarnation : now));
    }
    return new View(view.version() + 1, view.epoch(), view.primaryId(), members);
  }

  private static View without(View view, int dead) {
    List<Member> left = view.members().stream().filter(it -> it.nodeId() != dead).toList();
    if (left.isEmpty() || left.size() == view.members().size()) {
      return view;
    }
    boolean isPrimaryDead = view.primaryId() == dead;
    return new View(
        view.version() + 1,
        view.epoch() + (isPrimaryDead ? 1 : 0),
        isPrimaryDead ? left.get(0).nodeId() : view.primaryId(),
        left);
  }
}
