package io.hotpair.engine.drill;

import io.hotpair.engine.drill.proof.ClientEvidence;
import io.hotpair.engine.drill.proof.LinkProof;
import io.hotpair.engine.harness.PairSite;
import io.hotpair.engine.harness.load.Latencies;
import io.hotpair.engine.harness.load.LoadPlan;
import io.hotpair.engine.harness.load.LoadResult;
import io.hotpair.engine.harness.runqueue.RunQueueLatency;
import io.hotpair.engine.report.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Whether a drill proved what it should: everything that is wrong with the evidence, in words. */
public record Verdict(Evidence evidence, List<String> problems) {
  private static final double MICROS_PER_S = 1e6;
  private static final double STARVED_S = 1;

  static Verdict of(Evidence evidence) {
    List<String> problems = new ArrayList<>(evidence.troubles());
    Verdict verdict = new Verdict(evidence, problems);
    problems.addAll(verdict.counts().problems());
    evidence.components().forEach(component -> problems.addAll(component.problems()));
    evidence.links().forEach(link -> problems.addAll(link.problems()));
    evidence.accounts().ifPresent(accounts -> problems.addAll(accounts.problems()));
    verdict.judgeFailovers();
    verdict.judgeFaults();
    evidence.outputs().ifPresent(outputs -> problems.addAll(outputs.problems()));
    verdict.judgeMachine();
    return verdict;
  }

  /** Nodes and clients that stand still for want of a core explain much of what is wrong. */
  private void judgeMachine() {
    double longestS = evidence.runQueue().maxMicros() / MICROS_PER_S;
    if (!problems.isEmpty() && longestS >= STARVED_S) {
      problems.add(
          String.format(
              Locale.ROOT,
              "meanwhile a node or a client waited %.1f s for a core: see what else runs on this"
                  + " machine, and whether threads spin (hotpair.idle)",
              longestS));
    }
  }

  private void judgeFailovers() {
    int planned = 0;
    for (FailoverGap each : evidence.failovers()) {
      Failover failover = each.failover();
      planned += failover.kill().isByHand() ? 0 : 1;
      String process = failover.kill().process();
      unless(
          failover.isOfNobody() || failover.grantedAtNs() != Failover.NEVER,
          "no view was granted after " + process + " was killed");
      unless(failover.isOver(), process + " did not come back to its place after it was killed");
    }
    unless(
        planned == evidence.plannedKills(),
        planned + " of " + evidence.plannedKills() + " kills could be done before the flow ended");
  }

  private void judgeFaults() {
    int done = evidence.faults().size();
    unless(
        done == evidence.plannedFaults(),
        done
            + " of "
            + evidence.plannedFaults()
            + " faults could be done, and were got over, before the flow ended");
    for (ClientEvidence other : evidence.clients().subList(1, evidence.clients().size())) {
      unless(other.offered() > 0, "a client offered nothing");
      unless(other.mismatched() == 0, "another client's answers differ: " + other.firstMismatch());
    }
    evidence
        .misplaced()
        .ifPresent(what -> problems.add("the history is not linearizable: " + what));
  }

  private void unless(boolean condition, String problem) {
    if (!condition) {
      problems.add(problem);
    }
  }

  public boolean isOk() {
    return problems.isEmpty();
  }

  /** Of the first client what it offered and was answered, of all of them what went wrong. */
  public ClientEvidence counts() {
    return evidence.clients().stream().reduce(ClientEvidence::with).orElseThrow();
  }

  /** For people, line by line. */
  List<String> summary() {
    List<String> lines = new ArrayList<>(List.of(counts().text()));
    evidence.outputs().ifPresent(outputs -> lines.add(outputs.text()));
    List<String> links = evidence.links().stream().map(LinkProof::text).toList();
    if (!links.isEmpty()) {
      lines.add("over links: " + String.join(", ", links));
    }
    evidence.accounts().ifPresent(accounts -> lines.add(accounts.text()));
    LoadResult load = evidence.load();
    lines.add(
        String.format(
            Locale.ROOT,
            "latency at %,.0f/s, from the intended sending: p50 %,.0f µs  p99 %,.0f µs  p99.9 %,.0f"
                + " µs  max %,.0f µs",
            load.measuredRate(),
            load.latencyMicros(50),
            load.latencyMicros(99),
            load.latencyMicros(99.9),
            load.latencyMicros(100)));
    lines.add(
        "of it waiting for a core, which is the machine's part: " + evidence.runQueue().text());
    evidence.components().forEach(component -> lines.add(component.text()));
    if (counts().uncompared() > 0) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%,d answers could not be compared: their records were pruned, and the reference run"
                  + " began with a snapshot",
              counts().uncompared()));
    }
    return lines;
  }

  /** For machines; the site is that of the component that clients talk to. */
  Json json(DrillPlan plan, PairSite site) {
    Json json = counts().json();
    evidence.outputs().ifPresent(outputs -> json.put("outputs", outputs.json()));
    if (!evidence.links().isEmpty()) {
      Json links = new Json();
      evidence.links().forEach(link -> links.put(link.name(), link.count()));
      json.put("links", links);
    }
    evidence.accounts().ifPresent(accounts -> json.put("trades", accounts.trades()));
    json.put("rate", plan.rate())
        .put("measuredRate", rounded(evidence.load().measuredRate()))
        .put("latencyMicros", Latencies.json(evidence.load().latencies()))
        .put(
            "runQueueMicros", evidence.runQueue().isKnown() ? json(evidence.runQueue()) : "unknown")
        .put("warmUp", LoadPlan.of(plan.count(), plan.rate()).warmUpCount())
        .put("failovers", evidence.failovers().stream().map(each -> json(each, site)).toList())
        .put("falseSuspicions", evidence.falseSuspicions());
    evidence.components().get(0).addTo(json);
    return json.put("seed", plan.seed()).put("ok", isOk()).put("problems", problems);
  }

  private static Json json(RunQueueLatency waits) {
    return new Json().put("p99", rounded(waits.p99Micros())).put("max", rounded(waits.maxMicros()));
  }

  private static Json json(FailoverGap each, PairSite site) {
    Kill kill = each.failover().kill();
    return new Json()
        .put("killed", site.titleOf(kill.process()))
        .put("role", kill.role())
        .put("byHand", kill.isByHand())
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
