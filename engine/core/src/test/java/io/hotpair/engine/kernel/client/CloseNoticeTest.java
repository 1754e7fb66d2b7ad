package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The service closes a session after the second of three operations. The notice arrives first. */
class CloseNoticeTest implements SessionListener {
  private static final long MS = 1_000_000;
  private static final long ID = 7;

  private final CachedNanoClock clock = new CachedNanoClock();
  private final List<String> told = new ArrayList<>();
  private final ClientSession session =
      new ClientSession(
          new SessionOptions(
              null,
              null,
              false,
              SessionOptions.NO_OBSERVER,
              false,
              60_000 * MS,
              ClientTimings.withResendAfter(20 * MS)),
          acceptingPort(),
          clock,
          () -> ID,
          this,
          any -> null);

  private static SessionPort acceptingPort() {
    return (SessionPort)
        Proxy.newProxyInstance(
            SessionPort.class.getClassLoader(),
            new Class<?>[] {SessionPort.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "offer", "acknowledge" -> true;
                  case "position", "reach", "answeringCluster" -> 1L;
                  case "answeringSource" -> "node";
                  case "sendLimit" -> new SendLimit();
                  default -> null;
                });
  }

  @BeforeEach
  void offerAndReceiveTheNotice() {
    UnsafeBuffer config = new UnsafeBuffer(new byte[2 * Integer.BYTES]);
    config.putInt(0, 16);
    config.putInt(Integer.BYTES, 64);
    receive(Reply.Kind.SESSION_OPENED, 0, config);
    pass(1_000);
    for (long number = 1; number <= 3; number++) {
      assertEquals(number, session.offer(config, 0, 1));
    }
    receiveNotice();
  }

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

  private void pass(long ms) {
    clock.advance(ms * MS);
    session.onTime();
  }

  private void receiveNotice() {
    receive(
        Reply.Kind.SESSION_CLOSED, 2, new UnsafeBuffer("closed".getBytes(StandardCharsets.UTF_8)));
  }

  private void receiveAnswer(long number) {
    receive(Reply.Kind.ANSWER, number, new UnsafeBuffer(new byte[1]));
  }

  private void receive(Reply.Kind kind, long number, DirectBuffer payload) {
    session.onReply(
        new Reply().header(kind, 0, ID, number, number).payload(payload, 0, payload.capacity()));
  }

  @Override
  public void onAnswer(
      long number, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    told.add("answer " + number);
  }

  @Override
  public void onNoAnswer(long number, long sequence, int nodeId, String reason) {
    told.add(reason);
  }

  @Override
  public void onSessionLost(String reason) {
    told.add(reason);
  }
}
