package io.hotpair.engine.internal.liveness;

import io.hotpair.transport.channel.UncachedHostLookup;
import io.hotpair.transport.keys.KeyRing;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * The node's end of the liveness connection. Keeps a connection open whenever the watchdog is
 * reachable. Runs on a background thread.
 */
public final class LivenessClient implements Agent {
  private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

  private final String host;
  private final int port;
  private final Identity self;
  private final LivenessListener listener;
  private final NanoClock clock;

  /** The keys, or null if none are configured. */
  private final KeyRing keys;

  private LivenessConnection connection;

  /** The incarnation sent on the current connection. */
  private long named;

  private long nextNs;
  private boolean isMissingReported;
  private boolean isRefused;

  /** The process that connects. Its cluster id is known once it has an incarnation. */
  public record Identity(LongSupplier clusterId, int nodeId, LongSupplier incarnation) {}

  /**
   * Creates the agent without connecting.
   *
   * @param keys the keys, or null if messages are not signed
   */
  public LivenessClient(
      InetSocketAddress watchdog,
      Identity self,
      LivenessListener listener,
      NanoClock clock,
      KeyRing keys) {
    this.keys = keys;
    host = watchdog.getHostString();
    port = watchdog.getPort();
    this.self = self;
    this.listener = listener;
    this.clock = clock;
  }

  @Override
  public void onStart() {
    nextNs = clock.nanoTime();
  }

  @Override
  public int doWork() {
    if (isRefused || self.incarnation().getAsLong() == 0 || clock.nanoTime() - nextNs < 0) {
      return 0;
    }
    nextNs = clock.nanoTime() + RETRY_NS;
    if (connection == null) {
      connect();
      return 1;
    }
    switch (connection.state()) {
      case CONNECTING -> {}
      case HELD -> {
        reportConnected();
        if (named != self.incarnation().getAsLong()) {
          connection.release(); // The process has registered again.
        }
      }
      case ENDED -> connect();
      case FAILED -> {
        reportMissing("the watchdog does not accept connections on TCP " + host + ":" + port);
        connect();
      }
      case REFUSED -> {
        reportMissing("it needs close_range(2) from Linux 5.9, which this system refuses");
        isRefused = true;
      }
    }
    return 1;
  }

  private void connect() {
    if (!SocketCalls.areSupported()) {
      reportMissing("it needs 64-bit Linux");
      isRefused = true;
      return;
    }
    named = self.incarnation().getAsLong();
    try {
      connection =
          new LivenessConnection(
              UncachedHostLookup.addressesOf(host)[0],
              port,
              self.clusterId().getAsLong(),
              self.nodeId(),
              named,
              keys == null ? null : keys.signing());
    } catch (UnknownHostException e) {
      reportMissing("host " + host + " cannot be resolved");
      return;
    }
    Thread thread = new Thread(connection, "hotpair-lifeline");
    thread.setDaemon(true);
    thread.start();
  }

  private void reportMissing(String why) {
    if (!isMissingReported) {
      isMissingReported = true;
      listener.onMissing(why);
    }
  }

  private void reportConnected() {
    if (isMissingReported) {
      isMissingReported = false;
      listener.onHeld();
    }
  }

  @Override
  public void onClose() {
    if (connection != null) {
      connection.release();
    }
  }

  @Override
  public String roleName() {
    return "hotpair-lifelines";
  }
}
