package io.hotpair.engine.kernel.node;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.node.links.LinkFeeds;
import io.hotpair.engine.kernel.node.links.LinkPlan;
import io.hotpair.engine.kernel.node.links.LinkResult;
import io.hotpair.engine.kernel.state.LinkMove;
import io.hotpair.journal.sbe.RecordKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An operator's move of a stopped link (K3). */
class LinkMoverTest extends LinkFixture {
  private LinkResult await(LinkResult result) {
    for (int i = 0; i < 120 && result.outcome() == LinkResult.Outcome.PENDING; i++) {
      run(0.1);
    }
    return result;
  }

  private LinkResult tryPlan(long after) {
    return await(target.node.links().plan(ScriptedSource.NAME, after));
  }

  private LinkResult tryConfirm(long id) {
    return await(target.node.links().confirm(ScriptedSource.NAME, id, LinkFeeds.SUGGESTED));
  }

  private static LinkPlan done(LinkResult result) {
    assertEquals(LinkResult.Outcome.DONE, result.outcome(), result.reason());
    return result.plan();
  }

  private LinkPlan plan(long after) {
    return done(tryPlan(after));
  }

  private void confirm(long id) {
    done(tryConfirm(id));
  }

  private static void assertRefused(String reason, LinkResult result) {
    assertEquals(LinkResult.Outcome.REFUSED, result.outcome());
    assertContains(result.reason(), reason);
  }

  @Test
  void shouldMoveBackToTheLastSharedOutputOnce() {
    loseHistory();
    LinkPlan plan = plan(LinkFeeds.SUGGESTED);
    assertEquals(new LinkMove(5, 3, 2, ScriptedSource.CLUSTER_ID), plan.move());
    assertContains(
        plan.describe(), "LOST AT THE SOURCE: this component has applied outputs 4 to 5", "TWICE");
    assertFalse(plan.describe().matches("(?s).*(SKIPPED|REPEATED|UNVERIFIED).*"), plan.describe());
    run(3);
    assertEquals(numbers(1, 2, 3, 4, 5), applied, "a plan changes nothing");

    confirm(plan.id());
    run(1);
    assertNull(target.linkStop);
    source.loseAfter(5).publish(1, 4);
    restart();
    run(1);

    assertEquals(numbers(1, 2, 3, 4, 5, 4, 5, 6), applied);
    assertRefused("is not the current plan", tryConfirm(plan.id()));
  }

  @Test
  void shouldRefuseAPlanThatDirectlyFollowsAMove() {
    loseHistory();
    LinkResult move =
        target
            .node
            .links()
            .confirm(ScriptedSource.NAME, plan(LinkFeeds.SUGGESTED).id(), LinkFeeds.SUGGESTED);
    for (int i = 0; i < 10 && move.outcome() == LinkResult.Outcome.PENDING; i++) {
      run(1e-9); // one step
    }
    done(move);

    assertRefused("the link is not stopped", tryPlan(LinkFeeds.SUGGESTED));
  }

  @Test
  void shouldNameWhatAChosenPositionSkipsOrRepeats() {
    loseHistory();

    assertContains(plan(6).describe(), "never apply the source's outputs 4 to 6", "UNVERIFIED");
    assertContains(plan(2).describe(), "will apply output 3 a second time");
    assertRefused("has only 6 outputs", tryPlan(7));
  }

  @Test
  void shouldSkipDeletedOutputs() {
    source.publish(2, 2);
    run(1);
    source.publish(5, 2).first = 5;
    restart();
    run(5);
    source.first = 6;
    assertRefused("deleted its outputs up to 5", tryPlan(4));
    assertRefused("deleted its outputs up to 5", tryPlan(0));
    assertEquals(5, plan(5).move().number());

    LinkPlan plan = plan(LinkFeeds.SUGGESTED);
    confirm(plan.id());
    run(1);

    assertContains(plan.describe(), "never apply the source's outputs 3 to 5");
    assertTrue(plan.isProven());
    assertEquals(numbers(1, 2, 6, 7), applied);
  }

  @Test
  void shouldLearnTheEpochFromASourceThatHasDeletedEverything() {
    source.publish(2, 2);
    run(1);
    source.publish(3, 4).first = 6;
    restart();
    run(5);

    assertEquals(
        new LinkMove(2, 5, 4, ScriptedSource.CLUSTER_ID), plan(LinkFeeds.SUGGESTED).move());
  }

  @Test
  void shouldSkipOnlyAnOutputThatIsTooLong() {
    source.publish(3, 2).longNumber = 2;
    source.longLength = 505;
    run(1);
    assertContains(target.linkStop, "output 2 has 505 bytes", "length to 513");

    LinkPlan plan = plan(LinkFeeds.SUGGESTED);
    confirm(plan.id());
    run(1);

    assertContains(plan.describe(), "never apply the source's output 2.");
    assertFalse(plan.describe().matches("(?s).*(LOST|UNVERIFIED).*"), plan.describe());
    assertEquals(numbers(1, 3), applied);
  }

  @Test
  void shouldSkipNothingThatANodeHasAgainByTheTimeOfThePlan() {
    source.publish(2, 2);
    run(1);
    source.publish(5, 2).first = 6;
    restart();
    run(5);
    LinkResult result = target.node.links().plan(ScriptedSource.NAME, LinkFeeds.SUGGESTED);
    run(1.8);
    source.first = 4;

    assertEquals(3, done(await(result)).move().number());
  }

  @Test
  void shouldWaitForASourceThatRespondsAlthoughItsGapKeepsMoving() {
    source.publish(2, 2);
    run(1);
    source.publish(200, 2).first = 6;
    restart();
    run(5);

    LinkResult result = target.node.links().plan(ScriptedSource.NAME, LinkFeeds.SUGGESTED);
    for (int i = 0; i < 11; i++) {
      source.first++;
      run(0.5);
      // A node that searches its log again reports its last output, and then the gap anew.
      source.reportLast();
      run(0.5);
    }

    assertEquals(16, done(await(result)).move().number());
  }

  @Test
  void shouldEndTheStopOfDivergedNodesWithoutAMoveOfTheNumber() {
    source.publish(2, 2);
    run(1);
    source.contradict(2, 2);
    source.publish(1, 2);
    run(1);

    confirm(plan(LinkFeeds.SUGGESTED).id());
    run(1);

    assertEquals(numbers(1, 2, 3), applied);
  }

  @Test
  void shouldProbeUnderAnIdThatReleasesNothing() {
    loseHistory();
    long linkId = source.subscriberId;
    LinkResult result = target.node.links().plan(ScriptedSource.NAME, 7);
    run(0.5);
    assertEquals(1, linkId >>> 62);
    assertEquals(0, source.subscriberId >>> 62);

    target.leadAlone();
    assertRefused("the primary has changed", await(result));
  }

  @Test
  void shouldRefuseAPlanOnceTheLinkWorksAgain() {
    loseHistory();
    LinkPlan plan = plan(3);
    source.loseAfter(3).publish(2, 2);
    run(5);

    assertRefused("is not stopped", tryConfirm(plan.id()));
  }

  @Test
  void shouldStartAgainWithARecreatedSource() {
    source.publish(2, 2);
    run(1);
    source.loseAfter(0).publish(3, 2).clusterIds = List.of(Lineage.clusterId(6, 1));
    run(6);

    LinkPlan plan = plan(LinkFeeds.SUGGESTED);
    confirm(plan.id());
    run(1);

    assertContains(plan.describe(), "has applied outputs 1 to 2 of a history");
    assertEquals(numbers(1, 2, 1, 2, 3), applied);
  }

  @Test
  void shouldNeedAPositionIfAnOlderSourceNamesNone() {
    source.namesTheDifference = false;
    loseHistory();

    assertRefused("choose one with --after", tryPlan(LinkFeeds.SUGGESTED));
    assertEquals(3, plan(3).shared());
  }

  @Test
  void shouldAcceptOnlyTheLastPlanOfThisPrimary() {
    loseHistory();
    LinkPlan first = plan(3);
    LinkPlan second = plan(4);
    assertRefused("is not the current plan", tryConfirm(first.id()));

    target.leadAlone();
    run(1);
    assertRefused("is not the current plan", tryConfirm(second.id()));
    assertFalse(target.kinds().contains(RecordKind.LINK_MOVE));
  }

  @Test
  void shouldReportAnUnknownOutcomeAndTakeATruncatedMoveBack() {
    loseHistory();
    LinkPlan plan = plan(3);
    long shared = target.kinds().size();
    target.adoptWith(OTHER);
    LinkResult result =
        target.node.links().confirm(ScriptedSource.NAME, plan.id(), plan.move().number());
    run(1);
    assertEquals(LinkResult.Outcome.PENDING, result.outcome(), "the move is not committed");

    target.follow(OTHER, shared);
    run(2);

    assertEquals(LinkResult.Outcome.UNKNOWN, result.outcome());
    assertEquals("5@2", source.subscriptions.get(source.subscriptions.size() - 1));
    assertRefused("not the primary", tryPlan(3));
  }

  @Test
  void shouldNotCarryOutARequestWhoseOperatorHasGivenUp() {
    loseHistory();
    target.node.links().confirm(ScriptedSource.NAME, plan(3).id(), 3).abandon();
    run(1);

    assertFalse(target.kinds().contains(RecordKind.LINK_MOVE));
  }

  @Test
  void shouldRefuseWhatItCannotPlan() {
    source.publish(2, 2);
    run(1);
    assertRefused("is not stopped", tryPlan(1));
    assertRefused("Its links are [risk.orders]", await(target.node.links().plan("risk.x", 1)));

    loseHistory();
    source.clusterIds = List.of();
    assertRefused("does not respond", tryPlan(1));
  }
}
