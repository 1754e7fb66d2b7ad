package io.hotpair.engine.internal.host;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.Notices;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TimeAheadNoticeTest {
  private final Notices notices = new Notices();
  private final TimeAheadNotice notice = new TimeAheadNotice(notices);

  private String textAt(Duration lead) {
    notice.onLead(lead.toNanos());
    notices.tell(System.nanoTime() + Notices.SETTLING_NS);
    return notices.current().stream().map(Notice::text).collect(Collectors.joining());
  }

  @Test
  void shouldNameTheLeadAndItsEndUntilTheClocksHaveCaughtUp() {
    assertEquals("", textAt(Duration.ofSeconds(2)));
    String day = textAt(Duration.ofDays(1));
    assertContains(day, "CLUSTER_TIME_AHEAD", "about 24 hours ahead", "in about 16 days");
    assertEquals(day, textAt(Duration.ofHours(23)));
    assertContains(textAt(Duration.ofHours(1)), "about 60 minutes ahead", "in about 16 hours");
    assertEquals("", textAt(Duration.ofSeconds(1)));
  }
}
