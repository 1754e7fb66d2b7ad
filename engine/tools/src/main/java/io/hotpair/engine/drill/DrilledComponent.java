package io.hotpair.engine.drill;

import io.hotpair.engine.drill.proof.AnswerLog;
import io.hotpair.engine.harness.NodeProgress;
import io.hotpair.engine.harness.PairObserver;
import io.hotpair.engine.harness.PairSite;
import io.hotpair.engine.harness.Site;
import io.hotpair.engine.harness.load.LoadRunner;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One component during a drill: what its processes' logs and counters say, what dies, and what
 * follows. It tells people of it. One thread.
 */
public final class DrilledComponent {
  /** Time for the answers after a failover to be noted. */
  private static final long NOTICE_NS = 100_000_000;

  private final PairSite site;
  private final PairObserver observer;
  private final NodeProgress progress;
  private final Timeline timeline;
  private final List<Kill> kills = new ArrayList<>();
  private final Set<Kill> told = new HashSet<>();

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

  /** {@code hotpair.dir} of the primary. */
  Path primaryDirectory() {
    return site.directoryOf(observer.primary());
  }

  /** The process that has a role, as a {@link Fault} names it; a client is called as its role. */
  String processOf(String role) {
    return switch (role) {
      case Fault.PRIMARY -> site.processOf(observer.primary());
      case Fault.HOT -> site.processOf(observer.otherThan(observer.primary()));
      case Fault.WATCHDOG -> observer.decider();
      default -> role;
    };
  }

  void poll() {
    observer.poll().forEach(timeline::onEvent);
  }

  /** The watchdog or a node has died; returns what it was. */
  String onDeath(String name, long atNs, boolean isByHand) {
    int nodeId = PairObserver.nodeOf(name);
    String role = nodeId < 0 ? Site.WATCHDOG : observer.role(nodeId);
    long incarnation = nodeId < 0 ? 0 : observer.incarnation(nodeId);
    kills.add(new Kill(name, role, incarnation, atNs, isByHand));
    if (nodeId >= 0) {
      observer.onGone(nodeId, atNs);
    }
    return (site.component() + " " + role).strip();
  }

  /** Whether all nodes are members, and were so after each death. */
  boolean isWhole() {
    return observer.isWhole() && kills.stream().allMatch(kill -> failover(kill).isOver());
  }

  /** Whether somebody does the work of each that has died. */
  boolean isCarriedOn() {
    return kills.stream().allMatch(kill -> failover(kill).isCarriedOn());
  }

  /** For how long answers have gone on since the last death; below 0 if they have not yet. */
  long answeredSinceNs(AnswerLog answers) {
    Kill last = kills.get(kills.size() - 1);
    return told.contains(last) ? answers.lastAnswerNs() - failover(last).settledAtNs() : -1;
  }

  private Failover failover(Kill kill) {
    return Failover.of(kill, observer.events(), site.nodeIds().size());
  }

  /** Tells what the client saw of a failover once it is settled and answers go on. */
  void tellGaps(LoadRunner load, AnswerLog answers) {
    long nowNs = System.nanoTime();
    boolean isAllAnswered = !load.isFlowing() && load.answered() == load.offered();
    for (Kill kill : kills) {
      Failover failover = failover(kill);
      boolean isAnswering = isAllAnswered || answers.lastAnswerNs() > failover.settledAtNs();
      if (failover.isCarriedOn()
          && isAnswering
          && !told.contains(kill)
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

  /** What followed each death, and what the client saw of it. */
  List<FailoverGap> failovers(AnswerLog answers) {
    return kills.stream().map(kill -> gap(failover(kill), answers)).toList();
  }
}
