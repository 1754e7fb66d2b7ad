package io.hotpair.engine.internal.counters;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The names of all counters. Their labels must not change, because other builds read them, and the
 * keys of {@code status --json} derive from them.
 */
public enum CounterName {
  ROLE("role"),
  VIEW_VERSION("version"),
  EPOCH("epoch"),
  APPENDED("held"),
  COMMITTED("committed"),
  APPLIED("applied"),
  WATCHDOG_SILENT_NS("watchdog silent ns"),
  FIRST_SEQUENCE("first sequence in the journal"),
  FIRST_OUTPUT("first output in the log"),
  SNAPSHOT_SEQUENCE("sequence of the newest snapshot"),
  DISK_FREE_BYTES("disk free bytes"),
  DISK_LOW("disk low"),
  MEMBERS("members of the view"),
  CONFIGURED_NODES("nodes of the pair"),
  UPDATED_AT_NS("turned at ns"),
  DISK_WAITS_SINCE_NS("disk waits since ns"),
  STATE("state"),
  HOTPAIR_RULES("rules of hotpair"),
  SERVICE_RULES("rules of the service"),
  SESSIONS("sessions"),
  SUBSCRIBERS("followers"),
  OUTPUTS("outputs"),
  SNAPSHOT_FAILURES("snapshot failures"),
  SNAPSHOT_FAILING("snapshot failing"),
  FAILING_STORAGE_TASKS("failing storage tasks"),
  PRIMARY_SILENT_NS("primary silent ns"),
  WARM("warm"),
  MEMBERS_SILENT_NS("members silent ns"),
  CLUSTER_COMMITTED("committed in the cluster"),
  CLOCK_OFFSET_NS("clock offset ns"),
  STALLED_NS("stalled ns"),
  TASK_STALLED_NS("task stalled ns"),
  PRIMARY_NODE("primary node"),
  VIEW_CHANGES("view changes"),
  SUSPICIONS("suspicions"),
  FALSE_SUSPICIONS("false suspicions"),
  OWN_STALLS("own stalls"),
  REGISTER_FSYNC_MAX_NS("register force max ns"),
  STANDBY("stands by"),
  WIRE_VERSION("wire version"),
  INCARNATION("incarnation"),
  SILENT_NS("silent ns"),
  TIMEOUT_NS("patience ns"),
  SILENCE_MAX_NS("silence max ns"),
  SUSPECTED("suspected"),
  MEMBER("member"),
  HELD_OUTPUTS("held outputs"),
  CLOCK_AHEAD_NS("clock ahead ns"),
  CLOCK_UNCERTAINTY_NS("clock uncertainty ns"),
  TIME_AHEAD_NS("time ahead ns"),
  NAKS_SENT("naks sent"),
  NAKS_RECEIVED("naks received"),
  BURSTS_SENT("bursts sent"),
  REJECTED_DATAGRAMS("rejected datagrams"),
  INACTIVE("inactive"),
  ACTIVE_SITE("active site"),
  SITE_PHASE("site phase"),
  SITE_LAG("site lag"),
  SITE_LAG_NS("site lag ns"),
  SITE_ROUND_TRIP_NS("site round trip ns"),

  // A reader derives these from the others. Only a link's lag has its own counter.
  LAG("lag"),
  DISK_WAIT_NS("disk wait ns"),
  CLUSTER_TIME_US("cluster time us");

  private final String label;

  CounterName(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }

  /** The result is empty for a counter that only a newer build has. */
  public static Optional<CounterName> of(String label) {
    return Stream.of(values()).filter(name -> name.label.equals(label)).findFirst();
  }
}
