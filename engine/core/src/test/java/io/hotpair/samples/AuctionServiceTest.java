package io.hotpair.samples;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.replica.PairHarness;
import io.hotpair.testing.StrictListener;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AuctionServiceTest implements StrictListener {
  @TempDir private Path directory;

  private static HotpairClient connect(
      Settings settings, long bidder, AnswerListener answers, List<Long> outbidBy) {
    return HotpairClient.connect(
        new ClientContext()
            .settings(settings)
            .listener(answers)
            .owner(bidder, output -> outbidBy.add(output.buffer().getLong(output.offset()))));
  }

  private static StreamFollower follow(Settings settings, Path positionFile, List<Long> prices) {
    return StreamFollower.follow(
        new FollowerContext()
            .streamName("prices")
            .settings(settings)
            .positionFile(positionFile)
            .listener(output -> prices.add(output.buffer().getLong(output.offset()))));
  }

  private static void bid(HotpairClient client, long bidder, long price) {
    UnsafeBuffer bid = new UnsafeBuffer(new byte[2 * Long.BYTES]);
    bid.putLong(0, bidder);
    bid.putLong(Long.BYTES, price);
    client.offer(bid, 0, bid.capacity());
    await("the answer", client::poll, () -> client.unanswered() == 0);
  }

  @Test
  void shouldNotifyOutbidBiddersAndPublishPrices() {
    List<Long> outbidBy = new ArrayList<>();
    List<Long> prices = new ArrayList<>();
    Path position = directory.resolve("position");
    try (PairHarness pair = new PairHarness(directory, AuctionService::new).startAll();
        HotpairClient one = connect(pair.settings(0), 1, this, outbidBy);
        HotpairClient two = connect(pair.settings(0), 2, this, new ArrayList<>())) {
      one.awaitOpen(10_000);
      two.awaitOpen(10_000);
      await("both are members", pair::isWhole);
      try (StreamFollower follower = follow(pair.settings(0), position, prices)) {
        bid(one, 1, 100);
        bid(two, 2, 90);
        bid(two, 2, 110);
        await("who was outbid is told", one::poll, () -> !outbidBy.isEmpty());
        await("prices", () -> follower.poll() >= 0 && prices.size() == 2);
      }
      bid(one, 1, 120);
      try (StreamFollower follower = follow(pair.settings(0), position, prices)) {
        await("the next price", () -> follower.poll() >= 0 && prices.size() == 3);
      }
    }
    assertEquals(List.of(110L), outbidBy);
    assertEquals(List.of(100L, 110L, 120L), prices);
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    assertEquals(Long.BYTES, length);
  }
}
