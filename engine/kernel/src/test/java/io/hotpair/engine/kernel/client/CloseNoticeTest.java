package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The service closes a session after the second of three operations. The notice arrives first. */
class CloseNoticeTest extends SessionFixture {
  @Test
  void shouldEndAsSoonAsTheAppliedOperationsAreAnswered() {
    receiveAnswer(2);
    assertEquals(List.of(), told);
    receiveAnswer(1);
    assertEquals(List.of("answer 1", "answer 2", "closed"), told);
    assertTrue(session.isClosedByService());
  }

  @Test
  void shouldEndASecondAfterTheLastAnswerIfAnAnswerNeverArrives() {
    pass(900);
    receiveAnswer(1);
    pass(900);
    receiveNotice();
    assertEquals(List.of("answer 1"), told);
    pass(100);
    assertEquals(List.of("answer 1", "closed"), told);
    assertTrue(session.isClosedByService());
  }

  @BeforeEach
  void receiveNotice() {
    receive(
        Reply.Kind.SESSION_CLOSED, 2, new UnsafeBuffer("closed".getBytes(StandardCharsets.UTF_8)));
  }
}
