package io.hotpair.engine.kernel.node;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.sbe.RecordKind;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a link continues, and when it stops (K1). */
class LinkFeedTest extends LinkFixture {
  @Test
  void shouldSubscribeFromTheEndOfAJournalThatIsLongerThanTheRing() {
    int count = 3 * LonePrimary.RING_SIZE;
    source.publish(count, 2);
    run(1);
    restart();
    source.publish(2, 3);
    run(1);

    assertEquals(List.of("0@0", count + "@2"), source.subscriptions);
    assertEquals(LongStream.rangeClosed(1, count + 2).boxed().toList(), applied);
  }

  @Test
  void shouldStartAtTheFirstRetainedOutput() {
    source.publish(7, 2).first = 6;
    run(5);

    assertEquals(numbers(6, 7), applied);
    assertTrue(target.events.contains("onLinkSkipped"));
  }

  @Test
  void shouldStopAtDeletedOutputsOnceItHasBegun() {
    source.publish(2, 2);
    run(1);
    source.publish(5, 2).first = 6;
    restart();
    run(5);

    assertEquals(numbers(1, 2), applied);
    assertContains(target.linkStop, "outputs 3 to 5 are gone", "resume after output 5");
  }

  @Test
  void shouldGiveABusyNodeTimeToSendWhatAnotherHasDeleted() {
    source.publish(2, 2);
    run(1);
    source.publish(2, 2).first = 4;
    restart();
    run(1.8);
    source.first = 1;
    run(2);

    assertEquals(numbers(1, 2, 3, 4), applied);
    assertFalse(target.events.contains("onLinkStopped"));
  }

  @Test
  void shouldReadOnlyOneOutputAheadOnAStandby() {
    source.publish(3, 2);
    run(1);
    target.adoptWith(OTHER);
    target.follow(OTHER);
    source.publish(3, 2);
    run(10);
    assertEquals(4, source.read);
    assertEquals(numbers(1, 2, 3), applied);

    target.leadAlone();
    run(0.05);

    assertEquals(numbers(1, 2, 3, 4, 5, 6), applied);
    assertEquals(List.of("0@0"), source.subscriptions);
  }

  @Test
  void shouldFollowThePrimarysRecordsWithoutAnotherSubscription() {
    source.publish(3, 2);
    run(1);
    becomeStandby();
    source.publish(3, 2);
    for (long number = 4; number <= 5; number++) {
      run(2);
      replicate(number, number, 2);
    }
    run(2);
    target.leadAlone();
    run(0.05);

    assertEquals(numbers(1, 2, 3, 4, 5, 6), applied);
    assertEquals(List.of("0@0"), source.subscriptions);
  }

  /** The primary has outputs that the source has lost since. The standby reads their successors. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void shouldNotContinueThePrimarysHistoryWithItsOwn(int newOutputs) {
    source.publish(3, 2);
    run(1);
    becomeStandby();
    source.publish(newOutputs, 3);
    run(0.1);
    replicate(4, 5, 2);
    target.leadAlone();
    run(4);

    assertEquals(numbers(1, 2, 3, 4, 5), applied);
    assertContains(target.linkStop, "history differs from output 4 on");
  }

  @Test
  void shouldNotStopAStandbyThatIsOnlyBehindTheDeletedOutputs() {
    source.publish(3, 2);
    run(1);
    becomeStandby();
    source.loseAfter(3).publish(4, 2).first = 7;
    replicate(4, 6, 2);
    run(5);
    target.leadAlone();
    run(0.05);

    assertEquals(numbers(1, 2, 3, 4, 5, 6, 7), applied);
    assertFalse(target.events.contains("onLinkStopped"));
  }

  @Test
  void shouldEndAStandbysStopWhenThePrimaryContinues() {
    loseHistory();
    becomeStandby();
    run(2);
    assertContains(target.linkStop, "history differs");

    replicate(6, 6, 2);
    run(0.01);
    assertNull(target.linkStop);
  }

  @Test
  void shouldReportNoStopOutsideTheView() {
    loseHistory();
    target.adopt(new View(99, 99, OTHER.nodeId(), List.of(OTHER)));
    run(3);

    assertNull(target.linkStop);
  }

  @Test
  void shouldLoseNothingWhileTheRingIsFull() {
    source.publish(1, 2);
    run(1);
    int count = 2 * LonePrimary.RING_SIZE;
    target.adoptWith(OTHER); // nothing commits
    source.publish(count - 1, 2);
    run(3);
    target.leadAlone();
    run(1);

    assertEquals(LongStream.rangeClosed(1, count).boxed().toList(), applied);
    assertEquals(List.of("0@0"), source.subscriptions);
  }

  @Test
  void shouldPublishNothingTwiceBeforeItsRecordsAreJournaled() {
    run(1);
    source.publish(2, 2);
    target.hear(ingress -> {});
    target.hear(ingress -> {});
    run(1);

    assertEquals(2, Collections.frequency(target.kinds(), RecordKind.OPERATION));
    assertEquals(List.of("0@0"), source.subscriptions);
  }

  @Test
  void shouldAcceptTheLongestOutputThatFits() {
    source.publish(2, 2).longNumber = 1;
    source.longLength = 512 - LinkSession.EPOCH_LENGTH;
    run(1);

    assertEquals(numbers(1, 2), applied);
  }

  @Test
  void shouldCheckTheHistoryAgainIfACopyHasAnotherEpoch() {
    source.publish(2, 2);
    run(1);
    source.contradict(2, 3);
    source.publish(1, 2);
    run(2);

    assertEquals(numbers(1, 2, 3), applied);
    assertEquals(List.of("0@0", "2@2"), source.subscriptions);
    assertFalse(target.events.contains("onLinkStopped"));
  }

  @Test
  void shouldTakeBackATruncatedBinding() {
    source.clusterIds = List.of();
    run(1);
    long shared = target.kinds().size();
    target.adoptWith(OTHER);
    source.publish(1, 2).clusterIds = List.of(ScriptedSource.CLUSTER_ID);
    run(1);
    target.follow(OTHER, shared);
    target.leadAlone();
    run(1);

    assertEquals(1, Collections.frequency(target.kinds(), RecordKind.SESSION_NAME));
    assertEquals(numbers(1), applied);
  }

  @Test
  void shouldTryAgainOnlyOnceASecond() {
    loseHistory();
    source.subscriptions.clear();
    run(5);

    assertTrue(
        source.subscriptions.size() >= 4 && source.subscriptions.size() <= 5,
        source.subscriptions::toString);
  }

  @Test
  void shouldSubscribeAgainAfterATruncation() {
    source.publish(3, 2);
    run(1);
    long shared = target.kinds().size();
    target.adoptWith(OTHER);
    source.publish(2, 2).publish(2, 3);
    run(0.1);
    target.follow(OTHER, shared);
    run(1);
    target.leadAlone();
    run(1);

    assertEquals(List.of("0@0", "3@2"), source.subscriptions);
    assertEquals(numbers(1, 2, 3, 4, 5, 6, 7), applied);
  }

  @Test
  void shouldTakeBackTheEpochOfATruncatedOutput() {
    source.publish(3, 2);
    run(1);
    long shared = target.kinds().size();
    target.adoptWith(OTHER);
    source.publish(1, 3);
    run(0.1);
    target.follow(OTHER, shared);
    run(1);

    assertEquals(List.of("0@0", "3@2"), source.subscriptions);
  }

  @Test
  void shouldStayStoppedThroughARestartAndAFailover() {
    loseHistory();
    assertContains(target.linkStop, "history differs from output 4 on");

    restart();
    run(1);
    assertContains(target.linkStop, "history differs from output 4 on");
    target.leadAlone();
    run(10);

    assertEquals(numbers(1, 2, 3, 4, 5), applied);
    assertFalse(target.events.contains("onLinkStopEnded"));
  }

  @Test
  void shouldContinueWhenTheSourceHasItsHistoryAgain() {
    loseHistory();
    source.loseAfter(3).publish(2, 2);
    run(5);
    assertNull(target.linkStop, "the link is idle, but works");

    source.publish(1, 4);
    run(1);
    assertEquals(numbers(1, 2, 3, 4, 5, 6), applied);
  }

  @Test
  void shouldStayStoppedIfTheSourcesNodesDiffer() {
    source.publish(2, 2);
    run(1);
    source.contradict(2, 2);
    source.publish(2, 2);
    run(10);

    assertContains(target.linkStop, "the nodes differ in output 2");
    assertEquals(numbers(1, 2), applied);
  }

  @Test
  void shouldContinueWithARestoredSourceButNotWithARecreatedOne() {
    source.clusterIds = List.of(Lineage.clusterId(4, 1));
    run(1);
    replaceSource(ScriptedSource.CLUSTER_ID);
    assertEquals(numbers(1), applied, "nothing was applied before");

    replaceSource(Lineage.clusterId(6, 1));
    assertContains(target.linkStop, "0000000600000001 is a new cluster");
    assertEquals(numbers(1), applied);

    replaceSource(Lineage.clusterId(5, 2));
    assertEquals(numbers(1, 2, 3), applied);
    assertNull(target.linkStop);
  }

  private void replaceSource(long clusterId) {
    source.publish(1, 2).clusterIds = List.of(clusterId);
    run(7);
  }

  @Test
  void shouldNotChooseBetweenTwoClusters() {
    source.publish(1, 2).clusterIds = List.of(1L, 2L);
    run(3);

    assertContains(target.linkStop, "2 clusters respond");
    assertEquals(List.of(), applied);
  }

  @Test
  void shouldStayWithItsSourceBesideACopy() {
    source.publish(1, 2);
    run(1);
    source.clusterIds = List.of();
    run(5);
    source.publish(1, 2).clusterIds = List.of(Lineage.clusterId(5, 2), ScriptedSource.CLUSTER_ID);
    run(2);

    assertEquals(numbers(1, 2), applied);
    assertFalse(target.events.contains("onLinkStopped"));
  }
}
