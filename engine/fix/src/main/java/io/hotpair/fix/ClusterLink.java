package io.hotpair.fix;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.OwnerClaim;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Settings;
import io.hotpair.fix.FixOperation.Kind;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The gateway's session with the cluster, and the one media driver that all its connections share.
 */
final class ClusterLink implements AutoCloseable {
  /** An operation length that every cluster configuration allows. */
  private static final int ALWAYS_ALLOWED_LENGTH = 500;

  private static final long COMPLAINT_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
  private static final String NO_CLUSTER =
      "no cluster opens a session. Check that the watchdog and the nodes are running, and that they"
          + " use the same cluster, channel, group, ports and interface as the gateway";

  private final Settings settings;
  private final AnswerListener listener;
  private final Consumer<String> log;
  private final ClientDriver driver;
  private final ReconnectDelay delay = new ReconnectDelay();
  private final UnsafeBuffer operation =
      new UnsafeBuffer(new byte[FixOperation.TEXT + MessageFilter.MAX_LENGTH]);

  /** Null between two attempts. The gateway has no connections then. */
  private @Nullable HotpairClient client;

  private @Nullable String complaint;
  private long nextComplaintNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);

  ClusterLink(Settings settings, AnswerListener listener, Consumer<String> log) {
    this.settings = settings;
    this.listener = listener;
    this.log = log;
    driver = ClientDriver.launchPolled(settings, error -> log.accept(error.getMessage()));
    try {
      connect();
    } catch (RuntimeException e) {
      driver.close();
      throw e;
    }
  }

  private void connect() {
    client =
        HotpairClient.connect(
            new ClientContext().settings(settings).driver(driver).listener(listener));
  }

  int poll(long nowNs) {
    int work = driver.poll();
    if (client != null) {
      work += client.poll();
      if (!client.isOpen()) {
        complain(client.standstill(), nowNs);
      }
    } else if (delay.isOver(nowNs)) {
      try {
        connect();
      } catch (RuntimeException e) {
        // For example, this host has no shared memory or no file descriptors left at the moment.
        complain(e.toString(), nowNs);
        delay.onFailure(nowNs);
      }
    }
    return work;
  }

  /** Gives up a lost session, and opens another after a delay. */
  void reconnect(long nowNs) {
    CloseHelper.quietClose(client);
    client = null;
    delay.onFailure(nowNs);
  }

  boolean isOpen() {
    return client != null && client.isOpen();
  }

  /**
   * Logs why counterparties have to wait, and repeats the message every minute. A reason that a
   * node reports is logged at once. If no node responds, the first message is logged after a delay.
   */
  private void complain(@Nullable String why, long nowNs) {
    boolean isNewReason = why != null && !why.equals(complaint);
    if (isNewReason || nowNs - nextComplaintNs >= 0) {
      complaint = why;
      nextComplaintNs = nowNs + COMPLAINT_INTERVAL_NS;
      log.accept("counterparties wait: " + (why == null ? NO_CLUSTER : why));
    }
  }

  /** Offers an operation to the cluster, and returns the result of {@link HotpairClient#offer}. */
  long offer(Kind kind, long owner, long connection, DirectBuffer text, int offset, int length) {
    HotpairClient session = Objects.requireNonNull(client);
    FixOperation.begin(operation, kind, owner, connection);
    operation.putBytes(FixOperation.TEXT, text, offset, length);
    try {
      return session.offer(operation, 0, FixOperation.TEXT + length);
    } catch (IllegalArgumentException e) {
      FixOperation.begin(
          operation, kind == Kind.MISADDRESSED ? kind : Kind.TOO_LONG, owner, connection);
      return session.offer(operation, 0, endOfField(ALWAYS_ALLOWED_LENGTH));
    }
  }

  private int endOfField(int before) {
    int end = before;
    while (end > FixOperation.TEXT && operation.getByte(end - 1) != 1) {
      end--;
    }
    return end;
  }

  StreamFollower follow(long owner, OwnerClaim claim, long number, OutputListener outputs) {
    return StreamFollower.follow(
        new FollowerContext()
            .settings(settings)
            .driver(driver)
            .owner(owner)
            .claim(claim)
            .after(number, 0)
            .listener(outputs));
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(client, driver);
  }
}
