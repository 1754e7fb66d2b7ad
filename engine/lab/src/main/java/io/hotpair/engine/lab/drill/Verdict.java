package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.drill.proof.AccountsProof;
import io.hotpair.engine.lab.drill.proof.ClientEvidence;
import io.hotpair.engine.lab.drill.proof.LinkProof;
import io.hotpair.engine.lab.drill.proof.OutputEvidence;
import io.hotpair.engine.lab.harness.PairSite;
import io.hotpair.engine.lab.harness.load.Latencies;
import io.hotpair.engine.lab.harness.load.LoadResult;
import io.hotpair.engine.lab.harness.runqueue.RunQueueLatency;
import io.hotpair.engine.process.standalone.StateWatch;
import io.hotpair.engine.report.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The result of a drill, with all its evidence.
 *
 * @param load the result of the load that the drill's first client sent to the first component
 * @param saturation how well the machine kept up with that load
 * @param clients the evidence for each client, starting with the drill's first client
 * @param outputs the evidence for the first component's outputs, or empty if its service publishes
 *     none
 * @param misplaced a description of an operation whose position in the journal contradicts the
 *     order that clients observed, or empty if there is none
 * @param faults the longest gap between answers for each injected fault
 * @param falseSuspicions the number of times that the watchdog suspected a node that turned out to
 *     be alive
 * @param troubles descriptions of any other problems that occurred during the drill
 */
public record Verdict(
    LoadResult load,
    Saturation saturation,
    RunQueueLatency runQueue,
    List<ClientEvidence> clients,
    List<NodeEvidence> components,
    List<LinkProof> links,
    Optional<AccountsProof> accounts,
    Optional<OutputEvidence> outputs,
    Optional<String> misplaced,
    List<FailoverGap> failovers,
    int plannedKills,
    List<FaultGap> faults,
    int plannedFaults,
    long falseSuspicions,
    Remarks remarks,
    List<String> troubles) {
  private static final double MICROS_PER_S = 1e6;
  private static final double STARVED_S = 1;

  /** Returns a description of every failed check. */
  public List<String> problems() {
    List<String> problems = new ArrayList<>(troubles);
    problems.addAll(counts().problems());
    components.forEach(component -> problems.addAll(component.problems()));
    links.forEach(link -> problems.addAll(link.problems()));
    accounts.ifPresent(it -> problems.addAll(it.problems()));
    judgeFailovers(problems);
    judgeFaults(problems);
    outputs.ifPresent(it -> problems.addAll(it.problems()));
    judgeMachine(problems);
    return problems;
  }

  /**
   * If the drill has failed and a thread waited long for a core, adds a hint about CPU starvation.
   * Starved nodes and clients explain many failures.
   */
  private void judgeMachine(List<String> problems) {
    double longestS = runQueue.maxMicros() / MICROS_PER_S;
    if (!problems.isEmpty() && longestS >= STARVED_S) {
      problems.add(
          String.format(
              Locale.ROOT,
              "a node or a client waited %.1f s for a core: check what else runs on this machine,"
                  + " and whether threads spin (hotpair.idle)",
              longestS));
    }
  }

  private void judgeFailovers(List<String> problems) {
    int planned = 0;
    for (FailoverGap each : failovers) {
      Failover failover = each.failover();
      planned += failover.kill().isExternal() ? 0 : 1;
      String process = failover.kill().process();
      if (!failover.isOfNonMember() && failover.grantedAtNs() == Failover.NEVER) {
        problems.add("no view was granted after " + process + " was killed");
      }
      if (!failover.isOver()) {
        problems.add(process + " did not rejoin after it was killed");
      }
    }
    if (planned != plannedKills) {
      problems.add(
          "only " + planned + " of " + plannedKills + " kills were done before the load ended");
    }
  }

  private void judgeFaults(List<String> problems) {
    if (faults.size() != plannedFaults) {
      String done = faults.size() + " of " + plannedFaults;
      problems.add(done + " faults were injected and recovered from before the load ended");
    }
    for (ClientEvidence other : clients.subList(1, clients.size())) {
      if (other.offered() == 0) {
        problems.add("a client offered nothing");
      }
      if (other.mismatched() != 0) {
        problems.add("another client's answers differ: " + other.firstMismatch());
      }
    }
    misplaced.ifPresent(what -> problems.add("the history is not linearizable: " + what));
  }

  /**
   * Returns whether any operation has changed the state of the component to which clients connect.
   */
  public boolean hasStateChanged() {
    return components.get(0).reference().hasStateChanged();
  }

  public boolean isOk() {
    return problems().isEmpty();
  }

  /**
   * Returns the first client's offered and answered counts, combined with the error counts of all
   * clients.
   */
  public ClientEvidence counts() {
    return clients.stream().reduce(ClientEvidence::with).orElseThrow();
  }

  /** Returns the lines of the printed summary. */
  List<String> summary() {
    List<String> lines = new ArrayList<>();
    failoverTime().ifPresent(lines::add);
    lines.add(counts().text());
    outputs.ifPresent(it -> lines.add(it.text()));
    if (!links.isEmpty()) {
      lines.add("over links: " + String.join(", ", links.stream().map(LinkProof::text).toList()));
    }
    accounts.ifPresent(it -> lines.add(it.text()));
    faults.forEach(fault -> lines.add(fault.text()));
    lines.addAll(saturation.describe(load));
    if (saturation.isTailSaturated() && remarks.isOrderStrict()) {
      lines.add(
          "the likely cause is the strict order, in which each change of sender takes a round trip");
    }
    lines.add(
        (saturation.isTailSaturated() ? "" : "of which ")
            + "waiting for a core, caused by the machine: "
            + runQueue.text());
    if (!saturation.isSaturated()) {
      lines.add(
          "this is the latency of cold JVMs on one machine; 'hotpair bench' measures warm ones");
    }
    components.forEach(component -> lines.add(component.text()));
    lines.addAll(remarks.lines());
    if (counts().uncompared() > 0) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%,d answers could not be compared: their records were pruned, and the reference run"
                  + " began with a snapshot",
              counts().uncompared()));
    }
    if (!hasStateChanged() && isOk()) { // a broken snapshot also hides changes
      lines.add(StateWatch.WARNING);
    }
    return lines;
  }

  private Optional<String> failoverTime() {
    List<Double> ms =
        failovers.stream()
            .filter(each -> each.gap().isKnown() && !each.failover().isOfNonMember())
            .map(each -> each.firstAnswerMicros() / 1_000)
            .sorted()
            .toList();
    if (ms.isEmpty()) {
      return Optional.empty();
    }
    String spread =
        String.format(
            Locale.ROOT,
            " (median of %d, %.1f to %.1f ms)",
            ms.size(),
            ms.get(0),
            ms.get(ms.size() - 1));
    return Optional.of(
        String.format(
            Locale.ROOT,
            "failover time: %.1f ms from the kill until answers resumed%s",
            Latencies.median(ms),
            ms.size() > 1 ? spread : ""));
  }

  /** Returns the verdict as JSON. {@code site} is the component to which clients connect. */
  Json json(Pace pace, long seed, PairSite site) {
    Json json = counts().json();
    outputs.ifPresent(it -> json.put("outputs", it.json()));
    if (!links.isEmpty()) {
      Json counts = new Json();
      links.forEach(link -> counts.put(link.name(), link.count()));
      json.put("links", counts);
    }
    accounts.ifPresent(it -> json.put("trades", it.trades()));
    json.put("rate", pace.rate())
        .put("rateChosen", pace.isChosen())
        .put("measuredRate", rounded(load.measuredRate()))
        .put("latencyMicros", Latencies.json(load.latencies()))
        .put("saturated", saturation.isSaturated())
        .put("latePercent", rounded(saturation.latePercent()))
        .put("runQueueMicros", runQueue.isKnown() ? json(runQueue) : "unknown")
        .put("warmUp", pace.unmeasuredCount())
        .put("failovers", failovers.stream().map(each -> json(each, site)).toList())
        .put("faults", faults.stream().map(FaultGap::json).toList())
        .put("stateChanged", hasStateChanged())
        .put("falseSuspicions", falseSuspicions);
    components.get(0).addTo(json);
    return json.put("seed", seed).put("ok", isOk()).put("problems", problems());
  }

  private static Json json(RunQueueLatency waits) {
    return new Json().put("p99", rounded(waits.p99Micros())).put("max", rounded(waits.maxMicros()));
  }

  private static Json json(FailoverGap each, PairSite site) {
    Kill kill = each.failover().kill();
    return new Json()
        .put("killed", site.titleOf(kill.process()))
        .put("role", kill.role())
        .put("byHand", kill.isExternal())
        .put("killedAtNs", each.failover().killedAtNs())
        .put("suspectedMicros", rounded(each.suspectedMicros()))
        .put("grantedMicros", rounded(each.grantedMicros()))
        .put("firstAnswerMicros", rounded(each.firstAnswerMicros()))
        .put("gapMicros", rounded(each.gapMicros()))
        .put("rejoinMillis", rounded(each.rejoinMillis()));
  }

  private static Double rounded(Double value) {
    return value == null ? null : Double.valueOf(Math.round(value * 10) / 10.0);
  }
}
