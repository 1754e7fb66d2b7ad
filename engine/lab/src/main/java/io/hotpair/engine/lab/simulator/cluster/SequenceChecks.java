package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.lab.simulator.base.Violation;

/**
 * Compares the client sequences of a node's sequencing thread with its replicated state, whenever
 * every record is applied. A wrong number loses or repeats an operation only if the node becomes
 * primary before the session's next record corrects it, which few runs would show.
 */
final class SequenceChecks {
  private SequenceChecks() {}

  static void afterDutyCycle(SimNode node) {
    Node pipeline = node.pipeline();
    OperationRing ring = pipeline.ring();
    if (ring.applied().get() < ring.lastPublished()
        || pipeline.applied() != node.journal().lastSequence()) {
      return;
    }
    ClientSequences sequences = ring.clientSequences();
    for (Session session : pipeline.replicated().sessions()) {
      long last = sequences.last(session.id());
      if (session.isRemote() && !agrees(session, last)) {
        throw new Violation(
            "sequences-follow-the-journal",
            node.name()
                + " counts "
                + last
                + " operations of session "
                + session.id()
                + ", but has applied "
                + session.lastClientSequence());
      }
    }
  }

  private static boolean agrees(Session session, long last) {
    boolean rejectsOperations = session.hasLostName() || session.isClosedByService();
    // The sequencing thread learns a name's client sequence only from the client's next request.
    boolean isResuming = last == 0 && !session.name().isEmpty();
    return last == session.lastClientSequence() || rejectsOperations || isResuming;
  }
}
