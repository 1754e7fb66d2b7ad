package io.hotpair.gateway;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.service.Outputs;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutputFeedTest extends GatewayFixture {
  @Test
  void shouldNumberMessagesAsOutputsAndResumeAcrossAFailover() throws IOException {
    start(Map.of());
    NassauClient trader = gateway.open("alice", 1);
    count(trader, 1, 3);
    NassauClient late = gateway.open("md", 2);
    expectTotals(late, 2, 3);
    String beforeFailover = late.token();
    pair.awaitLevel();
    NassauClient live = gateway.logIn("md", "", 0);
    live.expect("accepted 4");

    pair.kill(pair.primary());
    count(trader, 4, 4);
    trader.nassau().send(Totals.operation(5, 1, Outputs.MAX_LENGTH));
    live.expect("K 4", "L");
    gateway.logIn("md", beforeFailover, 4).expect("accepted 4", "K 4", "L");

    expectWrongToken("md", beforeFailover, 5);
  }

  @Test
  void shouldNotReportALossToAClientThatReconnectsWithTheSessionFromLoginAccepted()
      throws IOException {
    start(Map.of());
    NassauClient subscriber = gateway.open("md", 1);
    String session = subscriber.token();
    gateway.logIn("md", session, 1).expect("accepted 1");
    count(gateway.open("alice", 1), 1, 5);
    expectTotals(subscriber, 1, 5);

    expectWrongToken("md", session, 6);
    assertFalse(gateway.hasLogged("history differs"));
  }

  @Test
  void shouldKeepAnOwnersSubscriberDespiteARejectedLoginAndAnAbandonedOne() throws Exception {
    start(Map.of());
    NassauClient trader = gateway.open("alice", 1);
    NassauClient live = gateway.open("fills", 1);

    expectWrongToken("fills", live.token(), 2);
    gateway.whileFrozen(() -> gateway.logIn("fills", "", 1).close());
    gateway.awaitLogged("DISCONNECTED");

    // The nodes would have seen a claim before they respond to a later subscriber.
    gateway.open("md", 1);
    count(trader, 1, 1);
    live.expect("K 1");
  }

  @Test
  void shouldHandAnOwnerToTheLaterLogin() throws IOException {
    start(Map.of());
    NassauClient trader = gateway.open("alice", 1);
    NassauClient earlier = gateway.open("fills", 1);
    count(trader, 1, 1);
    earlier.expect("K 1");

    NassauClient later = gateway.logIn("fills", earlier.token(), 2);
    earlier.expect("end");
    count(trader, 2, 2);
    later.expect("accepted 2", "K 2");
  }

  @Test
  void shouldLeaveRoomForTheOtherUsers() throws IOException {
    start(Map.of(Setting.GATEWAY_CONNECTIONS_MAX, 4));
    gateway.open("md", 1);
    gateway.open("md", 1);
    gateway.logIn("md", "", 1).expect("closed");
    gateway.awaitLogged("GATEWAY_FULL");
    count(gateway.open("alice", 1), 1, 1);
  }

  @Test
  void shouldRefuseAnUnknownStreamAndASubscribersOperation() throws IOException {
    start(Map.of());
    NassauClient unknown = gateway.logIn("typo", "", 1);
    unknown.expect("rejected S");
    NassauClient subscriber = gateway.open("md", 1);
    subscriber.add(1, 1);
    subscriber.expect("end");
    gateway.awaitLogged("SUBSCRIPTION_STOPPED: there is no stream 'none'");
    gateway.awaitLogged("PROTOCOL_ERROR: This user subscribes");
  }
}
