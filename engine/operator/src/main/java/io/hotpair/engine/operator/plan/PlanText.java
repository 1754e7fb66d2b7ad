package io.hotpair.engine.operator.plan;

import java.util.Locale;
import java.util.Map;

/** Explains the models' results for readers who are not reliability engineers. */
final class PlanText {
  private final StringBuilder text = new StringBuilder();
  private final HotSystem system;
  private final Formulas formulas;
  private final Formulas moreFormulas;
  private final Availability availability;
  private final Availability moreAvailability;

  PlanText(Plan plan) {
    system = plan.system();
    formulas = plan.formulas();
    availability = Availability.of(system);
    int more = system.replicas() + 1;
    moreFormulas = new Formulas(formulas.components(), formulas.probability(), more);
    moreAvailability = Availability.of(system.withReplicas(more));
  }

  String text() {
    text.setLength(0);
    addAssumptions();
    addModels();
    addFormulas();
    addOutages();
    return text.toString();
  }

  private void addAssumptions() {
    add(
        """
        %s, replicated on %s; %s.
        A host fails every %s and is repaired in %s.
        A watchdog's host fails every %s and is repaired in %s.
        A failover takes %s. %s %% of host failures hit all hosts at once.

        """,
        Words.counted(formulas.components(), "component"),
        Words.counted(system.replicas(), "host"),
        system.watchdogs() == 1
            ? "the watchdog on a separate host"
            : system.watchdogs() + " watchdogs on separate hosts",
        Words.duration(system.host().mtbfS()),
        Words.duration(system.host().repairS()),
        Words.duration(system.watchdog().mtbfS()),
        Words.duration(system.watchdog().repairS()),
        Words.duration(system.failoverS()),
        Words.decimal(system.commonShare() * 100));
  }

  private void addModels() {
    addModel(
        "",
        "",
        Words.counted(formulas.replicas(), "replica"),
        Words.counted(moreFormulas.replicas(), "replica"));
    addModel(
        "simple",
        "R = (1 - p)^(n*r)",
        Words.decimal(formulas.simpleReliability()),
        Words.decimal(moreFormulas.simpleReliability()));
    addModel(
        "standard",
        "R = (1 - p^r)^n",
        Words.decimal(formulas.standardReliability()),
        Words.decimal(moreFormulas.standardReliability()));
    addModel(
        "with repair",
        "availability",
        Words.availability(availability.unavailability()),
        Words.availability(moreAvailability.unavailability()));
    addModel(
        "",
        "downtime per year",
        Words.duration(availability.secondsAYear()),
        Words.duration(moreAvailability.secondsAYear()));
  }

  private void addModel(String name, String what, String now, String more) {
    add("%-13s%-28s%-17s%s\n", name, what, now, more);
  }

  private void addFormulas() {
    add(
        """

        SIMPLE: the chance that no replica fails on a given day, each with p = %s. MTBF = 1/p =
        %s days, MTTR = 1/(1 - p)^(n*r) = %s days. This model is wrong for replicas, because one
        more replica lowers its reliability. It holds only if every replica is needed. Its MTBF is
        that of one replica, whatever n and r are, and its MTTR ignores the repair time.

        STANDARD: the chance that each component keeps a replica through the day. Replicas are in
        parallel (one is enough), components in series (all are needed). It assumes that
        replicas fail independently, and ignores repairs.
        """,
        Words.decimal(formulas.probability()),
        Words.decimal(formulas.simpleMtbf()),
        Words.decimal(formulas.simpleMttr()));
    if (formulas.components() > 1) {
      add(
          "Here a host failure takes down its replica of every component: R = 1 - p^r = %s.\n",
          Words.decimal(formulas.sharedHostsReliability()));
    }
  }

  private void addOutages() {
    add(
        """

        WITH REPAIR: a Markov chain of hosts and watchdogs that fail and are repaired. %s:

        """,
        Words.counted(availability.nines(), "nine"));
    addOutage("cause of downtime", "how often", "for", "per year");
    for (Map.Entry<Outage, Availability.Share> each : availability.outages().entrySet()) {
      Availability.Share share = each.getValue();
      if (share.timesAYear() > 0) {
        addOutage(
            each.getKey().event(),
            Words.frequency(share.timesAYear()),
            Words.duration(share.secondsAYear() / share.timesAYear()),
            Words.duration(share.secondsAYear()));
      }
    }
    Outage greatest = availability.greatest();
    add("\nLargest cause: %s. Remedy: %s.\n", greatest.event(), greatest.remedy());
  }

  private void addOutage(String event, String often, String each, String inAYear) {
    add("  %-44s%-24s%-10s%s\n", event, often, each, inAYear);
  }

  private void add(String format, Object... values) {
    text.append(String.format(Locale.ROOT, format, values));
  }
}
