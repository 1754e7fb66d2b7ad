package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.node.membership.ReplicaAdmission;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.pipeline.Pipeline;
import io.hotpair.engine.kernel.node.pipeline.RulesVersionTracker;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.sbe.RecordKind;

/**
 * Adds a joining replica to the view, on the primary. {@link ReplicaAdmission} decides on the next
 * step, and this class writes the record or sends the request (P8 b and c). Used on the sequencing
 * thread.
 */
final class Admitter {
  private final ReplicaProtocol protocol;
  private final SlotPublisher publisher;
  private final RulesVersionTracker rules;
  private final PeerOutput output;

  Admitter(ReplicaProtocol protocol, Pipeline pipeline, PeerOutput output) {
    this.protocol = protocol;
    this.output = output;
    publisher = pipeline.publisher();
    rules = pipeline.rules();
  }

  void onTick(long nowNs) {
    ReplicaAdmission newcomers = protocol.newcomers();
    long version = protocol.view().version();
    switch (protocol.nextForNewcomer(nowNs)) {
      case NOTHING -> {
        // No replica is close enough, or the last step is still in progress.
      }
      case ADMIT -> {
        Member newcomer = newcomers.newcomer();
        if (rules.isApplicableTo(newcomer.nodeId(), newcomer.incarnation())
            && publisher.admit(RecordKind.ADMIT, version, newcomer)) {
          newcomers.onAdmitted(nowNs);
        }
      }
      case ASK ->
          output.send(new PeerMessage.AdmitRequest(protocol.self(), version, newcomers.newcomer()));
      case CANCEL -> {
        if (cancel(version, newcomers.newcomer())) {
          newcomers.onCancelled();
        }
      }
    }
  }

  /** Publishes a record that cancels an Admit record. Returns false if the ring is full. */
  boolean cancel(long version, Member newcomer) {
    return publisher.admit(RecordKind.CANCEL_ADMIT, version, newcomer);
  }
}
