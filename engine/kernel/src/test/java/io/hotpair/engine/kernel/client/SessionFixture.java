package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.RuleVersions;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;

/** An open session with three unanswered operations, whose replies and time the test supplies. */
abstract class SessionFixture implements SessionListener {
  private static final long MS = 1_000_000;
  private static final long ID = 7;

  private final CachedNanoClock clock = new CachedNanoClock();
  final List<String> told = new ArrayList<>();

  /** The number of the last answer, as each probe has stated it. */
  final List<Object> probes = new ArrayList<>();

  /** The numbers of the unsequenced queries that were sent. */
  final List<Object> queries = new ArrayList<>();

  final ClientSession session =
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

  private SessionPort acceptingPort() {
    return (SessionPort)
        Proxy.newProxyInstance(
            SessionPort.class.getClassLoader(),
            new Class<?>[] {SessionPort.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "offer", "acknowledge", "queryLinearizable" -> true;
                  case "query" -> queries.add(arguments[1]);
                  case "position", "reach", "answeringCluster" -> 1L;
                  case "answeringSource" -> "node";
                  case "sendLimit" -> new SendLimit();
                  case "streamAcks" -> new StreamAcks();
                  case "probe" -> probes.add(arguments[1]);
                  default -> null;
                });
  }

  @BeforeEach
  void openAndOffer() {
    receiveOpened();
    pass(1_000);
    for (long number = 1; number <= 3; number++) {
      assertEquals(number, session.offer(new UnsafeBuffer(new byte[1]), 0, 1));
    }
  }

  void pass(long ms) {
    clock.advance(ms * MS);
    session.onTime();
  }

  void receiveOpened() {
    receiveOpened(RuleVersions.OLDEST_LIVE);
  }

  void receiveOpened(int rules) {
    UnsafeBuffer config = new UnsafeBuffer(new byte[5 * Integer.BYTES]);
    config.putInt(0, 16);
    config.putInt(Integer.BYTES, 64);
    config.putInt(2 * Integer.BYTES, Integer.MAX_VALUE);
    config.putInt(4 * Integer.BYTES, rules);
    receive(Reply.Kind.SESSION_OPENED, 0, config);
  }

  void receiveAnswer(long number) {
    receive(Reply.Kind.ANSWER, number, new UnsafeBuffer(new byte[1]));
  }

  void receive(Reply.Kind kind, long number, DirectBuffer payload) {
    receive(kind, number, number, payload);
  }

  void receive(Reply.Kind kind, long number, long sequence, DirectBuffer payload) {
    session.onReply(
        new Reply().header(kind, 0, ID, number, sequence).payload(payload, 0, payload.capacity()));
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
  public void onSkipped(long number, long sequence, int nodeId) {
    onNoAnswer(number, sequence, nodeId, "skipped");
  }

  @Override
  public void onSessionLost(String reason) {
    told.add(reason);
  }
}
