package io.hotpair.engine.kernel.node.membership;

import static io.hotpair.engine.kernel.node.LogRig.view;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.protocol.View;
import org.junit.jupiter.api.Test;

class CommitRuleTest {
  private static final View THREE = view(5, 2, 0, 0, 10, 1, 11, 2, 12);

  private final AppendPositions holds = new AppendPositions();
  private final Admission admission = new Admission();
  private final ForcedNodes forced = new ForcedNodes(1, new PeerTable());

  private long committed(int self, View view, long held) {
    return new CommitRule(self, holds, admission, forced).committed(view, held);
  }

  @Test
  void shouldCommitWhatEveryMemberHasAppended() {
    holds.onAck(1, 11, 2, 7);
    holds.onAck(2, 12, 2, 5);
    assertEquals(5, committed(0, THREE, 9));
  }

  @Test
  void shouldCommitItsEntireJournalWhenAlone() {
    assertEquals(9, committed(0, view(6, 2, 0, 0, 10), 9));
  }

  @Test
  void shouldNotWaitForThePrimarysAckOnAStandby() {
    assertEquals(9, committed(1, view(6, 2, 0, 0, 10, 1, 11), 9));
  }

  @Test
  void shouldWaitForThePrimarysAckOnAForcedStandby() {
    forced.awaitPrimary();
    holds.onAck(0, 10, 2, 7);
    assertEquals(7, committed(1, view(6, 2, 0, 0, 10, 1, 11), 9));
  }

  @Test
  void shouldWaitForTheOtherStandbyOnAStandby() {
    holds.onAck(2, 12, 2, 5);
    assertEquals(5, committed(1, THREE, 9));
  }

  @Test
  void shouldIgnoreAnAckOfAnEarlierIncarnation() {
    holds.onAck(1, 10, 2, 7);
    holds.onAck(2, 12, 2, 7);
    assertEquals(0, committed(0, THREE, 9));
  }

  @Test
  void shouldIgnoreAnAckOfAnEarlierEpoch() {
    holds.onAck(1, 11, 1, 7);
    holds.onAck(2, 12, 2, 7);
    assertEquals(0, committed(0, THREE, 9));
  }

  @Test
  void shouldStartFromNothingWithAnotherIncarnation() {
    holds.onAck(1, 11, 2, 7);
    holds.onAck(2, 12, 2, 7);
    holds.onAck(1, 13, 2, 8);
    assertEquals(0, committed(0, THREE, 9));
    holds.onAck(1, 11, 2, 3);
    assertEquals(3, committed(0, THREE, 9));
  }

  @Test
  void shouldWaitForALaterIncarnationOfThisNodeThatIsJoining() {
    admission.onAdmit(1, 13, 6, 5);
    View withThis = view(6, 2, 0, 0, 10, 1, 11);
    assertEquals(4, committed(1, withThis, 9), "it was dropped, and has not heard of it");
  }

  @Test
  void shouldWaitForAJoiningReplicaFromItsAdmitRecordOn() {
    admission.onAdmit(1, 11, 6, 5);
    View alone = view(6, 2, 0, 0, 10);
    assertEquals(4, committed(0, alone, 9));
    holds.onAck(1, 11, 2, 7);
    assertEquals(7, committed(0, alone, 9));
  }

  @Test
  void shouldWaitForAJoiningReplicaOnAStandbyToo() {
    admission.onAdmit(2, 12, 6, 5);
    View two = view(6, 2, 0, 0, 10, 1, 11);
    assertEquals(4, committed(1, two, 9));
  }

  @Test
  void shouldWaitForAnEarlierNewcomerTooWhenThereIsALaterAdmit() {
    View two = view(6, 2, 0, 0, 10, 1, 11);
    admission.onAdmit(2, 12, 6, 5);
    admission.onAdmit(1, 11, 7, 8);
    assertEquals(4, committed(1, two, 9));
  }

  @Test
  void shouldNotWaitForANewcomerThatAHigherViewLeftOut() {
    admission.onAdmit(1, 11, 6, 5);
    assertEquals(9, committed(0, view(7, 2, 0, 0, 10), 9));
  }

  @Test
  void shouldNotWaitAfterAnAdmitWasCancelledOrTruncated() {
    View alone = view(6, 2, 0, 0, 10);
    admission.onAdmit(1, 11, 6, 5);
    admission.onCancel(1, 11);
    assertEquals(9, committed(0, alone, 9));
    admission.onAdmit(1, 11, 6, 5);
    admission.onJournalTruncated(4);
    assertEquals(9, committed(0, alone, 9));
  }

  @Test
  void shouldKeepAnAdmitWhenAnotherIncarnationIsCancelled() {
    admission.onAdmit(1, 11, 6, 5);
    admission.onCancel(1, 10);
    assertEquals(4, committed(0, view(6, 2, 0, 0, 10), 9));
  }
}
