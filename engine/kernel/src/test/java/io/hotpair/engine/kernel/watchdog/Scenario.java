package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static java.lang.Integer.parseInt;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.status.AcceptancePlan;
import io.hotpair.engine.kernel.watchdog.status.AwaitedNode;
import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision.Kind;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.kernel.watchdog.status.PromotionPlan;
import io.hotpair.engine.kernel.watchdog.status.Remedy;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.kernel.watchdog.status.TableSize;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.protocol.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Interprets the commands of a scenario script on the real watchdog rules and fake nodes. Processes
 * are named by their directories: node 0 has {@code node-0}, and {@code mkdir} and {@code copy}
 * create others. The takeover timeout is 40 ms.
 */
final class Scenario {
  private final Map<String, FakeDirectory> directories = new HashMap<>();
  private final Map<String, Integer> nodeIds = new HashMap<>();
  private final List<String> output = new ArrayList<>();
  private FakeSite site;
  private OperatorDecision planned;

  void execute(String line) {
    String[] words = line.split(" ", -1);
    switch (words[0]) {
      case "cluster" -> use(FakeSite.whole(parseInt(words[1])));
      case "two-sites" -> use(FakeSite.withInactiveNode());
      case "new-cluster" -> use(new FakeSite(parseInt(words[1])));
      case "run" -> run(parseInt(words[1].replace("ms", "")));
      case "commit" -> site.commit(parseInt(words[1]));
      case "watchdog" -> changeWatchdog(words);
      case "operator" -> operate(words);
      case "lose-admit-requests" -> site.areAdmitRequestsLost = true;
      case "deliver-admit-requests" -> site.areAdmitRequestsLost = false;
      case "mkdir" -> add(words[1], parseInt(words[2]), newDirectory(words[1]));
      case "copy" -> copy(words[1], words[2]);
      default -> changeNode(words);
    }
  }

  private void use(FakeSite created) {
    site = created;
    site.events.clear();
    for (int id = 0; id < site.directories.length; id++) {
      add("node-" + id, id, site.directories[id]);
    }
  }

  private static FakeDirectory newDirectory(String name) {
    return new FakeDirectory(new FakeHost(name), "/" + name);
  }

  private void copy(String from, String to) {
    FakeDirectory copy = newDirectory(to);
    copy.putBack(directories.get(from));
    add(to, nodeIds.get(from), copy);
  }

  private void add(String name, int nodeId, FakeDirectory directory) {
    directories.put(name, directory);
    nodeIds.put(name, nodeId);
  }

  /** Advances time, and checks that no deadline passes unnoticed (L2) and no table overflows. */
  private void run(int millis) {
    for (int i = 0; i < millis; i++) {
      site.run(MS);
      WatchdogProtocol watchdog = site.watchdog;
      assertTrue(!watchdog.state().hasDeadline() || watchdog.deadlineNs() >= site.nowNs);
    }
    for (TableSize table : site.watchdog.tableSizes()) {
      assertTrue(table.size() <= table.limit(), table::toString);
    }
  }

  private void changeNode(String[] words) {
    int nodeId = nodeIds.get(words[1]);
    FakeDirectory directory = directories.get(words[1]);
    List<FakeProcess> processes =
        site.processes.stream().filter(process -> process.directory == directory).toList();
    switch (words[0]) {
      case "start" -> site.start(nodeId, directory);
      case "stop", "disconnect" -> processes.forEach(process -> process.isRunning = false);
      case "reconnect" -> processes.get(processes.size() - 1).isRunning = true;
      case "reboot" -> directory.host.boot();
      case "hang-disk" -> directory.isHung = true;
      case "repair-disk" -> directory.isHung = false;
      case "restore" -> directory.putBack(directories.get(words[2]));
      case "fail-write" -> failWrite(processes.get(processes.size() - 1));
      case "late-fail-write" -> failWrite(processes.get(0));
      case "empty" -> directory.empty();
      case "forget-view" -> directory.kept = StoredView.NONE;
      case "unsynced" -> directory.unsynced = parseInt(words[2]);
      case "set-journal" ->
          directory.journal = new Position(parseInt(words[2]), parseInt(words[3]));
      case "lose-unsynced" -> {
        Position end = directory.journal;
        directory.journal = new Position(end.epoch(), end.sequence() - directory.unsynced);
        directory.unsynced = 0;
      }
      case "promise-elsewhere" ->
          directory.registerId =
              Ballot.above(Math.max(site.register.id(), directory.registerId), 100, 0);
      case "register" -> register(nodeId, directory);
      case "register-and-crash" -> {
        for (int i = 0; i < parseInt(words[2]); i++) {
          register(nodeId, directory).isRunning = false;
        }
      }
      case "heartbeat" -> heartbeat(processes.get(processes.size() - 1));
      case "late-heartbeat" -> heartbeat(processes.get(0));
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    }
  }

  private FakeProcess register(int nodeId, FakeDirectory directory) {
    FakeProcess process = site.start(nodeId, directory);
    site.watchdog.onClaim(process.request(), site.nowNs);
    return process;
  }

  private void failWrite(FakeProcess process) {
    RegistrationRequest request = process.request().as(process.incarnation);
    site.watchdog.onClaim(request.at(request.storage().withLostWrites()), site.nowNs);
    process.isRunning = false;
  }

  private void heartbeat(FakeProcess process) {
    site.watchdog.onHeartbeat(process.report(new NodeReport(), site.nowNs), site.nowNs);
  }

  /** Each of these starts a new watchdog process. */
  private void changeWatchdog(String[] words) {
    switch (words[1]) {
      case "restart" -> {}
      case "without-register" -> site.register = site.register.lost();
      case "with-moved-register" -> site.register = site.register.copiedElsewhere();
      case "with-wire" ->
          site.roster = Roster.alone(new WireVersions(parseInt(words[2]), parseInt(words[3])));
      default -> throw new IllegalArgumentException("unknown command watchdog " + words[1]);
    }
    site.startWatchdog();
  }

  private void operate(String[] words) {
    try {
      switch (words[1]) {
        case "plan" -> plan();
        case "confirm" -> site.watchdog.confirm(planned, site.nowNs);
        case "promote" -> {
          plan();
          for (int i = 0; i < 100 && !site.watchdog.confirm(planned, site.nowNs); i++) {
            run(1);
          }
        }
        case "accept" -> accept();
        case "move" -> site.watchdog.move(parseInt(words[2]), parseInt(words[3]), site.nowNs);
        case "--force" ->
            site.watchdog.carryOut(
                new OperatorDecision(Kind.FORCE, parseInt(words[2]), OperatorDecision.UNNAMED),
                site.nowNs);
        case "--accept" ->
            site.watchdog.carryOut(
                new OperatorDecision(Kind.ACCEPT, parseInt(words[2]), OperatorDecision.UNNAMED),
                site.nowNs);
        default -> throw new AssertionError("unknown command operator " + words[1]);
      }
    } catch (SpentDecisionException | IllegalStateException | IllegalArgumentException e) {
      output.add("error: " + e.getMessage().split("[.:]", 2)[0]);
    }
  }

  private void plan() {
    PromotionPlan plan = site.watchdog.planPromotion(-1, site.nowNs);
    planned = plan.decision();
    output.add("plan: promote " + name(plan.chosen().storage()) + ". " + OperatorTexts.loss(plan));
  }

  private void accept() {
    AcceptancePlan plan = site.watchdog.planAcceptance(Set.of());
    if (plan.nodes().isEmpty()) {
      planned = new OperatorDecision(Kind.ACCEPT_REGISTER, -1, plan.version());
      site.watchdog.confirm(planned, site.nowNs);
    }
    for (AwaitedNode node : plan.nodes()) {
      planned = new OperatorDecision(Kind.ACCEPT, node.nodeId(), plan.version());
      site.watchdog.confirm(planned, site.nowNs);
    }
  }

  /** What has happened since the last call, and then the current blocker or view. */
  String takeOutput() {
    addEvents("state ", 1, "states: ");
    addEvents("granted ", 2, "views: ");
    site.events.clear();
    output.add(site.watchdog.blocker().map(Scenario::describe).orElseGet(this::describeView));
    String text = String.join("\n", output);
    output.clear();
    return text;
  }

  private void addEvents(String prefix, int word, String title) {
    List<String> words =
        site.events.stream()
            .filter(event -> event.startsWith(prefix))
            .map(event -> event.split(" ", -1)[word])
            .toList();
    if (!words.isEmpty()) {
      output.add(title + String.join(" ", words));
    }
  }

  private String describeView() {
    List<Integer> members = site.view().members().stream().map(Member::nodeId).toList();
    String primary =
        site.processes.stream()
            .filter(FakeProcess::isPrimary)
            .map(process -> process.directory.path.substring(1))
            .collect(Collectors.joining(" and "));
    return "primary: " + (primary.isEmpty() ? "none" : primary) + ", members: " + members;
  }

  private static String describe(Blocker blocker) {
    return blocker.remedies().stream()
        .map(Scenario::describe)
        .collect(Collectors.joining(", else ", "blocked: " + blocker.reason().code() + "; ", ""));
  }

  private static String describe(Remedy remedy) {
    if (remedy instanceof Remedy.StartNodes start) {
      return "start "
          + start.nodes().stream()
              .map(node -> node.served() == null ? "node " + node.nodeId() : name(node.served()))
              .toList();
    }
    if (remedy instanceof Remedy.AcceptDirectories accept) {
      return "accept " + accept.nodes().stream().map(node -> name(node.found())).toList();
    }
    return remedy.toString().replace("[]", "");
  }

  private static String name(StorageIdentity storage) {
    return storage.label().replaceAll(".*\\(/(.*)\\)", "$1");
  }
}
