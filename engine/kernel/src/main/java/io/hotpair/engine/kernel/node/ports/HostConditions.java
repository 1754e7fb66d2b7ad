package io.hotpair.engine.kernel.node.ports;

import java.util.function.Supplier;

/**
 * What the runtime reports about a node's host: disk space, room for clients, and the warm-up. The
 * kernel cannot observe these itself. Thread-safe.
 */
public final class HostConditions {
  private volatile String whyIntakeIsStopped;
  private volatile boolean hasSpaceForLinks = true;
  private volatile Supplier<String> clientRefusalReason = () -> null;
  private volatile boolean isWarm;

  /**
   * Pauses the intake of operations, for example because the disk is nearly full.
   *
   * @param why the reason that is sent to clients, or null to resume intake.
   */
  public void stopIntake(String why) {
    whyIntakeIsStopped = why;
  }

  /** Returns the reason why intake is paused, or null if it is not paused. */
  public String whyIntakeIsStopped() {
    return whyIntakeIsStopped;
  }

  /** Returns whether intake is paused. */
  public boolean isIntakeStopped() {
    return whyIntakeIsStopped != null;
  }

  /** Sets whether links may add operations, which they do while intake is paused. */
  public void hasSpaceForLinks(boolean hasSpace) {
    hasSpaceForLinks = hasSpace;
  }

  public boolean hasSpaceForLinks() {
    return hasSpaceForLinks;
  }

  /**
   * Sets the check for whether new clients must be refused.
   *
   * @param reason a supplier of the reason for the refusal, including the remedy. It returns null
   *     if there is room for another client.
   */
  public void limitClients(Supplier<String> reason) {
    clientRefusalReason = reason;
  }

  /**
   * Returns why new clients are refused, including the remedy. Returns null if there is room for
   * another client.
   */
  public String clientRefusalReason() {
    return clientRefusalReason.get();
  }

  /** Notes that the warm-up has finished, or that the node has no warm-up. */
  public void onWarm() {
    isWarm = true;
  }

  public boolean isWarm() {
    return isWarm;
  }
}
