package io.hotpair.engine.kernel.watchdog.suspicion;

/**
 * The watchdog's timing settings. Durations are in nanoseconds. The setters are fluent, the getters
 * document each setting, and {@link #conclude()} validates them. The defaults suit an ordinary
 * shared machine. On a server with pinned cores, a floor of a few milliseconds is appropriate.
 */
public final class WatchdogTimings {
  private long heartbeatIntervalNs = 200_000;
  private long patienceFloorNs = 20_000_000;
  private long patienceCeilingNs = 100_000_000;
  private double patienceMargin = 2.0;
  private double patienceQuantile = 0.99999;
  private long patienceWindowNs = 10_000_000_000L;
  private long learningNs = 5_000_000_000L;
  private long settlingNs = 1_000_000_000L;
  private long startPatienceNs = 3_000_000_000L;
  private long ownStallNs = 1_000_000;
  private double disagreeFactor = 2.0;
  private long penaltyDecayNs = 5_000_000_000L;
  private long progressTimeoutNs = 1_000_000_000L;
  private long tellIntervalNs = 1_000_000;
  private long keepAliveIntervalNs = 10_000_000;
  private long noteIntervalNs = 1_000_000_000L;
  private long takeoverPatienceNs = 1_000_000_000L;
  private long warmUpNs = 500_000_000;
  private boolean suspectsSilence = true;

  /**
   * Validates the settings and the relations between them.
   *
   * @throws IllegalArgumentException if a constraint is violated; the message names the settings,
   *     their values and the constraint
   */
  public WatchdogTimings conclude() {
    positive("heartbeatIntervalNs", heartbeatIntervalNs);
    positive("patienceWindowNs", patienceWindowNs);
    notBelow("learningNs", learningNs, "0", 0);
    notBelow("settlingNs", settlingNs, "0", 0);
    positive("penaltyDecayNs", penaltyDecayNs);
    positive("tellIntervalNs", tellIntervalNs);
    positive("takeoverPatienceNs", takeoverPatienceNs);
    notBelow("ownStallNs", ownStallNs, "twice heartbeatIntervalNs", 2 * heartbeatIntervalNs);
    notBelow("patienceFloorNs", patienceFloorNs, "twice ownStallNs", 2 * ownStallNs);
    notBelow("patienceCeilingNs", patienceCeilingNs, "patienceFloorNs", patienceFloorNs);
    notBelow("startPatienceNs", startPatienceNs, "patienceCeilingNs", patienceCeilingNs);
    notBelow("keepAliveIntervalNs", keepAliveIntervalNs, "tellIntervalNs", tellIntervalNs);
    if (progressTimeoutNs != 0) {
      notBelow("progressTimeoutNs", progressTimeoutNs, "patienceFloorNs", patienceFloorNs);
    }
    atLeastOne("patienceMargin", patienceMargin);
    atLeastOne("disagreeFactor", disagreeFactor);
    if (!(patienceQuantile >= 0.5 && patienceQuantile <= 1.0)) {
      throw new IllegalArgumentException(
          "patienceQuantile " + patienceQuantile + " must be from 0.5 to 1");
    }
    return this;
  }

  private static void positive(String name, long value) {
    if (value <= 0) {
      throw new IllegalArgumentException(name + " " + value + " must be above 0");
    }
  }

  private static void atLeastOne(String name, double value) {
    if (!(value >= 1.0 && value <= 1_000.0)) {
      throw new IllegalArgumentException(name + " " + value + " must be from 1 to 1000");
    }
  }

  private static void notBelow(String name, long value, String otherName, long other) {
    if (value < other) {
      throw new IllegalArgumentException(
          name + " " + value + " must not be below " + otherName + " (" + other + ")");
    }
  }

  public WatchdogTimings heartbeatIntervalNs(long value) {
    heartbeatIntervalNs = value;
    return this;
  }

  /** Returns the interval between a node's heartbeats. The default is 200 µs. */
  public long heartbeatIntervalNs() {
    return heartbeatIntervalNs;
  }

  public WatchdogTimings patienceFloorNs(long value) {
    patienceFloorNs = value;
    return this;
  }

  /** Returns the minimum failure-detection timeout. The default is 20 ms. */
  public long patienceFloorNs() {
    return patienceFloorNs;
  }

  /**
   * Returns the timeout for a node whose liveness connection has closed, but whose connection has
   * also closed before without an exit. The timeout is the longest likely silence of a live node:
   * five heartbeat intervals, but at least a tenth of the minimum failure-detection timeout. The
   * lower bound exists because nodes on shared cores send only one heartbeat per millisecond.
   */
  public long endedPatienceNs() {
    return Math.max(5 * heartbeatIntervalNs, patienceFloorNs / 10);
  }

  public WatchdogTimings patienceCeilingNs(long value) {
    patienceCeilingNs = value;
    return this;
  }

  /**
   * Returns the maximum failure-detection timeout, which also applies until enough gaps have been
   * sampled. The default is 100 ms.
   */
  public long patienceCeilingNs() {
    return patienceCeilingNs;
  }

  public WatchdogTimings patienceMargin(double value) {
    patienceMargin = value;
    return this;
  }

  /**
   * Returns the factor applied to the quantile of the heartbeat gaps. The timeout is that product
   * plus one heartbeat interval. The default is 2.
   */
  public double patienceMargin() {
    return patienceMargin;
  }

  public WatchdogTimings patienceQuantile(double value) {
    patienceQuantile = value;
    return this;
  }

  /**
   * Returns the quantile of the heartbeat gaps that determines the timeout, from 0.5 to 1. The
   * default is 0.99999.
   */
  public double patienceQuantile() {
    return patienceQuantile;
  }

  public WatchdogTimings patienceWindowNs(long value) {
    patienceWindowNs = value;
    return this;
  }

  /**
   * Returns the length of the window in which gaps between heartbeats are sampled. A sample expires
   * after one to two windows. The default is 10 s.
   */
  public long patienceWindowNs() {
    return patienceWindowNs;
  }

  public WatchdogTimings learningNs(long value) {
    learningNs = value;
    return this;
  }

  /**
   * Returns how long the gaps between a process's heartbeats are sampled before its learned timeout
   * applies. Until then, the maximum timeout applies. A shorter period is unreliable: on a shared
   * machine, later gaps are often twice as long as any gap in the first two seconds. The default is
   * 5 s.
   */
  public long learningNs() {
    return learningNs;
  }

  public WatchdogTimings settlingNs(long value) {
    settlingNs = value;
    return this;
  }

  /**
   * Returns the settling period after a process joins the view for the first time. During this
   * period, the maximum timeout applies to all nodes, and gaps between heartbeats are not sampled.
   * Heartbeats may be late then, because the new member runs some code for the first time, and its
   * start may load a shared machine. The default is 1 s.
   */
  public long settlingNs() {
    return settlingNs;
  }

  public WatchdogTimings startPatienceNs(long value) {
    startPatienceNs = value;
    return this;
  }

  /**
   * Returns the timeout for a node that has sent no heartbeat since the watchdog started. The
   * default is 3 s.
   */
  public long startPatienceNs() {
    return startPatienceNs;
  }

  public WatchdogTimings ownStallNs(long value) {
    ownStallNs = value;
    return this;
  }

  /**
   * Returns how long the watchdog may receive nothing from any node before it assumes that it is
   * itself stalled. Any further silence does not count towards a node's timeout. The default is 1
   * ms.
   */
  public long ownStallNs() {
    return ownStallNs;
  }

  public WatchdogTimings disagreeFactor(double value) {
    disagreeFactor = value;
    return this;
  }

  /**
   * Returns the factor by which a silent node's timeout is extended while a peer still receives its
   * heartbeats. The default is 2.
   */
  public double disagreeFactor() {
    return disagreeFactor;
  }

  public WatchdogTimings penaltyDecayNs(long value) {
    penaltyDecayNs = value;
    return this;
  }

  /**
   * Returns the decay period of the penalty for false suspicions. The penalty halves after each
   * period without another false suspicion. The default is 5 s.
   */
  public long penaltyDecayNs() {
    return penaltyDecayNs;
  }

  public WatchdogTimings progressTimeoutNs(long value) {
    progressTimeoutNs = value;
    return this;
  }

  /**
   * Returns how long a member may make no progress, while other members do, before it is dropped. A
   * value of 0 disables the check. The default is 1 s.
   */
  public long progressTimeoutNs() {
    return progressTimeoutNs;
  }

  /**
   * Returns how long a link between two members may hold up commits. The time allows for several
   * retransmissions, and shows whether the primary still receives views.
   */
  public long linkTimeoutNs() {
    return Math.max(Math.max(patienceFloorNs, progressTimeoutNs / 16), 6 * keepAliveIntervalNs);
  }

  public WatchdogTimings tellIntervalNs(long value) {
    tellIntervalNs = value;
    return this;
  }

  /**
   * Returns the interval at which a view is resent until the node has installed it. The default is
   * 1 ms.
   */
  public long tellIntervalNs() {
    return tellIntervalNs;
  }

  public WatchdogTimings keepAliveIntervalNs(long value) {
    keepAliveIntervalNs = value;
    return this;
  }

  /**
   * Returns the interval at which an installed view is resent as the watchdog's heartbeat. The
   * default is 10 ms.
   */
  public long keepAliveIntervalNs() {
    return keepAliveIntervalNs;
  }

  public WatchdogTimings noteIntervalNs(long value) {
    noteIntervalNs = value;
    return this;
  }

  /**
   * Returns the interval at which the register records the members' positions. The default is 1 s.
   */
  public long noteIntervalNs() {
    return noteIntervalNs;
  }

  public WatchdogTimings takeoverPatienceNs(long value) {
    takeoverPatienceNs = value;
    return this;
  }

  /**
   * Returns the takeover timeout. A standby watchdog takes over once all members of the view have
   * received nothing from the active watchdog for this long. The default is 1 s.
   */
  public long takeoverPatienceNs() {
    return takeoverPatienceNs;
  }

  /** Sets {@link #warmUpNs()}. */
  public WatchdogTimings warmUpNs(long value) {
    warmUpNs = value;
    return this;
  }

  /** Returns the longest time that a starting watchdog warms up. The default is 500 ms. */
  public long warmUpNs() {
    return warmUpNs;
  }

  /** Sets whether silence alone makes a running node suspected. A debugger silences a node. */
  public WatchdogTimings suspectsSilence(boolean value) {
    suspectsSilence = value;
    return this;
  }

  boolean suspectsSilence() {
    return suspectsSilence;
  }
}
