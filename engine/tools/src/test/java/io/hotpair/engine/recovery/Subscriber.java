package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;

/** A subscriber that stores its position with its outputs, and undoes outputs only when told to. */
final class Subscriber implements OutputListener, AutoCloseable {
  private static final Pattern DIFFERS =
      Pattern.compile("history differs from output (\\d+) on(, or from an earlier one)?");

  private static final int NO_LOSS = -1;

  private record Received(long state, long epoch) {}

  private final Cluster cluster;

  private final List<Received> received = new ArrayList<>();
  private StreamFollower follower;
  private String stopReason;

  /** The number of received outputs that are still history, if the later ones are lost. */
  private int surviving = NO_LOSS;

  Subscriber(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Starts a new process, which resumes at the stored position. */
  void restart() {
    close();
    stopReason = null;
    long epoch = received.isEmpty() ? 0 : received.get(received.size() - 1).epoch;
    follower =
        StreamFollower.follow(
            new FollowerContext()
                .settings(cluster.settings())
                .streamName(ChainService.STREAM)
                .after(received.size(), epoch)
                .listener(this));
  }

  /**
   * Checks that exactly these outputs arrive, and that the subscriber is told of lost ones (O6).
   */
  void check(List<Long> expected) throws IOException {
    if (surviving != NO_LOSS) {
      pollUntil("the subscriber is told that history differs", () -> false);
      Matcher told = DIFFERS.matcher(stopReason);
      assertTrue(told.find(), stopReason);
      int from = Integer.parseInt(told.group(1));
      assertTrue(
          told.group(2) == null ? from == surviving + 1 : from > surviving,
          surviving + " outputs have survived, but the subscriber was told: " + stopReason);
      received.subList(surviving, received.size()).clear();
      surviving = NO_LOSS;
      restart();
    }
    pollUntil("the subscriber has every output", () -> received.size() >= expected.size());
    assertNull(stopReason, "the subscriber was stopped");
    assertIterableEquals(
        expected, received.stream().map(Received::state).toList(), "the subscriber's outputs");
  }

  void onLossAfter(int outputs) {
    surviving = received.size() > outputs ? outputs : NO_LOSS;
  }

  /** Drops the stored position, so that the next process starts at the first output. */
  void forget() {
    received.clear();
  }

  void poll() {
    while (follower != null && follower.poll() > 0) {
      // The listener takes the outputs.
    }
  }

  private void pollUntil(String what, BooleanSupplier condition) throws IOException {
    cluster.await(what, () -> stopReason != null || condition.getAsBoolean());
  }

  @Override
  public void onOutput(Output output) {
    assertEquals(received.size() + 1, output.number(), "the output's number");
    received.add(new Received(output.buffer().getLong(output.offset()), output.epoch()));
  }

  @Override
  public void onStopped(String reason) {
    stopReason = reason;
  }

  @Override
  public void close() {
    CloseHelper.close(follower);
  }
}
