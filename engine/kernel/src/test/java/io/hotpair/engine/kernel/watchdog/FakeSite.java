package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.RegistrationResponse;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.ports.ViewSender;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The hosts, directories and processes around a watchdog, for simulating operator actions. */
public final class FakeSite {
  private static final long BEAT_NS = 100_000;
  private static final long ASK_INTERVAL_NS = 10_000_000;
  public static final long MS = 1_000_000;
  public static final long SECOND = 1_000 * MS;

  public final FakeHost[] hosts;
  public final FakeDirectory[] directories;
  final List<FakeProcess> processes = new ArrayList<>();
  public final List<String> events = new ArrayList<>();
  private final List<Long> questions = new ArrayList<>();
  private final NodeReport report = new NodeReport();
  private Timeline askedTimeline = Timeline.ROOT;
  Roster roster = Roster.alone(FakeProcess.FIRST_WIRE);
  public MemoryRegister register;
  public WatchdogProtocol watchdog;

  /** Whether the primary's requests to add a node are lost on their way to the watchdog. */
  boolean areAdmitRequestsLost;

  public long nowNs = 7_000_000_000L;

  FakeSite(int size) {
    Integer[] ids = new Integer[size];
    hosts = new FakeHost[size];
    directories = new FakeDirectory[size];
    for (int id = 0; id < size; id++) {
      ids[id] = id;
      hosts[id] = new FakeHost("host-" + id);
      directories[id] = new FakeDirectory(hosts[id], "/node-" + id);
    }
    register = new MemoryRegister(ids);
    startWatchdog();
  }

  /**
   * Returns a site in which all nodes are in the view, each with its own directory and some
   * records.
   */
  public static FakeSite whole(int size) {
    return served(new FakeSite(size));
  }

  /** Returns the pair of nodes 0 and 1, which node 2 follows in the inactive site. */
  static FakeSite withInactiveNode() {
    return withInactive(new Site("west", 0b100));
  }

  /** Returns the pair of nodes 0 and 1 in the site "east". The nodes of {@code west} follow it. */
  static FakeSite withInactive(Site west) {
    FakeSite site = new FakeSite(2 + west.nodeCount());
    Site east = new Site("east", 0b011 | 1L << ProcessIds.watchdog(0));
    Sites sites = new Sites(List.of(east, west));
    int watchdogs = west.hasWatchdog() ? 2 : 1;
    site.roster = new Roster(Set.of(), watchdogs, 0, FakeProcess.FIRST_WIRE, false, sites);
    site.startWatchdog();
    return served(site);
  }

  private static FakeSite served(FakeSite site) {
    site.startAll();
    site.run(50 * MS);
    site.commit(1_000);
    site.run(2 * SECOND);
    site.events.clear();
    return site;
  }

  public void startWatchdog() {
    ViewSender sender =
        new ViewSender() {
          @Override
          public void tell(View view, int nodeId, long incarnation) {
            for (FakeProcess process : processes) {
              if (process.isRunning
                  && process.nodeId == nodeId
                  && process.incarnation == incarnation) {
                process.onView(register.kept(view), nowNs);
              }
            }
          }

          @Override
          public void ask(long registerId, Timeline timeline) {
            askedTimeline = timeline;
            questions.add(registerId);
          }

          @Override
          public void answer(RegistrationRequest request, RegistrationResponse answer) {
            for (FakeProcess process : processes) {
              if (process.isRunning && process.processId == request.processId()) {
                process.onWelcome(answer);
              }
            }
          }
        };
    watchdog =
        new WatchdogProtocol(
            register, roster, sender, new RecordedEvents(events), FakeCluster.timings(), nowNs);
  }

  public FakeProcess start(int nodeId, FakeDirectory directory) {
    FakeProcess process =
        new FakeProcess(nodeId, 100 + processes.size(), directory, register.nodeIds());
    processes.add(process);
    return process;
  }

  public FakeProcess start(int nodeId) {
    return start(nodeId, directories[nodeId]);
  }

  public void startAll() {
    for (int id = 0; id < directories.length; id++) {
      start(id);
    }
  }

  /** Kills all processes of a node. */
  public void kill(int nodeId) {
    processes.stream().filter(p -> p.nodeId == nodeId).forEach(p -> p.isRunning = false);
  }

  /** Restarts node 0 with new values while node 1 is silent, and returns node 1's process. */
  FakeProcess reconfigureWithoutNode1() {
    kill(1);
    run(SECOND);
    kill(0);
    start(0).configuration = new ClusterConfiguration(4096, 64, 64);
    run(2 * SECOND);
    return node(1);
  }

  public void killAll() {
    processes.forEach(process -> process.isRunning = false);
  }

  /** Returns the process that serves as the given node, or that did so last. */
  public FakeProcess node(int nodeId) {
    FakeProcess latest = null;
    for (FakeProcess process : processes) {
      boolean isLater = latest == null || process.incarnation >= latest.incarnation;
      latest = process.nodeId == nodeId && isLater ? process : latest;
    }
    return latest;
  }

  /** Commits records by appending them to the journal of every member. */
  void commit(int count) {
    for (FakeProcess process : processes) {
      if (process.isMember() && process.view.equals(view())) {
        Position last = process.directory.journal;
        process.directory.journal = new Position(last.epoch(), last.sequence() + count);
      }
    }
  }

  public View view() {
    return register.read();
  }

  public boolean isWhole() {
    return view().members().size() == directories.length
        && processes.stream().filter(p -> p.isMember() && p.view.equals(view())).count()
            == directories.length;
  }

  public void run(long forNs) {
    for (long endNs = nowNs + forNs; nowNs < endNs; ) {
      nowNs += BEAT_NS;
      for (long registerId : List.copyOf(questions)) {
        processes.stream()
            .filter(process -> process.isRunning && !process.directory.ignoresPolls())
            .forEach(process ->
                watchdog.onPromise(process.onQuestion(registerId, askedTimeline, nowNs), nowNs));
      }
      questions.clear();
      for (FakeProcess process : List.copyOf(processes)) {
        if (process.isRunning) {
          step(process);
        }
      }
      watchdog.onTick(nowNs);
    }
  }

  private void step(FakeProcess process) {
    if (process.incarnation == 0) {
      if (nowNs % ASK_INTERVAL_NS == 0) {
        watchdog.onClaim(process.request(), nowNs);
      }
      return;
    }
    if (process.mustRegisterAgain() && process.view.equals(view())) {
      watchdog.onClaim(process.request(), nowNs);
    }
    watchdog.onHeartbeat(process.report(report, nowNs), nowNs);
    if (nowNs % ASK_INTERVAL_NS == 0) {
      watchdog.onSpeaks(
          process.nodeId, process.incarnation, process.wire.oldest(), process.wire.newest(), nowNs);
    }
    if (process.isPrimary() && process.view.equals(view())) {
      processes.stream()
          .filter(p -> p.isRunning && p.incarnation != 0 && p.view.equals(view()) && !p.isMember())
          .filter(p -> !p.isObserver)
          .findFirst()
          .ifPresent(newcomer -> admit(process, newcomer));
    }
  }

  private void admit(FakeProcess primary, FakeProcess newcomer) {
    newcomer.directory.journal = primary.directory.journal;
    if (register.metadata().siteState().phase() != SiteState.Phase.SWITCHING
        && !Objects.equals(roster.sites().of(primary.nodeId), roster.sites().of(newcomer.nodeId))) {
      newcomer.followedTo = primary.directory.journal.sequence();
      return;
    }
    if (areAdmitRequestsLost) {
      primary.directory.kept = register.kept(primary.view);
      primary.directory.newcomer = new Member(newcomer.nodeId, newcomer.incarnation);
      return;
    }
    watchdog.onAdmitRequest(
        new PeerMessage.AdmitRequest(
            new Member(primary.nodeId, primary.incarnation),
            primary.view.version(),
            new Member(newcomer.nodeId, newcomer.incarnation)),
        nowNs);
  }

  /** Returns the ballot that the nodes are about to be asked to promise, or 0 if there is none. */
  long askedBallot() {
    return questions.stream().mapToLong(Long::longValue).max().orElse(0);
  }

  public boolean hasEvent(String... parts) {
    return events.stream().anyMatch(event -> List.of(parts).stream().allMatch(event::contains));
  }
}
