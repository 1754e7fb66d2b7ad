package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.EventLogs;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import io.hotpair.engine.process.server.ProcessLog;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The running processes of a Raft cluster. Each node writes {@link PeerEvents}. */
class RaftProcesses extends RunningSystem {
  static final int NODES = 3;
  private static final List<String> NAMES =
      IntStream.range(0, NODES).mapToObj(Site::nameOf).toList();

  private final EventLogs events;
  private final Map<Integer, Long> restartedNs = new HashMap<>();

  /** Creates the cluster. {@code commands} maps a node id to its command line. */
  RaftProcesses(
      Scratch scratch,
      IntFunction<List<String>> commands,
      Function<LoadTarget.AnswerSink, LoadTarget> connector) {
    super(scratch, NAMES, (name, isFirst) -> commands.apply(PairObserver.nodeOf(name)), connector);
    Function<String, Path> logs = name -> ProcessLog.file(scratch.directory(), name);
    events = new EventLogs(NAMES, logs);
    NAMES.forEach(name -> hosts().follow(name, logs.apply(name)));
  }

  @Override
  public void start(int nodeId) {
    restartedNs.put(nodeId, System.nanoTime());
    super.start(nodeId);
  }

  /**
   * Replaces a leader that shares the client's host, because that leader would save two of the four
   * network hops.
   */
  void keepLeaderFromClient() {
    int nodeId = leader();
    if (hosts().isLocal()
        || !hosts().address(Site.nameOf(nodeId)).equals(hosts().address(Testbed.CLIENT))) {
      return;
    }
    node(nodeId).kill();
    await("the election of another leader", START_TIMEOUT_S, () -> leader() != nodeId, () -> {});
    start(nodeId);
    await(
        "the return of node " + nodeId,
        START_TIMEOUT_S,
        this::isFullyRedundant,
        fleet::requireAlive);
  }

  @Override
  public int leader() {
    events.poll();
    LoggedEvent last = events.last(RaftProcesses::isOfLeader);
    return last == null ? -1 : PairObserver.nodeOf(last.source());
  }

  @Override
  public Set<Integer> leaders() {
    events.poll();
    return events.all().stream()
        .filter(RaftProcesses::isOfLeader)
        .map(event -> PairObserver.nodeOf(event.source()))
        .collect(Collectors.toSet());
  }

  @Override
  public long disruptions() {
    events.poll();
    return events.all().stream().filter(event -> event.is("electing")).count();
  }

  private static boolean isOfLeader(LoggedEvent event) {
    return event.is("role") && event.text("role").equals("LEADER");
  }

  @Override
  public boolean isFullyRedundant() {
    int leader = leader();
    return leader >= 0
        && IntStream.range(0, NODES)
            .allMatch(id -> isSettled(id) && (id == leader || !isLeading(id)));
  }

  /** A leader that has been stopped and resumed looks settled until it learns of its successor. */
  private boolean isLeading(int nodeId) {
    LoggedEvent role = events.last(e -> e.isFrom(nodeId) && e.is("role"));
    return role != null && isOfLeader(role);
  }

  /** Returns whether a node's latest process has completed its latest election. */
  private boolean isSettled(int nodeId) {
    LoggedEvent last = events.last(e -> e.isFrom(nodeId) && (e.is("settled") || e.is("electing")));
    return last != null
        && last.is("settled")
        && last.atNs() > restartedNs.getOrDefault(nodeId, Long.MIN_VALUE);
  }

  @Override
  public Map<String, Double> steps(long killedAtNs, int nodeId, LongUnaryOperator answerAfter) {
    events.poll();
    return new FailoverSteps(killedAtNs)
        .to("detection", events.first(killedAtNs, e -> e.is("electing") && !e.isFrom(nodeId)))
        .to("election", events.first(killedAtNs, e -> isOfLeader(e) && !e.isFrom(nodeId)))
        .toAnswer(answerAfter)
        .micros();
  }
}
