package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.client.ClientWire;
import io.hotpair.engine.kernel.client.Subscription;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.transport.sbe.AnswerStatus;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A client that breaks the session protocol, as a faulty library would. The nodes must ignore or
 * refuse its requests, and keep serving the other clients.
 */
final class FaultyClient {

  private final ClientWire wire;
  private final long id;
  private final int oversizedLength;
  private final SimRandom random;

  FaultyClient(ClientWire wire, long id, int operationLimit, SimRandom random) {
    oversizedLength = 2 * operationLimit + 1; // a late incident may double the limit
    this.wire = wire;
    this.id = id;
    this.random = random;
    wire.bind(RunParameters.CLUSTER_ID);
  }

  /** Checks a message that a node has sent to any connection of this client's process. */
  void onMessage(AnswerStatus status, long recipientId) {
    boolean isServed =
        status == AnswerStatus.OK
            || status == AnswerStatus.QUERY_ANSWERED
            || status == AnswerStatus.OUTPUT_PACK;
    if (recipientId == id && isServed) {
      throw new Violation("misuse-is-refused", "a faulty client receives " + status);
    }
  }

  void poll() {
    wire.poll(Integer.MAX_VALUE);
  }

  void sendOne(OutputMerge.Taker taker) {
    UnsafeBuffer oversized = new UnsafeBuffer(new byte[oversizedLength]);
    wire.openSession(id);
    switch (random.below(9)) {
      case 0 -> wire.offer(id, 1, oversized, 0, oversizedLength);
      case 1 -> wire.query(id, 1, 0, false, null, oversized, oversizedLength);
      case 2 -> wire.openSession(-id);
      case 3 ->
          wire.follow(new Subscription.Request(id, 0, -1, "unknown"), new OutputMerge(0, 0, taker));
      case 4 -> name(random.happens(0.5) ? NameAction.RESUME : NameAction.RELEASE, "client-1.0", 0);
      case 5 -> name(NameAction.NULL_VAL, "faulty", 0);
      case 6 -> name(NameAction.OPEN, "", random.between(-1, 0));
      default -> name(NameAction.OPEN, "faulty-" + id + "-" + random.below(2), 0); // two names
    }
  }

  private void name(NameAction action, String name, long lastApplied) {
    wire.name(id, new NameRequest(action, name, 0, id, lastApplied));
  }
}
