package io.hotpair.gateway;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.testing.Await;
import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FeedTest extends GatewayFixture {
  private NassauClient trader;

  private void startCounting(Map<Setting, Object> settings, int last) throws IOException {
    start(settings);
    trader = gateway.open("alice", 1);
    count(trader, 1, last);
    pair.awaitLevel();
  }

  private void publish(long number, int length) throws IOException {
    trader.nassau().send(Totals.operation(number, 1, length));
  }

  @Test
  void shouldAgreeWithAnotherPublisherAcrossAFailover() throws IOException {
    startCounting(Map.of(), 3);
    try (RunningFeed a = new RunningFeed(pair.settings());
        RunningFeed b = new RunningFeed(pair.settings())) {
      RunningFeed.Received heartbeat = a.await(packet -> true);
      assertEquals(new RunningFeed.Received(heartbeat.session(), 4, List.of(), 20), heartbeat);

      pair.kill(pair.primary());
      count(trader, 4, 4);

      var expected = new RunningFeed.Received(heartbeat.session(), 4, List.of("8:4"), 30);
      assertEquals(expected, a.awaitMessages());
      assertEquals(expected, b.awaitMessages());
      assertEquals(5, a.await(packet -> packet.messages().isEmpty()).number());
    }
  }

  @Test
  void shouldSendALongOutputAloneAndEmptyOneThatFitsNoDatagram() throws IOException {
    startCounting(Map.of(), 0);
    try (RunningFeed feed = new RunningFeed(pair.settings());
        DatagramChannel asker = RunningFeed.open("127.0.0.1")) {
      publish(1, 8);
      publish(2, 65_485);
      publish(3, 65_486);
      publish(4, 8);

      assertEquals(List.of("8:1"), feed.awaitMessages().messages());
      assertEquals(65_507, feed.awaitMessages().length());
      assertEquals("empty", feed.awaitMessages().messages().get(0));
      feed.await(packet -> packet.number() == 5);
      assertEquals(List.of("8:1"), feed.ask(asker, 1, 9).messages());
      assertEquals(List.of("65485:2"), feed.ask(asker, 2, 9).messages());
      assertEquals(List.of("empty", "8:4"), feed.ask(asker, 3, 9).messages());
      assertContains(feed.log.toString(), "FEED_OUTPUT_TOO_LONG: Output 3 has 65486 bytes");
    }
  }

  @Test
  void shouldFillAGapFromTheNodesLogsAfterARestart() throws IOException {
    startCounting(Map.of(), 200);
    try (RunningFeed feed = new RunningFeed(pair.settings());
        DatagramChannel asker = RunningFeed.open("127.0.0.1")) {
      assertEquals(List.of("8:190", "8:191"), feed.ask(asker, 190, 2).messages());
      Await.THREADS.state(() -> feed.ask(asker, 1, 1000).length(), length -> length == 1470);
      assertEquals(List.of("8:200"), feed.ask(asker, 200, 5).messages());
      assertEquals(0, feed.feed.counts().requests().get("memory"));
    }
  }

  @Test
  void shouldServeOtherHostsWhileAGreedyOneWaitsAndIgnoreStrangers() throws IOException {
    startCounting(Map.of(), 0);
    Settings settings =
        pair.settings()
            .with(Setting.FEED_REQUEST_NETWORKS, "127.0.0.2/31")
            .with(Setting.FEED_REQUEST_RATE_MAX, 1);
    try (RunningFeed feed = new RunningFeed(settings);
        DatagramChannel stranger = RunningFeed.open("127.0.0.4");
        DatagramChannel greedy = RunningFeed.open("127.0.0.2");
        DatagramChannel modest = RunningFeed.open("127.0.0.3")) {
      publish(1, 8);
      publish(2, 60_000);
      String session = feed.await(packet -> packet.number() == 3).session();
      feed.ask(greedy, 2, 1); // uses up the next 40 seconds

      feed.request(stranger, session, 1, 1);
      feed.request(modest, "0123456789", 1, 1);
      feed.request(greedy, session, 1, 1);

      assertEquals(List.of("8:1"), feed.ask(modest, 1, 1).messages());
      assertNull(feed.poll(greedy));
      assertNull(feed.poll(stranger));
      assertEquals(2, feed.feed.counts().requests().get("ignored"));
    }
  }

  /** The JIT compiler and growing pools allocate at first, so one clean round is the proof. */
  @Test
  @Tag("optimized")
  void shouldAllocateNothingForEachMessage() throws IOException {
    startCounting(Map.of(), 0);
    try (RunningFeed feed = new RunningFeed(pair.settings())) {
      long[] last = {0};
      Await.THREADS.state(
          () -> {
            long before = feed.allocatedBytes();
            for (long end = last[0] + 20_000; last[0] < end; last[0] += 10) {
              count(trader, last[0] + 1, last[0] + 10);
            }
            Await.await("the last message", () -> feed.feed.next() > last[0]);
            return (feed.allocatedBytes() - before) / 20_000.0;
          },
          bytes -> bytes < 0.1);
    }
  }
}
