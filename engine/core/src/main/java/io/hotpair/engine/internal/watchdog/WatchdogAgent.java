package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.host.ClockNotices;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.host.LossNotice;
import io.hotpair.engine.internal.host.OtherClusters;
import io.hotpair.engine.internal.host.OtherVersions;
import io.hotpair.engine.internal.liveness.LivenessHandler;
import io.hotpair.engine.internal.liveness.LivenessServer;
import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.kernel.watchdog.ports.SuccessorPreference;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.streams.WatchdogTransport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * The watchdog's duty cycle: receives messages, detects failures and sends views. Allocates nothing
 * in the steady state.
 */
final class WatchdogAgent implements Agent, LivenessHandler {
  private static final int POLL_LIMIT = 256;

  /**
   * The maximum number of receive rounds in one duty cycle. Failure detection then runs even if
   * more messages are waiting. A round takes about 20 microseconds on shared cores, so the total
   * stays well below the watchdog's own stall threshold.
   */
  private static final int RECEIVE_LIMIT = 16;

  /**
   * The failure-detection timeout from which incoming messages no longer wake the thread. Messages
   * then wait for up to a millisecond, which is negligible compared with this timeout.
   */
  private static final long LONG_TIMEOUT_NS = 10_000_000;

  /**
   * How old the counters may be, unless the view changes. Updating them is much of an idle cycle.
   */
  private static final long SHOW_INTERVAL_NS = 10_000_000;

  private static final long MIRROR_DELAY_NS = 200_000_000;

  /** Readiness expires, so that neither a partition nor a hung duty thread keeps it. */
  private static final long READY_NS = 1_000_000_000;

  private final Topology topology;
  private final EventLog log;
  private final ErrorHandler errors;
  private final MediaDriverLauncher driver;
  private final FileRegister register;
  private final WatchdogTransport transport;
  private final WatchdogCounters counters;
  private final LoggedEvents events;
  private final ViewWriter writer;
  private final WatchdogProtocol protocol;
  private final ClusterId cluster;

  private LivenessServer lifelines;
  private final HostClocks clocks = new HostClocks(Topology.WATCHDOG_ID);
  private final ClockNotices clockNotices;
  private final LossNotice lossNotice;

  private final OperatorQueue operators = new OperatorQueue();
  private volatile View view;
  private volatile long readyUntilNs = System.nanoTime();
  private long viewChangedAtNs;
  private long shownAtNs;
  private boolean isReceiving;
  private boolean isListening;
  private boolean isBehind;
  private boolean isDeclining;
  private volatile boolean isClosed;

  /**
   * A watchdog's place among those that share a process.
   *
   * @param label distinguishes this watchdog's counters
   */
  record Placement(String label, SuccessorPreference preference) {
    static final Placement ALONE = new Placement("", SuccessorPreference.NONE);
  }

  WatchdogAgent(
      WatchdogSettings settings,
      EventLog log,
      ErrorHandler errors,
      MediaDriverLauncher driver,
      FileRegister register,
      Placement placement) {
    this.log = log;
    this.errors = errors;
    this.driver = driver;
    this.register = register;
    topology = settings.host().topology();
    lossNotice = new LossNotice(log.notices());
    clockNotices = new ClockNotices(log.notices(), clocks, topology);
    cluster = new ClusterId(new OtherClusters(log));
    if (register.clusterId() != ClusterId.UNKNOWN) {
      cluster.set(register.clusterId());
    }
    WatchdogInbox inbox =
        new WatchdogInbox(
            register.cluster(), cluster, log.notices(), WatchdogInbox.DISCOVERY_NS, clocks);
    transport =
        new WatchdogTransport(
            driver.aeron(),
            topology,
            inbox,
            new FrameRejections(new OtherVersions(log.notices())),
            cluster);
    try {
      counters =
          new WatchdogCounters(
              driver.aeron(),
              placement.label(),
              register.nodeIds(),
              topology.observerIds(),
              settings.roster().sites().exist(),
              log.notices());
      Roster roster = settings.roster();
      events = new LoggedEvents(log, register, counters.tallies(), roster);
      writer = new ViewWriter(transport.control(), register, roster, cluster, clocks, this::flush);
      protocol =
          new WatchdogProtocol(
              register, roster, writer, events, settings.timings(), System.nanoTime());
      protocol.prefer(placement.preference());
      inbox.deliverTo(protocol);
    } catch (RuntimeException e) {
      transport.close();
      throw e;
    }
    view = protocol.view();
    listenOnce();
    if (settings.timings().patienceFloorNs() >= LONG_TIMEOUT_NS) {
      // Messages from nodes can wait a millisecond. Only a closed liveness connection must wake the
      // thread immediately.
      for (int port : transport.ports()) {
        driver.endWaitsOn(port, false);
      }
    }
  }

  /**
   * Starts listening for liveness connections, if the watchdog is not listening yet and the cluster
   * id is known. The id is needed to check that a connection is from this cluster.
   */
  private void listenOnce() {
    if (!isListening && cluster.get() != ClusterId.UNKNOWN) {
      isListening = true;
      lifelines = listen();
    }
  }

  /**
   * Listens for liveness connections. Returns null if that is impossible, in which case failures
   * are detected by timeout only.
   */
  private LivenessServer listen() {
    if (topology.mode() == Topology.Mode.IPC) {
      return null;
    }
    InetSocketAddress own = topology.ownWatchdog();
    InetSocketAddress address = new InetSocketAddress(own.getHostString(), own.getPort());
    try {
      return LivenessServer.listen(address, cluster.get(), driver.keys(), this);
    } catch (IOException | UnresolvedAddressException e) {
      log.event("noLifelines", "address", address, "why", e.getMessage());
      log.notices()
          .raise(
              NoticeCode.LIVENESS_CONNECTION_DOWN,
              "lifelines",
              "The watchdog cannot listen for liveness connections on TCP "
                  + address
                  + " ("
                  + e.getMessage()
                  + "). A crashed node is detected only by timeout, so failover is slower. Check"
                  + " hotpair.watchdog.host and hotpair.port.base.");
      return null;
    }
  }

  @Override
  public int doWork() {
    try {
      long beginNs = System.nanoTime();
      boolean isCalm = protocol.isCalm(beginNs);
      // Poll these first, so that a process's last messages are received before its exit is acted
      // on.
      if (lifelines != null && (!isCalm || !driver.isInvoked() || lifelines.hasNews(beginNs))) {
        lifelines.poll(beginNs);
        isCalm = protocol.isCalm(beginNs);
      }
      isReceiving = true;
      int work = receive(isCalm);
      isReceiving = false;
      long nowNs = System.nanoTime();
      protocol.onTick(nowNs);
      work += operators.serve(protocol, nowNs);
      if (protocol.view() != view || nowNs - shownAtNs >= SHOW_INTERVAL_NS) {
        show(nowNs);
      }
      if (protocol.isPressing(nowNs)) {
        return 1;
      }
      // Routine heartbeats do not count as work. One may arrive in every cycle, and the thread
      // would never idle.
      return protocol.isCalm(nowNs) && !isBehind ? 0 : work;
    } catch (RegisterException e) {
      log.event("registerFailed", "why", e.getMessage());
      errors.onError(e);
      throw new AgentTerminationException(e);
    } catch (TransportException e) {
      throw new AgentTerminationException(e); // the media driver is gone
    }
  }

  /**
   * Transmits buffered frames now, so that logging, notices or idling do not delay them. Does
   * nothing during {@link #receive}, which invokes the media driver anyway.
   */
  private void flush() {
    if (!isReceiving) {
      driver.send();
    }
  }

  /**
   * Reads all queued messages, so that failure detection sees the latest heartbeats. This takes a
   * loop, because the media driver reads only one datagram per socket per invocation. Otherwise,
   * heartbeats that queued while this thread was descheduled would be processed seconds late, and a
   * dead node would appear alive for that long.
   *
   * @param isCalm whether no timeout is near. The sockets that the last wait has reported are then
   *     enough.
   */
  private int receive(boolean isCalm) {
    int work = 0;
    for (int i = 0; i < RECEIVE_LIMIT; i++) {
      int more = (isCalm ? driver.invokeInARow() : driver.invoke()) + transport.poll(POLL_LIMIT);
      if (more == 0) {
        isBehind = false;
        return work;
      }
      work += more;
    }
    isBehind = true;
    return work;
  }

  private void show(long nowNs) {
    shownAtNs = nowNs;
    if (protocol.view() != view) {
      view = protocol.view();
      viewChangedAtNs = nowNs;
    }
    readyUntilNs = nowNs + (protocol.isReady(nowNs - READY_NS) ? READY_NS : 0);
    decline(protocol.isDistant());
    counters.update(protocol, register, nowNs);
    counters.network().update(driver, nowNs);
    events.onTime(protocol.wireVersion(), nowNs);
    clockNotices.onDuty(nowNs);
    // A standby's register is out of date.
    lossNotice.update(protocol.isStandingBy() ? LastLoss.NONE : register.metadata().loss());
    listenOnce();
    if (!register.isMirrored() && nowNs - viewChangedAtNs >= MIRROR_DELAY_NS) {
      register.mirror();
    }
  }

  private void decline(boolean value) {
    if (value != isDeclining) {
      isDeclining = value;
      driver.decline(topology.feedPort(Topology.WATCHDOG_ID), value);
    }
  }

  @Override
  public void onConnection(SocketChannel channel) {
    driver.endWaitsOn(channel, lifelines::onReadable);
  }

  @Override
  public void onLifeline(int nodeId, long incarnation, boolean isHeld) {
    protocol.onProcess(nodeId, incarnation, !isHeld, System.nanoTime());
  }

  /** Returns the queue through which other threads submit operator requests to the duty thread. */
  OperatorQueue operators() {
    return operators;
  }

  long clusterId() {
    return register.clusterId();
  }

  /**
   * Returns the counter for the {@code DiskProbe}, which holds the start time of the probe's
   * current write.
   */
  AtomicCounter diskWaitsSinceNs() {
    return counters.diskWaitsSinceNs();
  }

  boolean isReady() {
    return !isClosed && System.nanoTime() - readyUntilNs < 0;
  }

  boolean isClosed() {
    return isClosed;
  }

  View view() {
    return view;
  }

  private void announceShutdown() {
    try {
      if (!protocol.isStandingBy()) {
        writer.end();
      }
    } catch (RuntimeException e) {
      // The media driver is gone. The nodes will notice the missing views instead.
    }
  }

  @Override
  public void onClose() {
    isClosed = true;
    decline(false); // the driver may outlive this watchdog
    operators.close();
    announceShutdown();
    CloseHelper.quietClose(lifelines);
    counters.close();
    transport.close();
    register.close();
  }

  @Override
  public String roleName() {
    return "hotpair-watchdog";
  }
}
