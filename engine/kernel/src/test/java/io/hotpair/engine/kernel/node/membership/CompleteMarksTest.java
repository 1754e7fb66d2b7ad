package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompleteMarksTest {
  @Test
  void shouldSetAndWithdrawOnlyTheProcessesOwnMark() {
    Member self = new Member(0, 5);

    assertEquals(List.of(3L, 5L), CompleteMarks.update(List.of(3L), self, true, StoredView.NONE));
    assertEquals(List.of(3L), CompleteMarks.update(List.of(3L, 5L), self, false, StoredView.NONE));
  }

  @Test
  void shouldStayShortButKeepTheMemberThroughAnyNumberOfRestarts() {
    StoredView stored = StoredView.NONE.with(new View(1, 1, 0, List.of(new Member(0, 1))));
    List<Long> marks = List.of();

    for (long incarnation = 1; incarnation <= 100; incarnation++) {
      marks = CompleteMarks.update(marks, new Member(0, incarnation), true, stored);
    }

    assertEquals(List.of(1L, 92L, 93L, 94L, 95L, 96L, 97L, 98L, 99L, 100L), marks);
  }
}
