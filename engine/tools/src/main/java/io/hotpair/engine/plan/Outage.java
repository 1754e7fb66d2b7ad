package io.hotpair.engine.plan;

/** Why clients get no answers. */
public enum Outage {
  /** Until the death is noticed and the others go on. */
  FAILOVER("a host fails, and another takes over", "a shorter failover"),
  /** Nobody may drop the dead replica from the view. */
  NO_WATCHDOG("a host fails while no watchdog is active", "another watchdog"),
  /** The last one has operations that no other has. */
  NO_REPLICA("the last host fails before a repair", "faster host repairs"),
  /** Power, network, or an operation that no replica can apply. */
  ALL_HOSTS("all hosts fail at once", "hosts that share less infrastructure");

  private final String event;
  private final String remedy;

  Outage(String event, String remedy) {
    this.event = event;
    this.remedy = remedy;
  }

  String event() {
    return event;
  }

  String remedy() {
    return remedy;
  }
}
