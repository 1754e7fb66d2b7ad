package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.drill.proof.AnswerLog;
import io.hotpair.engine.lab.harness.NodeProgress;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.PairSite;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.load.LoadRunner;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks one component during a drill, using the event logs and counters of the component's
 * processes. Records and prints each kill and the resulting failover. Not thread-safe.
 */
public final class DrilledComponent {
  /**
   * How long to wait after a failover before reporting the gap in answers. The wait gives the
   * client time to record its answers.
   */
  private static final long NOTICE_NS = 100_000_000;

  private final PairSite site;
  private final PairObserver observer;
  private final NodeProgress progress;
  private final Timeline timeline;
  private final List<Kill> kills = new ArrayList<>();
  private final Set<Kill> told = new HashSet<>();

  /** The kills whose recovery is incomplete. Searching the events for all kills would be slow. */
  private final List<Kill> recovering = new ArrayList<>();

  private int judgedRemovals;
  private int unplannedRemovals;

  DrilledComponent(PairSite site, Screen screen) {
    this.site = site;
    observer = new PairObserver(site);
    progress = new NodeProgress(site);
    timeline = new Timeline(screen, site);
  }

  public PairSite site() {
    return site;
  }

  public PairObserver observer() {
    return observer;
  }

  NodeProgress progress() {
    return progress;
  }

  /** Returns the primary's {@code hotpair.dir}. */
  Path primaryDirectory() {
    return site.directoryOf(observer.primary());
  }

  /**
   * Returns the name of the process that currently has the given role, such as {@link
   * Fault#PRIMARY}. For {@link Fault#CLIENT}, returns the role itself.
   */
  String processOf(String role) {
    return switch (role) {
      case Fault.PRIMARY -> site.processOf(observer.primary());
      case Fault.HOT -> site.processOf(observer.otherThan(observer.primary()));
      case Fault.WATCHDOG -> observer.activeWatchdog();
      default -> role;
    };
  }

  void poll() {
    List<LoggedEvent> fresh = observer.poll();
    fresh.forEach(timeline::onEvent);
    if (!fresh.isEmpty()) {
      followRecoveries();
    }
  }

  /**
   * Records the death of a watchdog or a node. Returns a label that names the dead process's
   * component and role.
   */
  String onDeath(String name, long atNs, boolean isExternal) {
    int nodeId = PairObserver.nodeOf(name);
    String role = nodeId < 0 ? Site.WATCHDOG : observer.role(nodeId);
    long incarnation = nodeId < 0 ? 0 : observer.incarnation(nodeId);
    Kill kill = new Kill(name, role, incarnation, atNs, isExternal);
    kills.add(kill);
    recovering.add(kill);
    if (nodeId >= 0) {
      observer.onGone(nodeId, atNs);
    }
    return (site.component() + " " + role).strip();
  }

  /** Returns whether all nodes are members and every killed process has rejoined. */
  boolean isFullyRedundant() {
    return observer.isFullyRedundant() && recovering.isEmpty();
  }

  private void followRecoveries() {
    for (Kill kill : List.copyOf(recovering)) {
      Failover failover = failover(kill);
      if (failover.isOver()) {
        recovering.remove(kill);
        timeline.onRejoined(failover);
      }
    }
  }

  /** Prints each new removal from the view that neither a kill nor a fault explains. */
  void printUnplannedRemovals(boolean isFaultActive) {
    for (; judgedRemovals < observer.removals(); judgedRemovals++) {
      PairObserver.Removal removal = observer.removal(judgedRemovals);
      if (System.nanoTime() - removal.grant().atNs() < NOTICE_NS) {
        return; // the watchdog may notice an external kill before the drill does
      }
      if (!isFaultActive
          && kills.stream()
              .noneMatch(kill ->
                  kill.nodeId() == removal.nodeId()
                      && kill.incarnation() == removal.incarnation())) {
        unplannedRemovals++;
        timeline.onUnplannedRemoval(removal.grant(), removal.nodeId(), removal.wasPrimary());
      }
    }
  }

  int unplannedRemovals() {
    return unplannedRemovals;
  }

  /** Returns whether every node has ended its own warm-up, successfully or not. */
  boolean isWarm() {
    return site.nodeIds().stream().allMatch(this::isWarm);
  }

  private boolean isWarm(int nodeId) {
    return observer.events().stream()
        .anyMatch(event -> event.isFrom(nodeId) && (event.is("warm") || event.is("notRehearsed")));
  }

  /** Returns whether service has resumed after every kill. */
  boolean isServiceResumed() {
    return kills.stream().allMatch(kill -> failover(kill).isServiceResumed());
  }

  /**
   * Returns how long the client has been receiving answers since the last failover, or a negative
   * value if answers have not resumed.
   */
  long answeredSinceNs(AnswerLog answers) {
    Kill last = kills.get(kills.size() - 1);
    return told.contains(last) ? answers.lastAnswerNs() - failover(last).settledAtNs() : -1;
  }

  private Failover failover(Kill kill) {
    return Failover.of(kill, observer.events(), site.nodeIds().size());
  }

  /**
   * Prints how long the client went without answers during each failover. A failover is printed
   * only once, after it has completed and answers have resumed.
   */
  void printGaps(LoadRunner load, AnswerLog answers) {
    long nowNs = System.nanoTime();
    boolean isAllAnswered = !load.isFlowing() && load.answered() == load.offered();
    for (Kill kill : kills) {
      if (told.contains(kill)) {
        continue;
      }
      Failover failover = failover(kill);
      boolean isAnswering = isAllAnswered || answers.lastAnswerNs() > failover.settledAtNs();
      if (failover.isServiceResumed()
          && isAnswering
          && nowNs - failover.settledAtNs() > NOTICE_NS) {
        told.add(kill);
        timeline.onGap(gap(failover, answers));
      }
    }
  }

  private static FailoverGap gap(Failover failover, AnswerLog answers) {
    boolean isOfWatchdog = failover.kill().isWatchdog() && failover.isOver();
    long toNs = isOfWatchdog ? failover.hotAtNs() : failover.settledAtNs();
    return new FailoverGap(failover, answers.longestGap(failover.killedAtNs(), toNs));
  }

  /** Returns the failover that followed each kill, together with the client's gap in answers. */
  List<FailoverGap> failovers(AnswerLog answers) {
    return kills.stream().map(kill -> gap(failover(kill), answers)).toList();
  }
}
