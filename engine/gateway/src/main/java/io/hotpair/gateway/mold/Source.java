package io.hotpair.gateway.mold;

import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A subscription to the feed's stream, which restarts when the nodes have stopped it or have fallen
 * silent. Only a new subscription finds a restored cluster. Not thread-safe.
 */
final class Source implements AutoCloseable {
  private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long STANDSTILL_NS = TimeUnit.SECONDS.toNanos(5);
  private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private final FeedConfig config;
  private final ClientDriver driver;
  private final OutputListener listener;
  private @Nullable StreamFollower follower;
  private @Nullable String problem = "No node has responded yet.";
  private long startedNs;
  private long checkedNs;
  private long firstLossEpoch;

  Source(FeedConfig config, ClientDriver driver, Consumer<Output> onOutput, long nowNs) {
    this.config = config;
    this.driver = driver;
    startedNs = nowNs - RETRY_NS;
    checkedNs = nowNs;
    listener =
        new OutputListener() {
          @Override
          public void onOutput(Output output) {
            onOutput.accept(output);
          }

          @Override
          public boolean onGone(long from, long to) {
            return true; // the numbers show the gap
          }

          @Override
          public void onStopped(String reason) {
            problem =
                "The nodes have stopped the subscription, so the feed starts another by itself. Their reason: "
                    + reason;
          }
        };
  }

  /** Subscribes at the newest output, at most once a second. Does nothing while subscribed. */
  void subscribe(long nowNs) {
    if (follower == null && nowNs - startedNs >= RETRY_NS) {
      follow(new FollowerContext().fromNow(), nowNs);
    }
  }

  private void follow(FollowerContext start, long nowNs) {
    startedNs = nowNs;
    follower =
        StreamFollower.follow(
            start
                .settings(config.settings())
                .driver(driver)
                .streamName(config.stream())
                .listener(listener));
  }

  int poll(long nowNs) {
    StreamFollower own = follower;
    if (own == null) {
      return 0;
    }
    boolean wasConnected = own.isConnected();
    int work = wasConnected ? own.poll() : own.poll(1);
    if (!wasConnected) {
      firstLossEpoch = own.lossEpoch();
    }
    // Without an epoch, the nodes cannot tell that a position is from an abandoned node.
    if (own.isStopped() || (own.epoch() == 0 && own.lossEpoch() > firstLossEpoch)) {
      close();
    } else if (nowNs - checkedNs >= TICK_NS) {
      checkedNs = nowNs;
      check(own, nowNs);
    }
    return work;
  }

  private void check(StreamFollower own, long nowNs) {
    String standstill = own.standstill();
    if (standstill != null || own.isConnected()) {
      problem = standstill;
    }
    if (standstill != null && nowNs - startedNs >= STANDSTILL_NS) {
      FollowerContext start = new FollowerContext();
      boolean hasPosition = own.epoch() != 0;
      close();
      follow(
          hasPosition ? start.after(own.number(), own.epoch(), own.clusterId()) : start.fromNow(),
          nowNs);
    }
  }

  /** Returns the subscription if a node has responded to it, or else null. */
  @Nullable StreamFollower connected() {
    return follower != null && follower.isConnected() ? follower : null;
  }

  /** Returns why no outputs arrive, or null. */
  @Nullable String problem() {
    return problem;
  }

  /** Ends the subscription. {@link #subscribe} starts another. */
  @Override
  public void close() {
    CloseHelper.close(follower);
    follower = null;
  }
}
