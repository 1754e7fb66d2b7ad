package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.EpochTable;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FollowedTimelineTest implements StoredRegister.Store {
  private static final Timeline PROMOTED = Timeline.after(10, List.of(Timeline.ROOT));
  private static final Timeline RIVAL = Timeline.after(20, List.of(Timeline.ROOT));

  private final EpochTable epochs = new EpochTable();
  private final ReplicaProtocol protocol =
      new ReplicaProtocol(0, epochs, ProtocolSettings.DEFAULT, Durability.MAPPED);
  private final StoredRegister register =
      new StoredRegister(new FollowedRegister(1), this, StoredView.NONE, null);
  private final FollowedTimeline timeline = new FollowedTimeline(protocol, epochs, register);
  private boolean isForced;

  @BeforeEach
  void serveAlone() {
    protocol.onRegistered(1);
    protocol.installView(alone(1));
    append(1);
  }

  private static View alone(long epoch) {
    return new View(epoch, epoch, 0, List.of(new Member(0, 1)));
  }

  private void append(long epoch) {
    epochs.onRecord(epoch, epochs.lastSequence() + 1);
    protocol.onJournaled();
  }

  private void store(Timeline next) {
    register.onView(
        new StoredView(
            1,
            alone(next.id()),
            List.of(),
            List.of(),
            -1,
            6,
            next,
            LastLoss.of(next.id(), 0),
            SiteState.STEADY));
  }

  @Test
  void shouldFsyncANewTimelineAndThenFollowOnlyItAndItsDescendants() {
    store(PROMOTED);
    assertTrue(isForced);
    assertFalse(timeline.mayFollow(Timeline.ROOT));
    assertFalse(timeline.mayFollow(RIVAL));
    assertTrue(timeline.mayFollow(PROMOTED));
    assertTrue(timeline.mayFollow(Timeline.after(30, List.of(RIVAL, PROMOTED))));
  }

  @Test
  void shouldStopCommittingWhenAPeerIsInADescendant() {
    assertFalse(timeline.onPeer(PROMOTED, 0));
    append(1);
    assertEquals(1, protocol.committed());
    assertEquals(PROMOTED, timeline.successor());
    assertFalse(timeline.mayFollow(Timeline.ROOT));
  }

  @Test
  void shouldOnlyReportAPeerInAConflictingTimeline() {
    store(PROMOTED);
    assertFalse(timeline.onPeer(RIVAL, 20));
    append(1);
    assertEquals(2, protocol.committed());
    assertEquals(RIVAL, timeline.takeConflict());
    assertNull(timeline.takeConflict());
  }

  @Test
  void shouldLetThePrimaryEnterATimelineFirst() {
    assertTrue(timeline.onView(PROMOTED, 0));
    assertFalse(timeline.onView(PROMOTED, 1));
    timeline.onPeer(PROMOTED, 0);
    assertTrue(timeline.onView(PROMOTED, 1));
  }

  @Test
  void shouldStayOutsideUntilTheTimelineHasOvertakenTheAbandonedEpoch() {
    append(15);
    assertFalse(timeline.onView(PROMOTED, 0));
    timeline.onPeer(PROMOTED, 10);
    assertFalse(timeline.onView(PROMOTED, 1));
    timeline.onPeer(PROMOTED, 16);
    assertTrue(timeline.onView(PROMOTED, 1));
  }

  @Test
  void shouldRememberOnlyTheNearestAncestorsAndTheRoot() {
    Timeline latest = PROMOTED;
    for (int i = 1; i <= Timeline.MAX_ANCESTORS; i++) {
      latest = Timeline.after(100 + i, List.of(latest));
    }
    assertTrue(latest.descendsFrom(PROMOTED));
    latest = Timeline.after(200, List.of(latest, RIVAL));
    assertTrue(latest.conflictsWith(PROMOTED));
    assertTrue(latest.descendsFrom(RIVAL));
    assertTrue(latest.descendsFrom(Timeline.ROOT));
    assertEquals(latest, Timeline.read(latest::idAt));
  }

  @Override
  public void write(StoredView view, Member asked) {
    isForced = false;
  }

  @Override
  public void force() {
    isForced = true;
  }

  @Override
  public boolean isForced() {
    return isForced;
  }
}
