package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.liveness.LivenessWarmUp;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.message.ControlPublisher;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

/**
 * Warms up the failover code by letting two simulated nodes join, die and be replaced. The first
 * real failover may come months after startup, and would otherwise have to load classes and run
 * interpreted. The warm-up uses the real classes, with scratch files for the register and the event
 * log. Time is simulated. Not thread-safe.
 */
final class WatchdogWarmUp implements AutoCloseable {
  /**
   * The number of simulated failovers. The JIT compiles a method after a few hundred invocations.
   */
  static final int FAILOVERS = 250;

  private static final int A = 0;
  private static final int B = 1;

  private final FileRegister register;
  private final WatchdogTimings timings;
  private final WatchdogProtocol watchdog;
  private final NodeReport report = new NodeReport();
  private final ViewReceiver nodes = new ViewReceiver();
  private final LivenessWarmUp processes;
  private final long[] beats = {0, 0};
  private long nowNs;
  private long failovers;

  /** Starts two simulated nodes. */
  private WatchdogWarmUp(FileRegister register, EventLog log, WatchdogTimings timings) {
    this.register = register;
    this.timings = timings;
    Roster roster = Roster.alone(SpeaksFrame.OWN);
    ViewWriter writer =
        new ViewWriter(
            new ControlPublisher(nodes),
            register,
            roster,
            new ClusterId((other, source) -> {}),
            new HostClocks(Topology.WATCHDOG_ID),
            () -> {});
    LoggedEvents events = new LoggedEvents(log, register, newTallies(), roster);
    watchdog = new WatchdogProtocol(register, roster, writer, events, timings, nowNs);
    beatWhile(true, () -> watchdog.view().version() == 0);
    register.keep(register.metadata().with(List.of(registration(A), registration(B))));
    processes = new LivenessWarmUp(this::onLifeline);
  }

  private static LoggedEvents.Tallies newTallies() {
    int length = CountersReader.COUNTER_LENGTH;
    var unread = new AtomicCounter(new UnsafeBuffer(ByteBuffer.allocateDirect(length)), 0);
    return new LoggedEvents.Tallies(unread, unread, unread, unread);
  }

  private static ProcessRegistration registration(int nodeId) {
    return new ProcessRegistration(new Member(nodeId, 1), StorageIdentity.ofWarmUp(nodeId));
  }

  private void onLifeline(int nodeId, long incarnation, boolean isHeld) {
    watchdog.onProcess(nodeId, incarnation, !isHeld, nowNs);
  }

  /**
   * Runs at least one simulated failover, using temporary files next to the real register. No
   * further failover starts after {@code longestNs}, so a slow disk does not hold up the watchdog's
   * start.
   *
   * @throws RegisterException if the temporary register cannot be written
   */
  static View run(Path register, WatchdogTimings timings, long longestNs) {
    long startNs = System.nanoTime();
    Path file = register.resolveSibling(register.getFileName() + ".rehearsal");
    Path events = file.resolveSibling(file.getFileName() + ".jsonl");
    delete(file, events); // A watchdog that was killed during its warm-up leaves these files.
    try (FileRegister scratch = FileRegister.rehearsed(file, new TreeSet<>(Set.of(A, B)));
        EventLog log = EventLog.open(events, "rehearsal");
        WatchdogWarmUp rehearsal = new WatchdogWarmUp(scratch, log, timings)) {
      do {
        rehearsal.failOver();
      } while (rehearsal.failovers < FAILOVERS && System.nanoTime() - startNs < longestNs);
      return rehearsal.watchdog.view();
    } catch (IOException e) {
      throw new RegisterException(e.getMessage(), e);
    } finally {
      delete(file, events);
    }
  }

  /** Lets the standby join, kills the primary, and runs until the standby is promoted. */
  private void failOver() {
    int dead = watchdog.view().primaryId();
    int survivor = A + B - dead;
    admit(dead, survivor);
    register.mirror();
    // Cover failures both soon and long after a join, because the timeouts differ.
    if (failovers / 2 % 2 == 0) {
      settle();
    }
    // Alternate between detection by liveness connection and detection by timeout.
    if (failovers % 2 == 0) {
      processes.end(dead, nodes.incarnation(dead));
    }
    beatWhile(false, () -> watchdog.view().primaryId() == dead);
    failovers++;
    nodes.restart(dead);
  }

  private void settle() {
    nowNs += timings.settlingNs();
    watchdog.onTick(nowNs); // The watchdog treats this jump in time as its own stall.
    beat(A);
    beat(B);
    watchdog.onTick(nowNs);
  }

  private void admit(int primary, int newcomer) {
    beat(primary);
    beat(newcomer);
    watchdog.onAdmitRequest(
        new PeerMessage.AdmitRequest(
            new Member(primary, nodes.incarnation(primary)),
            watchdog.view().version(),
            new Member(newcomer, nodes.incarnation(newcomer))),
        nowNs);
    beat(primary);
    beat(newcomer);
  }

  /**
   * Sends heartbeats while the condition holds, from both nodes or from the standby only. Gives up
   * after a time limit, because the watchdog must start even if its warm-up fails.
   */
  private void beatWhile(boolean isPrimaryBeating, BooleanSupplier condition) {
    long endNs = nowNs + 4 * timings.startPatienceNs();
    while (condition.getAsBoolean() && nowNs < endNs) {
      for (int id = A; id <= B; id++) {
        if (isPrimaryBeating || id != watchdog.view().primaryId()) {
          beat(id);
        }
      }
      watchdog.onTick(nowNs);
    }
  }

  private void beat(int id) {
    nowNs += timings.heartbeatIntervalNs();
    View view = nodes.view(id);
    boolean isMember = view.names(id, nodes.incarnation(id));
    NodeRole role = isMember ? NodeRole.HOT : NodeRole.CATCHING_UP;
    report
        .from(id, view.primaryId() == id ? NodeRole.PRIMARY : role, nodes.incarnation(id))
        .beat(++beats[id], nowNs)
        .adopted(view.version(), view.epoch())
        .journal(view.epoch(), view.epoch())
        .progress(view.epoch(), view.epoch())
        .follows(register.id(), 0);
    watchdog.onHeartbeat(report, nowNs);
  }

  @Override
  public void close() {
    processes.close();
  }

  private static void delete(Path... files) {
    for (Path file : files) {
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        throw new RegisterException("cannot delete " + file + ": " + e, e);
      }
    }
  }
}
