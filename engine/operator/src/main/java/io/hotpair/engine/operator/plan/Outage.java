package io.hotpair.engine.operator.plan;

/** A cause of downtime. */
public enum Outage {
  /** The time to detect a failure and fail over. */
  FAILOVER("a host fails, and another takes over", "a shorter failover"),
  /** No watchdog is available to remove a failed replica from the view. */
  NO_WATCHDOG("a host fails while no watchdog is active", "another watchdog"),
  /** The last replica fails, and no other replica has its latest operations. */
  NO_REPLICA("the last host fails before a repair", "faster host repairs"),
  /**
   * A common failure, such as a loss of power or network, or an operation that no replica can
   * apply.
   */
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
