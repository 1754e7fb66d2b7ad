package io.hotpair.engine.client;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.client.ClientWire;
import io.hotpair.engine.internal.client.SilenceNotices;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.threads.Interrupts;
import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.Silence;
import io.hotpair.engine.kernel.client.TimelineFilter;
import io.hotpair.engine.kernel.model.Lineage;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * Finds out whether this process reaches a cluster that can commit, for a readiness check. A probe
 * opens no session and adds no record to the journal. It works with any service and any key.
 *
 * <p>A node responds while it is a member of the view, and receives heartbeats from all other
 * members. A failover is too short to change the result. Not thread-safe.
 */
public final class ClusterProbe implements AutoCloseable {
  private static final long SEEK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  private final ClientDriver driver;
  private final long id;
  private final ClientWire wire;
  private long nextRequestNs = System.nanoTime();

  /** The time of the last response, or of the start. */
  private long respondedNs = nextRequestNs;

  private long responses;
  private int lineage;
  private long epoch;
  private String stall;
  private boolean isClosed;

  private ClusterProbe(Settings settings, ClientDriver sharedDriver) {
    Host host = Host.ofClient(settings);
    driver =
        ClientDriver.of(
            this, sharedDriver, host, Throwable::printStackTrace, new TimelineFilter.Newest());
    try {
      id = driver.launcher().newClientId();
      // The wire stays unbound, so that the probe also finds a restored or recreated cluster.
      wire = driver.connect(settings, host, false, this::onReply, () -> {});
    } catch (RuntimeException e) {
      driver.remove(this);
      throw e;
    }
  }

  /**
   * Starts a probe, without waiting for the cluster.
   *
   * @param settings the settings of a client of the cluster.
   * @param driver the driver of the clients whose path to the cluster is to be checked.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   */
  public static ClusterProbe start(Settings settings, ClientDriver driver) {
    return Interrupts.deferredDuring(() -> new ClusterProbe(settings, driver));
  }

  /** Sends and receives. Call this about ten times a second. */
  public void poll() {
    if (isClosed) {
      return;
    }
    if (!driver.isPolled()) {
      driver.launcher().invokeInARow();
    }
    wire.poll(Integer.MAX_VALUE);
    long nowNs = System.nanoTime();
    if (nowNs - nextRequestNs >= 0 && wire.probeCluster(id)) {
      nextRequestNs = nowNs + (isServing() ? INTERVAL_NS : SEEK_INTERVAL_NS);
    }
  }

  private void onReply(Reply reply) {
    if (reply.kind() == Reply.Kind.STALLED) {
      stall = reply.text();
    } else if (reply.isForSubscriber(id)) {
      stall = null;
      respondedNs = System.nanoTime();
      responses++;
      lineage = Lineage.of(wire.answeringCluster());
      epoch = reply.number();
    }
  }

  /** Returns whether a node has responded within the last five seconds. */
  public boolean isServing() {
    return responses > 0 && System.nanoTime() - respondedNs < Silence.LONG_NS;
  }

  /**
   * Returns why no node has responded for five seconds.
   *
   * @return the cause and the remedy, or null if the cluster serves or the probe has just started.
   */
  public String standstill() {
    long silentNs = System.nanoTime() - respondedNs;
    if (silentNs < Silence.LONG_NS) {
      return null;
    }
    String cause = stall != null ? stall : driver.launcher().unheard();
    if (cause == null && responses == 0) {
      cause = wire.whyUnanswered(silentNs);
    }
    return cause != null ? cause : SilenceNotices.NO_PRIMARY;
  }

  /** Returns the number of responses so far. */
  public long responses() {
    return responses;
  }

  /** Returns the {@link StreamFollower#lineage} of the last response. */
  public int lineage() {
    return lineage;
  }

  /**
   * Returns the epoch that the last responding node had applied. The result is 0 if it is unknown,
   * or if the service has no outputs.
   */
  public long epoch() {
    return epoch;
  }

  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      CloseHelper.quietClose(wire);
      driver.remove(this);
    }
  }
}
