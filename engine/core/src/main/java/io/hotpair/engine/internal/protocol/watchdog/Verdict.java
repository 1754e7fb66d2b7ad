package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * What the rules say to the present state.
 *
 * @param next the view to grant, null for none.
 * @param reason for the view, null for none.
 * @param nodeId whom it is about, -1 for nobody.
 * @param waitingFor nodes without which nothing is decided.
 * @param why it waits or refuses.
 */
record Verdict(
    Kind kind, View next, GrantReason reason, int nodeId, List<Integer> waitingFor, String why) {
  enum Kind {
    /** All is well. */
    KEEP,
    /** A sign of life is due before anything is decided. */
    NOT_YET,
    GRANT,
    WAIT,
    REFUSE
  }

  static final Verdict KEEP = new Verdict(Kind.KEEP, null, null, -1, List.of(), "");
  static final Verdict NOT_YET = new Verdict(Kind.NOT_YET, null, null, -1, List.of(), "");

  /** Whether nothing goes on without a node that is missing, or an operator. */
  boolean isWaiting() {
    return kind == Kind.WAIT || kind == Kind.REFUSE;
  }

  /** Why nothing is served until something else has happened; empty if it may be. */
  String whyNobodyServes() {
    return switch (kind) {
      case WAIT -> "the pair waits for nodes " + waitingFor + ", because " + why;
      case REFUSE -> "the pair waits for an operator's decision: " + why;
      case KEEP, NOT_YET, GRANT -> "";
    };
  }

  static Verdict grant(View next, GrantReason reason, int nodeId) {
    return new Verdict(Kind.GRANT, next, reason, nodeId, List.of(), "");
  }

  static Verdict waitFor(List<Integer> nodeIds, String why) {
    return new Verdict(Kind.WAIT, null, null, -1, nodeIds, why);
  }

  static Verdict refuse(String why) {
    return new Verdict(Kind.REFUSE, null, null, -1, List.of(), why);
  }
}
