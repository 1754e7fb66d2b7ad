package io.hotpair.engine.plan;

import io.hotpair.engine.report.Json;

/** How reliable a system is, by three models; its components must all work. */
public record Plan(int components, HotSystem system) {
  private static final double DAY_S = 86_400;

  /** The two formulas, for a day. */
  Formulas formulas() {
    return new Formulas(components, DAY_S / system.host().mtbfS(), system.replicas());
  }

  /** All results, explained for people. */
  public String text() {
    return new PlanText(this).text();
  }

  /** A picture of availability over replicas and repair time, as an SVG document. */
  public String svg() {
    return new PlanChart(system).svg();
  }

  /** All results for machines, as one JSON object on a line. */
  public String json() {
    Formulas formulas = formulas();
    return new Json()
        .put("components", components)
        .put("replicas", system.replicas())
        .put("probability", formulas.probability())
        .put("hostMtbfSeconds", system.host().mtbfS())
        .put("hostRepairSeconds", system.host().repairS())
        .put("watchdogs", system.watchdogs())
        .put("watchdogMtbfSeconds", system.watchdog().mtbfS())
        .put("watchdogRepairSeconds", system.watchdog().repairS())
        .put("commonShare", system.commonShare())
        .put("failoverSeconds", system.failoverS())
        .put("simpleReliability", formulas.simpleReliability())
        .put("simpleMtbfDays", formulas.simpleMtbf())
        .put("simpleMttrDays", formulas.simpleMttr())
        .put("standardReliability", formulas.standardReliability())
        .put("sharedHostsReliability", formulas.sharedHostsReliability())
        .put("repairable", availability(Availability.of(system)))
        .put(
            "oneMoreReplica",
            availability(Availability.of(system.withReplicas(system.replicas() + 1))))
        .toString();
  }

  private static Json availability(Availability availability) {
    return new Json()
        .put("availability", 1 - availability.unavailability())
        .put("nines", availability.nines())
        .put("downtimeSecondsAYear", availability.secondsAYear())
        .put("greatest", availability.greatest().name())
        .put("outages", Json.of(availability.outages(), Availability.Share::json));
  }
}
