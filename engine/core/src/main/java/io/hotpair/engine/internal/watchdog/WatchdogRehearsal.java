package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.WatchdogTimings;
import io.hotpair.engine.internal.protocol.watchdog.RegisterException;
import io.hotpair.engine.internal.protocol.watchdog.Roster;
import io.hotpair.engine.internal.protocol.watchdog.ViewSender;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogEvents;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Lets two made-up nodes join, die and be replaced. The first failover of a pair may come after
 * months, and would else be the time at which the classes that it needs are loaded and its code
 * runs for the first time, interpreted. The register is a file of its own, so that writing and
 * forcing is rehearsed too; the time is counted, not waited for. One thread.
 */
final class WatchdogRehearsal implements ViewSender, AutoCloseable {
  /** The compiler looks at what ran some hundred times. */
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

  /** Starts two made-up nodes. */
  private WatchdogRehearsal(Path file, WatchdogTimings timings) {
    this.file = file;
    this.timings = timings;
    deleteFile(); // what a watchdog that was killed in its rehearsal left behind
    register = FileRegister.rehearsed(file, new TreeSet<>(Set.of(A, B)));
    watchdog =
        new WatchdogProtocol(
            register, Roster.alone(SpeaksFrame.OWN), this, WatchdogEvents.NONE, timings, nowNs);
    beatWhile(true, () -> watchdog.view().version() == 0);
  }

  /**
   * Rehearses failovers, one at least, in a file beside the real register, which is deleted again.
   * After {@code longestNs} it begins no further one: a slow disk must not keep a watchdog from its
   * work.
   *
   * @throws RegisterException if no register can be written there.
   */
  static View run(Path register, WatchdogTimings timings, long longestNs) {
    long startNs = System.nanoTime();
    Path file = register.resolveSibling(register.getFileName() + ".rehearsal");
    try (WatchdogRehearsal rehearsal = new WatchdogRehearsal(file, timings)) {
      do {
        rehearsal.failOver();
      } while (rehearsal.failovers < FAILOVERS && System.nanoTime() - startNs < longestNs);
      return rehearsal.watchdog.view();
    }
  }

  /** The node that is not the primary joins, the primary dies, and the other one replaces it. */
  private void failOver() {
    int dead = watchdog.view().primaryId();
    int survivor = A + B - dead;
    admit(dead, survivor);
    register.mirror();
    // Either death may come soon after a node joined or long after, when patience is another.
    if (failovers / 2 % 2 == 0) {
      settle();
    }
    // Every second death is known by the end of its lifeline, the others by silence alone.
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
    watchdog.onTick(nowNs); // a stall of its own, in which nobody could be heard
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
   * Both beat, or only the one that is not the primary, for as long as the condition holds, but not
   * for good: a watchdog that cannot rehearse must watch all the same.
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
