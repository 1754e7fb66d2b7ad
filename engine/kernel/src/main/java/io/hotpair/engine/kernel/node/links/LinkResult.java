package io.hotpair.engine.kernel.node.links;

/**
 * The result of an operator's request about a link. The sequencing thread sets it once, and the
 * requester polls it. Thread-safe.
 */
public final class LinkResult {
  /** How a request has ended. */
  public enum Outcome {
    PENDING,
    DONE,
    /** Nothing was changed. */
    REFUSED,
    /** The move was sequenced, and may or may not be committed. */
    UNKNOWN
  }

  private volatile Outcome outcome = Outcome.PENDING;
  private volatile boolean isAbandoned;
  private LinkPlan plan;
  private String reason;

  public Outcome outcome() {
    return outcome;
  }

  /** Returns the plan that was made or carried out. Call this once the outcome is DONE. */
  public LinkPlan plan() {
    return plan;
  }

  /** Returns why the request was refused. Call this once the outcome is REFUSED. */
  public String reason() {
    return reason;
  }

  /** Keeps the request from starting. One that has started may still take effect. */
  public void abandon() {
    isAbandoned = true;
  }

  boolean isAbandoned() {
    return isAbandoned;
  }

  void onDone(LinkPlan done) {
    plan = done;
    outcome = Outcome.DONE;
  }

  void refuse(String why) {
    reason = why;
    outcome = Outcome.REFUSED;
  }

  void onUnknown() {
    outcome = Outcome.UNKNOWN;
  }
}
