package io.hotpair.engine.operator.plan;

import io.hotpair.engine.report.Json;

/**
 * Estimates a system's reliability with three models. The system counts as available only while all
 * of its components are available.
 */
public record Plan(int components, HotSystem system) {
  private static final double DAY_S = 86_400;

  /** Returns the reliability formulas that ignore repairs, applied to a period of one day. */
  Formulas formulas() {
    return new Formulas(components, DAY_S / system.host().mtbfS(), system.replicas());
  }

  /** Returns all results as text, with explanations. */
  public String text() {
    return new PlanText(this).text();
  }

  /** Returns an SVG chart of availability by replica count and repair time. */
  public String svg() {
    return new PlanChart(system).svg();
  }

  /** Returns all results as a single-line JSON object. */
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
