package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.kernel.watchdog.ports.ViewSender;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Warms up the failover code by letting two simulated nodes join, die and be replaced. The first
 * real failover may come months after startup, and would otherwise have to load classes and run
 * interpreted. The warm-up uses a separate register file, so it also exercises writing and
 * fsyncing. Time is simulated. Not thread-safe.
 */
final class WatchdogWarmUp implements ViewSender, AutoCloseable {
  /**
   * The number of simulated failovers. The JIT compiles a method after a few hundred invocations.
   */
  static final int FAILOVERS = 250;

  private static final int A = 0;
  private static final int B = 1;

  private final Path file;
  private final FileRegister register;
  private final WatchdogTimings timings;
  private final WatchdogProtocol watchdog;
  private final NodeReport report = new NodeReport();
  private final View[] views = {View.NONE, View.NONE};
  private final long[] incarnations = {1, 1};
  private final long[] beats = {0, 0};
  private long nowNs;
  private long failovers;

  /** Starts two simulated nodes. */
  private WatchdogWarmUp(Path file, WatchdogTimings timings) {
    this.file = file;
    this.timings = timings;
    deleteFile(); // A watchdog that was killed during its warm-up leaves this file.
    register = FileRegister.rehearsed(file, new TreeSet<>(Set.of(A, B)));
    watchdog =
        new WatchdogProtocol(
            register, Roster.alone(SpeaksFrame.OWN), this, WatchdogEvents.NONE, timings, nowNs);
    beatWhile(true, () -> watchdog.view().version() == 0);
  }

  /**
   * Runs at least one simulated failover, using a temporary file next to the real register. No
   * further failover starts after {@code longestNs}, so a slow disk does not hold up the watchdog's
   * start.
   *
   * @throws RegisterException if the temporary register cannot be written
   */
  static View run(Path register, WatchdogTimings timings, long longestNs) {
    long startNs = System.nanoTime();
    Path file = register.resolveSibling(register.getFileName() + ".rehearsal");
    try (WatchdogWarmUp rehearsal = new WatchdogWarmUp(file, timings)) {
      do {
        rehearsal.failOver();
      } while (rehearsal.failovers < FAILOVERS && System.nanoTime() - startNs < longestNs);
      return rehearsal.watchdog.view();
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
      watchdog.onProcess(dead, incarnations[dead], true, nowNs);
    }
    beatWhile(false, () -> watchdog.view().primaryId() == dead);
    failovers++;
    incarnations[dead]++;
    views[dead] = View.NONE;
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
            new Member(primary, incarnations[primary]),
            watchdog.view().version(),
            new Member(newcomer, incarnations[newcomer])),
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
    View view = views[id];
    boolean isMember = view.names(id, incarnations[id]);
    NodeRole role = isMember ? NodeRole.HOT : NodeRole.CATCHING_UP;
    report
        .from(id, view.primaryId() == id ? NodeRole.PRIMARY : role, incarnations[id])
        .beat(++beats[id], nowNs)
        .adopted(view.version(), view.epoch())
        .journal(view.epoch(), view.epoch())
        .progress(view.epoch(), view.epoch())
        .follows(register.id(), 0);
    watchdog.onHeartbeat(report, nowNs);
  }

  @Override
  public void tell(View view, int nodeId, long targetIncarnation) {
    if (targetIncarnation == incarnations[nodeId]) {
      views[nodeId] = view;
    }
  }

  @Override
  public void close() {
    register.close();
    deleteFile();
  }

  private void deleteFile() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new RegisterException("cannot delete " + file + ": " + e, e);
    }
  }
}
