package io.hotpair.benchmarks.system;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.operator.MoveRequests;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.EventLogs;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.lab.harness.network.LinkState;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;

/** The running processes of a Hotpair cluster. */
class HotpairProcesses extends RunningSystem {
  private static final int MOVE_TIMEOUT_S = 10;

  final Site site;
  private final Clients clients;
  private final PairObserver observer;
  private final Map<Integer, Long> restartedNs = new HashMap<>();

  /**
   * The watchdog starts first and therefore also stops first, so that shutdown causes no failover.
   */
  HotpairProcesses(Scratch scratch, Site site) {
    this(scratch, site, site::command);
  }

  HotpairProcesses(Scratch scratch, Site site, ProcessFleet.Commands commands) {
    this(scratch, site, commands, new HotpairClients());
  }

  HotpairProcesses(Scratch scratch, Site site, ProcessFleet.Commands commands, Clients clients) {
    super(scratch, site.processes(), commands, sink -> connect(site, clients, sink, null));
    this.clients = clients;
    this.site = site;
    observer = new PairObserver(site.pair());
    site.processes().forEach(name -> hosts().follow(name, site.pair().eventsOf(name)));
  }

  @Override
  public void start(int nodeId) {
    observer.poll();
    restartedNs.put(nodeId, System.nanoTime());
    observer.onGone(nodeId, restartedNs.get(nodeId));
    super.start(nodeId);
  }

  @Override
  public void move(int nodeId) {
    new MoveRequests(site.pair().directoryOf(Site.WATCHDOG))
        .ask(nodeId, MoveRequests.ANY, MOVE_TIMEOUT_S);
  }

  private static LoadTarget connect(
      Site site, Clients clients, LoadTarget.AnswerSink sink, Recipients recipients) {
    site.testbed().enterClient();
    return clients.connect(HotpairClients.given(site.clientSettings()), sink, recipients);
  }

  @Override
  public LoadTarget connect(LoadTarget.AnswerSink sink, Recipients recipients) {
    return connect(site, clients, sink, recipients);
  }

  @Override
  public LoadTarget connectPolled(int count, LoadTarget.AnswerSink sink) {
    site.testbed().enterClient();
    return clients.connectPolled(HotpairClients.given(site.clientSettings()), count, sink);
  }

  @Override
  public List<ChildProcess> watchdogs() {
    return List.of(fleet.process(Site.WATCHDOG));
  }

  @Override
  public boolean keepsOutputsOnFailover() {
    return true;
  }

  @Override
  public Settings clientSettings() {
    return site.clientSettings();
  }

  @Override
  public int leader() {
    observer.poll();
    return observer.primary();
  }

  @Override
  public Set<Integer> leaders() {
    observer.poll();
    return observer.events().stream()
        .filter(event -> event.is("sequencing"))
        .map(event -> PairObserver.nodeOf(event.source()))
        .collect(Collectors.toSet());
  }

  @Override
  public boolean isWarm() {
    observer.poll();
    return site.pair().nodeIds().stream().allMatch(this::isWarm);
  }

  boolean isWarm(int nodeId) {
    long fromNs = restartedNs.getOrDefault(nodeId, Long.MIN_VALUE);
    return observer.logs().first(fromNs, e -> e.isFrom(nodeId) && endsWarmUp(e)) != null;
  }

  /** Returns whether a node's event marks the end of its warm-up, successful or not. */
  private static boolean endsWarmUp(LoggedEvent event) {
    return event.is("warm") || event.is("notRehearsed");
  }

  @Override
  public OptionalLong falseSuspicions(long fromNs, int killedNodeId) {
    observer.poll();
    return OptionalLong.of(
        observer.events().stream()
            .filter(
                e -> e.is("suspected") && e.atNs() >= fromNs && e.number("node") != killedNodeId)
            .count());
  }

  @Override
  public long disruptions() {
    observer.poll();
    return observer.removals();
  }

  /** Returns the number of members in the latest view, or 0 before the first view. */
  int members() {
    observer.poll();
    return observer.members();
  }

  @Override
  public boolean isFullyRedundant() {
    observer.poll();
    return observer.isFullyRedundant();
  }

  @Override
  public void cut(int nodeId, boolean isFromNodesOnly) {
    String victim = Site.nameOf(nodeId);
    BiPredicate<String, String> isOut =
        (from, to) -> from.equals(victim) && (!isFromNodesOnly || PairObserver.nodeOf(to) >= 0);
    site.testbed()
        .lab()
        .links((from, to) -> isOut.test(from, to) || isOut.test(to, from), LinkState.CUT);
  }

  @Override
  public void heal() {
    site.testbed().lab().heal();
  }

  @Override
  public Map<String, Double> steps(long killedAtNs, int nodeId, LongUnaryOperator answerAfter) {
    observer.poll();
    EventLogs events = observer.logs();
    LoggedEvent moved =
        events.first(killedAtNs, e -> e.is("granted") && e.text("why").equals("MOVED"));
    LoggedEvent suspected =
        events.first(killedAtNs, e -> e.is("suspected") && e.number("node") == nodeId);
    LoggedEvent granted =
        moved != null
            ? moved
            : events.first(killedAtNs, e -> e.is("granted") && e.memberIncarnation(nodeId) == 0);
    if (granted == null || (moved == null && suspected == null)) {
      return Map.of();
    }
    FailoverSteps steps = new FailoverSteps(killedAtNs);
    long fromNs = granted.atNs();
    if (moved != null) {
      // The old primary answers until it installs the new view, so the outage starts then.
      LoggedEvent left = events.first(killedAtNs, e -> e.is("view") && e.isFrom(nodeId));
      if (left == null) {
        return Map.of();
      }
      steps.to("order", left);
      fromNs = left.atNs();
    } else {
      steps.to("detection", suspected).to("forced write", granted);
    }
    int next = (int) granted.number("primary");
    return steps
        .to("view delivery", events.first(fromNs, e -> e.is("view") && e.isFrom(next)))
        .to("sequencing", events.first(fromNs, e -> e.is("sequencing") && e.isFrom(next)))
        .toAnswer(answerAfter)
        .micros();
  }

  @Override
  public long operationsKept() {
    int nodeId = leader();
    return hosts().countOperations(Site.nameOf(nodeId), site.pair().directoryOf(nodeId));
  }

  @Override
  public void close() {
    super.close();
    site.testbed().close();
  }
}
