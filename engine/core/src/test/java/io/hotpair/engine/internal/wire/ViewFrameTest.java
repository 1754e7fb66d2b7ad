package io.hotpair.engine.internal.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class ViewFrameTest {
  private static final int MAX_BODY_LENGTH = 1_300;
  private static final StorageIdentity HOME =
      new StorageIdentity("machine", "boot", "address", 1, 2, 3, false, "");

  /** As in a register that an earlier release wrote at a takeover. */
  @Test
  void shouldFitOneFrameAndKeepTheSeatsThatMatter() {
    Member primary = new Member(0, 1);
    Member former = new Member(1, 2);
    Member joining = new Member(2, 3);
    List<ProcessRegistration> registrations = new ArrayList<>();
    for (Member process : List.of(primary, former, joining)) {
      registrations.add(new ProcessRegistration(process, HOME));
    }
    for (int incarnation = 4; incarnation <= 60; incarnation++) {
      registrations.add(new ProcessRegistration(new Member(1, incarnation), HOME));
    }
    View view = new View(5, 2, 0, List.of(primary));

    StoredView fitted =
        ViewFrame.fit(
            new StoredView(
                1,
                view,
                List.of(former),
                registrations,
                -1,
                4,
                Timeline.ROOT,
                LastLoss.NONE,
                SiteState.STEADY),
            MAX_BODY_LENGTH);

    assertTrue(
        PromiseFrame.encode(new ExpandableArrayBuffer(), fitted, primary) <= MAX_BODY_LENGTH);
    assertEquals(view, fitted.view());
    for (Member process : List.of(primary, former, joining, new Member(1, 60))) {
      assertNotNull(fitted.storage(process), process.toString());
    }
  }

  @Test
  void shouldMakeRoomForASiteSwitchAndKeepAMemberWhoseDirectoryIsUnknown() {
    Member primary = new Member(0, 1);
    View view = new View(5, 2, 0, List.of(primary));
    List<ProcessRegistration> registrations =
        IntStream.range(2, 60)
            .mapToObj(i -> new ProcessRegistration(new Member(1, i), HOME))
            .toList();
    SiteState switching = new SiteState(SiteState.Phase.SWITCHING, 0, 30_000_000);
    StoredView stored =
        new StoredView(
            1, view, List.of(), registrations, -1, 6, Timeline.ROOT, LastLoss.NONE, switching);
    ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();

    int length = PromiseFrame.encode(bytes, ViewFrame.fit(stored, MAX_BODY_LENGTH), primary);

    assertTrue(length <= MAX_BODY_LENGTH);
    StoredView read = PromiseFrame.decode(bytes.byteArray());
    assertEquals(view, read.view());
    assertEquals(switching, read.siteState());
  }

  @Test
  void shouldStoreTheTimelineAndDescribeACopyDifferentlyFromItsOriginal() {
    Member original = new Member(0, 1);
    Member copy = new Member(0, 2);
    Timeline timeline = new Timeline(9, List.of(7L, 5L));
    List<ProcessRegistration> registrations =
        List.of(
            new ProcessRegistration(original, new StorageIdentity("a", "", "", 1, 2, 3, false, "")),
            new ProcessRegistration(copy, new StorageIdentity("b", "", "", 1, 2, 3, false, "")));
    StoredView stored =
        new StoredView(
            1,
            new View(12, 12, 0, List.of(original)),
            List.of(),
            registrations,
            -1,
            4,
            timeline,
            LastLoss.of(11, 0),
            new SiteState(SiteState.Phase.REVERSING, 0, 30_000_000));
    ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
    PromiseFrame.encode(bytes, stored, original);
    StoredView read = PromiseFrame.decode(bytes.byteArray());
    assertEquals(timeline, read.timeline());
    assertEquals(11, read.loss().epoch());
    assertEquals(stored.siteState(), read.siteState());
    assertEquals(SpeaksFrame.OWN.oldest(), read.wireVersion(), "version 4 is not spoken any more");
    assertNotEquals(read.storage(original).label(), read.storage(copy).label());
  }
}
