package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.host.ClockNotices;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.host.OtherClusters;
import io.hotpair.engine.internal.host.OtherVersions;
import io.hotpair.engine.internal.lifeline.LifelineHandler;
import io.hotpair.engine.internal.lifeline.Lifelines;
import io.hotpair.engine.internal.protocol.watchdog.RegisterException;
import io.hotpair.engine.internal.protocol.watchdog.Roster;
import io.hotpair.engine.internal.protocol.watchdog.SuccessorPreference;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.ClusterId;
import io.hotpair.transport.FrameRejections;
import io.hotpair.transport.MediaDriverLauncher;
import io.hotpair.transport.Topology;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.WatchdogTransport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.status.AtomicCounter;

/** The watchdog's duty cycle: hear, judge, tell. Allocates nothing while nothing changes. */
final class WatchdogAgent implements Agent, LifelineHandler {
  private static final int POLL_LIMIT = 256;

  /**
   * Rounds of hearing before it judges all the same, some 20 microseconds each where cores are
   * shared: well below what it takes for a stall of its own.
   */
  private static final int HEAR_LIMIT = 16;

  /** With so much patience a millisecond is nothing. */
  private static final long PATIENT_NS = 10_000_000;

  private static final long SHOW_INTERVAL_NS = 1_000_000;
  private static final long MIRROR_DELAY_NS = 200_000_000;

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

  private Lifelines lifelines;
  private final HostClocks clocks = new HostClocks(Topology.WATCHDOG_ID);
  private final ClockNotices clockNotices;

  private final OperatorQueue operators = new OperatorQueue();
  private volatile View view;
  private long viewChangedAtNs;
  private long shownAtNs;
  private boolean isHearing;
  private boolean isListening;
  private boolean isBehind;
  private volatile boolean isClosed;

  /** The group tells its counters apart where the driver has those of several; else it is empty. */
  WatchdogAgent(
      WatchdogSettings settings,
      EventLog log,
      ErrorHandler errors,
      MediaDriverLauncher driver,
      FileRegister register,
      String group,
      SuccessorPreference preference) {
    this.log = log;
    this.errors = errors;
    this.driver = driver;
    this.register = register;
    topology = settings.host().topology();
    clockNotices = new ClockNotices(log.notices(), clocks, topology);
    cluster = new ClusterId(new OtherClusters(log));
    if (register.clusterId() != ClusterId.UNKNOWN) {
      cluster.set(register.clusterId());
    }
    WatchdogInbox inbox =
        new WatchdogInbox(
            register.cluster(),
            cluster,
            log.notices(),
            WatchdogInbox.DISCOVERY_NS,
            clocks,
            SystemNanoClock.INSTANCE);
    transport =
        WatchdogTransport.launch(
            driver.aeron(),
            topology,
            inbox,
            new FrameRejections(new OtherVersions(log.notices())),
            cluster);
    try {
      counters =
          new WatchdogCounters(
              driver.aeron(), group, register.nodeIds(), topology.observerIds(), log.notices());
      Roster roster = settings.roster();
      events = new LoggedEvents(log, register, counters.tallies(), roster);
      writer =
          new ViewWriter(
              transport.control(),
              register,
              roster,
              cluster,
              clocks,
              SystemNanoClock.INSTANCE,
              this::flush);
      protocol =
          new WatchdogProtocol(
              register, roster, writer, events, settings.timings(), System.nanoTime());
      protocol.prefer(preference);
      inbox.deliverTo(protocol);
    } catch (RuntimeException e) {
      transport.close();
      throw e;
    }
    view = protocol.view();
    listenOnce();
    if (settings.timings().patienceFloorNs() >= PATIENT_NS) {
      // What nodes say can wait for a millisecond. The end of one cannot.
      for (int port : transport.ports()) {
        driver.endWaitsOn(port, false);
      }
    }
  }

  /** Once the pair is known: a lifeline names it. */
  private void listenOnce() {
    if (!isListening && cluster.get() != ClusterId.UNKNOWN) {
      isListening = true;
      lifelines = listen();
    }
  }

  /** Null if there can be none: patience does without. */
  private Lifelines listen() {
    if (topology.mode() == Topology.Mode.IPC) {
      return null;
    }
    InetSocketAddress own = topology.ownWatchdog();
    InetSocketAddress address = new InetSocketAddress(own.getHostString(), own.getPort());
    try {
      return Lifelines.listen(address, cluster.get(), driver.keys(), this);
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
      if (lifelines != null) {
        // First, so that all that a process said before its end is heard before it is judged.
        lifelines.poll(System.nanoTime());
      }
      isHearing = true;
      int work = hear();
      isHearing = false;
      long nowNs = System.nanoTime();
      protocol.onTick(nowNs);
      work += operators.serve(protocol, nowNs);
      if (protocol.view() != view || nowNs - shownAtNs >= SHOW_INTERVAL_NS) {
        show(nowNs);
      }
      if (protocol.isPressing(nowNs)) {
        return 1;
      }
      // Heartbeats alone are no work: with one of some node in each turn it would never idle.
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
   * What was told is in this process's buffers yet, and the event log, the notices or a rest would
   * come first. While it hears, it drives the media driver anyway.
   */
  private void flush() {
    if (!isHearing) {
      driver.invoke();
    }
  }

  /**
   * Takes what waits in the sockets, before anybody is judged by it. A media driver takes one
   * datagram of each socket at a time: one a turn, and heartbeats that came while this thread had
   * no core would be heard seconds late, and the dead be taken for alive as long.
   */
  private int hear() {
    int work = 0;
    for (int i = 0; i < HEAR_LIMIT; i++) {
      int more = driver.invoke() + transport.poll(POLL_LIMIT);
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
    counters.update(protocol, register, nowNs);
    events.onTime(protocol.wireVersion(), nowNs);
    clockNotices.onDuty(nowNs);
    listenOnce();
    if (!register.isMirrored() && nowNs - viewChangedAtNs >= MIRROR_DELAY_NS) {
      register.mirror();
    }
  }

  @Override
  public void onConnection(SocketChannel channel) {
    driver.endWaitsOn(channel);
  }

  @Override
  public void onLifeline(int nodeId, long incarnation, boolean isHeld) {
    protocol.onProcess(nodeId, incarnation, !isHeld, System.nanoTime());
  }

  /** By which other threads have the duty thread do what an operator wants. */
  OperatorQueue operators() {
    return operators;
  }

  long clusterId() {
    return register.clusterId();
  }

  /** Shows since when the watchdog waits for its disk; for the thread that does. */
  AtomicCounter diskWaitsSinceNs() {
    return counters.diskWaitsSinceNs();
  }

  boolean isClosed() {
    return isClosed;
  }

  View view() {
    return view;
  }

  private void sayThatItEnds() {
    try {
      if (!protocol.isStandingBy()) {
        writer.end();
      }
    } catch (RuntimeException e) {
      // The media driver is gone: silence says it, too.
    }
  }

  @Override
  public void onClose() {
    isClosed = true;
    operators.close();
    sayThatItEnds();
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
