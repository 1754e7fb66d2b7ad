package io.hotpair.engine.lab.drill;

import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.lab.drill.proof.AnswerLog;
import io.hotpair.engine.lab.drill.proof.ClientHistory;
import io.hotpair.engine.lab.drill.proof.ReceivedOutputs;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.lab.harness.load.LoadRunner;
import io.hotpair.engine.lab.harness.load.QueryCounts;
import io.hotpair.engine.lab.harness.runqueue.RunQueueLatency;
import io.hotpair.engine.lab.harness.runqueue.RunQueueSampler;
import io.hotpair.engine.operator.inspect.Records;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.Polling;
import io.hotpair.engine.process.standalone.CallbackCoverage;
import io.hotpair.engine.report.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.SystemNanoClock;

/** Runs one drill, from starting the processes to printing the verdict. Not thread-safe. */
public final class Drill {
  private static final long STEP_MS = 5;
  private static final long START_TIMEOUT_S = 120;
  private static final long SETTLE_TIMEOUT_S = 120;
  private static final long OUTPUTS_TIMEOUT_S = 20;

  private final DrillPlan plan;
  private final Screen screen;
  private final DrilledSystem system;
  private final List<DrillClient> clients = new ArrayList<>();
  private final OutputSubscribers subscribers;
  private final KillableClients killableClients;
  private final DrillSnapshots snapshots;
  private final KillDriver kills;
  private final FaultDriver faults;
  private final ProgressView progress;
  private final List<String> troubles = new ArrayList<>();

  private Drill(DrillPlan plan, Screen screen, DrilledSystem system) {
    this.plan = plan;
    this.screen = screen;
    this.system = system;
    DrillWarmUp warmUp =
        new DrillWarmUp(plan.warmUp(), plan.rate(), plan.count(), screen, SystemNanoClock.INSTANCE);
    for (int i = 0; i < plan.clients(); i++) {
      boolean warmsUp = i == 0 && plan.warmUp().isEnabled();
      clients.add(new DrillClient(plan, i, system.site(), warmsUp ? warmUp : null));
    }
    subscribers = new OutputSubscribers(listeners(), system.site());
    killableClients = new KillableClients(plan, system);
    snapshots = new DrillSnapshots(system);
    kills = new KillDriver(plan, system, screen, clients.get(0), snapshots);
    faults =
        new FaultDriver(
            plan, system, clients.get(0), killableClients, snapshots, screen, this::trouble);
    progress = new ProgressView(plan, screen, system.entry());
  }

  private List<ReceivedOutputs> listeners() {
    try (OperationSource operations = clients.get(0).openSource()) {
      return Subscriptions.of(plan.service(), operations);
    }
  }

  /** Runs a drill, and always stops every process that the drill started. */
  public static Verdict run(DrillPlan plan, Screen screen)
      throws IOException, InterruptedException {
    FlowSources.check(plan.service().flow(), plan.orders()).ifPresent(screen::line);
    try (Testbed testbed = plan.testbed();
        DrilledSystem system = new DrilledSystem(plan.site(testbed), screen)) {
      Verdict verdict = new Drill(plan, screen, system).carryOut();
      if (verdict.isOk() && !plan.isKept() && plan.directory().isEmpty()) {
        system.discard();
      }
      return verdict;
    }
  }

  private Verdict carryOut() throws IOException, InterruptedException {
    try {
      screen.line(plan.title() + " in " + system.site().directory());
      system.start();
      RunQueueLatency runQueue = load();
      List<ClientHistory> histories = new ArrayList<>();
      clients.forEach(client -> histories.add(client.history()));
      histories.addAll(killableClients.histories());
      long settleS = SETTLE_TIMEOUT_S + plan.readmission().toSeconds();
      if (!until(() -> kills.isSettled() && system.catchUp().isCaughtUp(), settleS)) {
        trouble(
            "the cluster was not fully redundant and caught up within "
                + settleS
                + " s after the load");
      }
      screen.status("", "");
      awaitOutputs();
      system.end();
      subscribers.stop();
      subscribers.troubles().forEach(this::trouble);
      snapshots.problems().forEach(this::trouble);
      return judge(histories, runQueue);
    } finally {
      subscribers.stop();
    }
  }

  /**
   * Runs the load until every operation is answered. Returns how long threads waited for a core
   * during the load.
   */
  private RunQueueLatency load() throws IOException, InterruptedException {
    DrillClient first = clients.get(0);
    try (RunQueueSampler sampler =
        RunQueueSampler.start(system.fleet()::pids, first::isMeasuring)) {
      subscribers.start();
      if (!until(() -> kills.isSettled() && subscribers.isReady(), START_TIMEOUT_S)) {
        throw new CommandException(
            "not all nodes had their roles within " + START_TIMEOUT_S + " s of the start");
      }
      screen.note("started", system.describe());
      if (plan.warmUp().isEnabled()) {
        // The nodes' own warm-up would compete with the first steps, and make the machine look
        // slow.
        until(system::isWarm, plan.warmUp().seconds());
      }
      first.start();
      until(() -> first.isWarm() || first.load().isDone(), Polling.FOREVER);
      clients.stream().skip(1).forEach(client -> client.startAt(first.pace()));
      if (plan.faultKinds().stream().anyMatch(Fault::isOfClient)) {
        killableClients.start(first.pace());
      }
      until(() -> clients.stream().allMatch(it -> it.load().isDone()), Polling.FOREVER);
      clients.forEach(it -> Optional.ofNullable(it.load().trouble()).ifPresent(this::trouble));
      return sampler.stop();
    } finally {
      for (DrillClient client : clients) {
        client.stop();
      }
    }
  }

  private boolean until(BooleanSupplier condition, long timeoutS)
      throws IOException, InterruptedException {
    return Polling.until(condition, timeoutS, STEP_MS, this::step);
  }

  /** Performs the kills and injects the faults that are due, and updates the display. */
  private void step() throws IOException {
    LoadRunner load = clients.get(0).load();
    AnswerLog answers = clients.get(0).answers();
    system.poll();
    snapshots.poll();
    kills.step();
    if (!faults.isDone()) {
      faults.step(kills.isSettled());
    }
    progress.show(clients.get(0));
    system.entry().printGaps(load, answers);
    system.components().forEach(each -> each.printUnplannedRemovals(faults.isActive()));
    clients.forEach(client -> client.load().setExtended(!kills.isDone() || !faults.isDone()));
  }

  private void trouble(String what) {
    troubles.add(what);
    screen.note("TROUBLE", what);
  }

  /** Waits for the subscribers to receive the remaining outputs. */
  private void awaitOutputs() throws IOException, InterruptedException {
    if (!subscribers.taken().isEmpty()) {
      Long2LongHashMap published =
          Records.lastNumbers(Records.outputsIn(system.entry().primaryDirectory()));
      subscribers.taken().forEach(taken -> taken.due(published.get(taken.streamId())));
      until(subscribers::haveAllDue, OUTPUTS_TIMEOUT_S);
    }
  }

  private Saturation saturation(DrillClient client) {
    List<Saturation.Outage> outages = new ArrayList<>(faults.outages());
    for (FailoverGap each : system.entry().failovers(client.answers())) {
      if (each.gap().isKnown()) {
        outages.add(new Saturation.Outage(each.gap().fromNs(), each.gap().toNs()));
      }
    }
    return client.saturation(outages);
  }

  /** The reference run adds the callbacks that the journal's records reach. */
  private Remarks remarks() {
    CallbackCoverage coverage = new CallbackCoverage();
    QueryCounts queries = clients.get(0).load().queries();
    if (!queries.isEmpty()) {
      coverage.reach(CallbackCoverage.ON_QUERY);
    }
    if (snapshots.isAnyTried()) {
      coverage.reach(CallbackCoverage.WRITE_SNAPSHOT);
      coverage.reach(CallbackCoverage.READ_SNAPSHOT);
    }
    return new Remarks(
        coverage,
        queries,
        system.components().stream().mapToInt(DrilledComponent::unplannedRemovals).sum(),
        plan.isOrderStrict());
  }

  private Verdict judge(List<ClientHistory> histories, RunQueueLatency runQueue)
      throws IOException {
    screen.status("", "verifying...");
    DrillClient client = clients.get(0);
    Proof proof = new Proof(plan, system, histories, remarks(), troubles);
    Verdict verdict =
        proof.verdict(
            client.load().result(),
            saturation(client),
            runQueue,
            subscribers.taken(),
            faults.gaps());
    screen.status("", "");
    screen.note(
        verdict.isOk() ? "verified" : "checked",
        "the journals record by record, and every answer against a reference run");
    if (plan.json().isPresent()) {
      Json json = verdict.json(client.pace(), plan.seed(), system.entry().site());
      Files.writeString(plan.json().get(), json + "\n");
    }
    List<String> summary = verdict.summary();
    if (plan.html().isPresent()) {
      DrillPicture picture = new DrillPicture(client);
      Files.writeString(plan.html().get(), picture.html(verdict.failovers(), summary));
    }
    summary.forEach(screen::line);
    verdict.problems().forEach(problem -> screen.line("PROBLEM: " + problem));
    screen.line(verdict.isOk() ? "verdict: ok" : "verdict: NOT ok");
    return verdict;
  }
}
