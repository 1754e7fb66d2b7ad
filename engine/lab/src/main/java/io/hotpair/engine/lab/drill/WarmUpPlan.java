package io.hotpair.engine.lab.drill;

/**
 * How a drill warms up before it measures latency and injects faults.
 *
 * @param seconds the time limit for the nodes' own warm-up, and again for the warm-up load. 0 means
 *     no warm-up.
 * @param choosesRate whether the drill may run below the planned rate if the machine cannot hold it
 * @param isCountFixed whether a drill at a lower rate still sends all planned operations. Otherwise
 *     it sends fewer, so that it takes no longer.
 */
public record WarmUpPlan(long seconds, boolean choosesRate, boolean isCountFixed) {
  /** No warm-up. The drill runs at the planned rate. */
  public static final WarmUpPlan NONE = new WarmUpPlan(0, false, true);

  boolean isEnabled() {
    return seconds > 0;
  }
}
