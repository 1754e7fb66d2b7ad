package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.protocol.watchdog.GrantReason;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WatchdogNoticesTest {
  private static final View ALONE = new View(3, 2, 0, List.of(new Member(0, 5)));
  private static final View WHOLE = ALONE.nextWith(List.of(new Member(0, 5), new Member(1, 6)));

  private final Notices notices = new Notices();

  private WatchdogNotices startWith(View view) {
    return new WatchdogNotices(notices, Set.of(0, 1), view);
  }

  private List<String> keysAfter(long ns) {
    notices.tell(System.nanoTime() + ns);
    return notices.current().stream().map(Notice::key).toList();
  }

  @Test
  void shouldNoteANodeThatWasDroppedUntilItIsBack() {
    WatchdogNotices watchdog = startWith(WHOLE);
    assertEquals(List.of(), keysAfter(Notices.SETTLING_NS));
    watchdog.onView(ALONE, GrantReason.MEMBER_DROPPED);
    assertEquals(List.of("node.1"), keysAfter(Notices.SETTLING_NS / 2));
    watchdog.onView(WHOLE, GrantReason.ADMITTED);
    assertEquals(List.of(), keysAfter(0));
  }

  @Test
  void shouldNoteANodeThatDoesNotComeAfterAStart() {
    startWith(ALONE);
    assertEquals(List.of(), keysAfter(Notices.SETTLING_NS / 2));
    assertEquals(List.of("node.1"), keysAfter(Notices.SETTLING_NS));
  }

  @Test
  void shouldNoteWhatItWaitsForOrRefuses() {
    WatchdogNotices watchdog = startWith(View.NONE);
    watchdog.onWaiting(List.of(1), "it may hold answers");
    assertEquals(List.of("decision"), keysAfter(Notices.SETTLING_NS));
    watchdog.onRefused("this is not the newest register", false);
    assertEquals(List.of("decision"), keysAfter(0));
    String text = notices.current().get(0).text();
    assertTrue(text.endsWith("this is not the newest register"), text);
    watchdog.onResumed();
    assertEquals(List.of(), keysAfter(0));
  }

  @Test
  void shouldLeaveANewPairTimeToBeginBeforeItMissesARegister() {
    startWith(View.NONE).onRefused("the register is missing", true);
    assertEquals(List.of(), keysAfter(0));
    assertEquals(List.of("decision"), keysAfter(Notices.SETTLING_NS));
  }
}
