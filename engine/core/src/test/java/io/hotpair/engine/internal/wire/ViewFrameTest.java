package io.hotpair.engine.internal.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class ViewFrameTest {
  private static final int MAX_BODY_LENGTH = 1_300;
  private static final Home HOME = new Home("machine", "boot", "address", 1, 2, 3, false, "");

  /** As in a register that an earlier release wrote at a takeover. */
  @Test
  void shouldFitOneFrameAndKeepTheSeatsThatMatter() {
    Member primary = new Member(0, 1);
    Member former = new Member(1, 2);
    Member joining = new Member(2, 3);
    List<Seat> seats = new ArrayList<>();
    for (Member process : List.of(primary, former, joining)) {
      seats.add(new Seat(process, HOME));
    }
    for (int incarnation = 4; incarnation <= 60; incarnation++) {
      seats.add(new Seat(new Member(1, incarnation), HOME));
    }
    View view = new View(5, 2, 0, List.of(primary));

    KeptView fitted =
        ViewFrame.fit(new KeptView(1, view, List.of(former), seats, -1, 4), MAX_BODY_LENGTH);

    assertTrue(
        PromiseFrame.encode(new ExpandableArrayBuffer(), fitted, primary) <= MAX_BODY_LENGTH);
    assertEquals(view, fitted.view());
    for (Member process : List.of(primary, former, joining, new Member(1, 60))) {
      assertNotNull(fitted.home(process), process.toString());
    }
  }
}
