package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ports.HostConditions;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.ProducerQueues;
import io.hotpair.engine.kernel.node.sessions.InProcessClients;
import io.hotpair.engine.kernel.node.sessions.RingIngress;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.pipeline.NamedIngress;
import io.hotpair.engine.session.SessionName;

/** Opens and ends the sessions of the clients in a node's own process. */
public final class InProcessSessions {
  private final OperationRing ring;
  private final ProducerQueues producers;
  private final SharedRole sharedRole;
  private final HostConditions host;
  private final InProcessClients clients;
  private final int window;

  InProcessSessions(
      OperationRing ring,
      ProducerQueues producers,
      SharedRole sharedRole,
      HostConditions host,
      InProcessClients clients,
      int window) {
    this.ring = ring;
    this.producers = producers;
    this.sharedRole = sharedRole;
    this.host = host;
    this.clients = clients;
    this.window = window;
  }

  /**
   * Creates an ingress for a client in this process.
   *
   * @param sessionId a negative number that no other client uses.
   * @param answers the client's callbacks, which are called on the apply thread.
   * @param wake an action that wakes the sequencing thread, which may be blocked waiting for
   *     datagrams.
   */
  public InProcessIngress open(long sessionId, InProcessAnswers answers, Runnable wake) {
    return new RingIngress(ring, producers, sharedRole, host, clients, sessionId, answers, wake);
  }

  /**
   * Creates an ingress for a client in this process whose session has a durable name. The other
   * parameters are the same as for {@link #open}.
   */
  public NamedIngress openNamed(
      long sessionId, SessionName name, InProcessAnswers answers, Runnable wake) {
    return new RingIngress(ring, producers, sharedRole, host, clients, sessionId, answers, wake)
        .named(name, window, answers);
  }

  /** Returns whether an in-process operation is still waiting for its callback. Thread-safe. */
  public boolean hasPending() {
    return clients.hasPending();
  }

  /**
   * Reports each pending in-process operation to its client as dropped or unknown. Call this after
   * the node's threads have stopped.
   */
  public void end() {
    sharedRole.stop();
    clients.end(ring);
  }
}
