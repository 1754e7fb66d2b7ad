package io.hotpair.testing;

/** Timeouts for the clusters that tests start. */
public final class TestTimeouts {
  /**
   * The failure-detection timeout for a test that relies on the nodes' roles. A busy machine can
   * pause a process for longer than the default timeout, and the watchdog then changes the view. A
   * killed node is still detected at once, through its liveness connection.
   */
  public static final long FAILURE_DETECTION_US = 5_000_000;

  private TestTimeouts() {}
}
