package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Node 0 is the primary, and supports a newer rules version than the current one. */
class UpgradeRuleTest {
  private static final RuleVersions OLD = new RuleVersions(5, 1);
  private static final RuleVersions NEW = new RuleVersions(6, 2);
  private static final List<Integer> PAIR = List.of(0, 1);
  private static final List<Integer> THREE = List.of(0, 1, 2);

  private final PeerTable peers = new PeerTable();
  private final UpgradeRule rule = new UpgradeRule(0, NEW, peers);

  private static View view(int... memberIds) {
    List<Member> members = new ArrayList<>();
    for (int id : memberIds) {
      members.add(new Member(id, incarnation(id)));
    }
    return new View(4, 2, 0, members);
  }

  private static long incarnation(int nodeId) {
    return 10 + nodeId;
  }

  private void hear(int nodeId, RuleVersions applicable) {
    peers.onHeard(nodeId, incarnation(nodeId), 1);
    peers.onRules(nodeId, incarnation(nodeId), applicable.hotpair(), applicable.service());
  }

  private void assertHighest(
      RuleVersions expected, View view, List<Integer> nodes, long away, long older) {
    peers.expect(nodes);
    assertHighest(expected, view, 0, away, older);
  }

  private void assertHighest(
      RuleVersions expected, View view, long without, long away, long older) {
    assertEquals(expected, rule.highest(view, OLD, without));
    assertEquals(away, rule.away());
    assertEquals(older, rule.older());
  }

  @Test
  void shouldUpgradeOnceAllNodesAreMembersThatSupportTheVersion() {
    hear(1, OLD);
    assertHighest(OLD, view(0, 1), PAIR, 0, 0b10);
    hear(1, NEW);
    assertHighest(NEW, view(0, 1), PAIR, 0, 0);
  }

  @Test
  void shouldWaitForANodeThatWasNeverSeen() {
    assertHighest(OLD, view(0), PAIR, 0b10, 0);
  }

  @Test
  void shouldIgnoreTheVersionOfANodeOutsideTheView() {
    hear(1, NEW);
    assertHighest(OLD, view(0), PAIR, 0b10, 0);
  }

  @Test
  void shouldIgnoreTheVersionOfAnEarlierIncarnation() {
    hear(1, NEW);
    View restarted = new View(5, 2, 0, List.of(new Member(0, 10), new Member(1, 12)));
    assertHighest(OLD, restarted, PAIR, 0, 0b10);
  }

  @Test
  void shouldWaitForEachOfThreeNodes() {
    hear(1, NEW);
    assertHighest(OLD, view(0, 1), THREE, 0b100, 0);
    hear(2, OLD);
    assertHighest(OLD, view(0, 1, 2), THREE, 0, 0b100);
    hear(2, NEW);
    assertHighest(NEW, view(0, 1, 2), THREE, 0, 0);
  }

  @Test
  void shouldUpgradeToTheHighestCommonVersion() {
    RuleVersions some = new RuleVersions(6, 1);
    hear(1, some);
    assertHighest(some, view(0, 1), PAIR, 0, 0b10);
  }

  /** This applies to a new cluster, and after an operator has declared a node permanently lost. */
  @Test
  void shouldWaitForMembersOnlyWhereNobodyElseIsAwaited() {
    peers.expect(THREE);
    assertHighest(OLD, view(0), 0b010, 0b100, 0);
    assertHighest(NEW, view(0), 0b110, 0, 0);
    hear(1, OLD);
    assertHighest(OLD, view(0, 1), -1, 0, 0b10);
  }
}
