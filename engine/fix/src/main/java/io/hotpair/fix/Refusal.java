package io.hotpair.fix;

/** Signals that a message must be answered with a session-level Reject. */
final class Refusal extends Exception {
  private static final long serialVersionUID = 1;

  private final int tag;
  private final int reason;

  /**
   * Creates a refusal.
   *
   * @param tag the tag of the invalid field, or 0 if no single field is at fault
   * @param reason the SessionRejectReason
   * @param text a human-readable explanation
   */
  Refusal(int tag, int reason, String text) {
    super(text, null, false, false);
    this.tag = tag;
    this.reason = reason;
  }

  int tag() {
    return tag;
  }

  int reason() {
    return reason;
  }
}
