package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.pipeline.NamedIngress;
import io.hotpair.engine.session.SessionName;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.sbe.RecordKind;
import org.agrona.MutableDirectBuffer;

/** Publishes an in-process client's operations directly to the ring. */
public final class RingIngress implements InProcessIngress {
  private static final long NOTHING = OperationRing.FULL;

  private final OperationRing ring;
  private final SharedRole sharedRole;
  private final InProcessClients clients;
  private final InProcessClient client;
  private final long sessionId;
  private final SlotPublisher publisher;
  private long openedInEpoch;
  private final Runnable wake;
  private long position = NOTHING;
  private int claimedLength;
  private long clientSequence;
  private boolean isClosed;
  private boolean isNameOpen;

  /**
   * Creates an ingress.
   *
   * @param sessionId a negative number that no other client uses.
   * @param answers the client's callbacks, which are called on the apply thread.
   */
  public RingIngress(
      OperationRing ring,
      SharedRole sharedRole,
      InProcessClients clients,
      long sessionId,
      InProcessAnswers answers,
      Runnable wake) {
    this.wake = wake;
    this.ring = ring;
    this.sharedRole = sharedRole;
    this.sessionId = sessionId;
    publisher = new SlotPublisher(ring);
    this.clients = clients;
    client = clients.register(sessionId, this, answers);
  }

  /**
   * Wraps this unused ingress in an ingress for a named session. After the call, use only the
   * returned ingress.
   */
  public NamedIngress named(SessionName name, int window, InProcessAnswers answers) {
    InProcessName state =
        new InProcessName(name, sessionId, window, client, answers, clients::areNamesSupported);
    client.name(state);
    return new NamedRingIngress(this, state);
  }

  /** Marks the session's name as open, and continues numbering after {@code lastApplied}. */
  void continueAfter(long lastApplied) {
    clientSequence = lastApplied;
    isNameOpen = true;
  }

  /** Publishes a name request. Returns false if the ring is full. */
  boolean publish(NameRequest request) {
    boolean isPublished = publisher.sessionName(sessionId, request);
    wake.run();
    return isPublished;
  }

  /** Returns whether this node is the primary, and no operation is claimed or unanswered. */
  boolean isIdlePrimary() {
    return position == NOTHING
        && !client.hasPending()
        && sharedRole.sequencingEpoch() != 0
        && !sharedRole.isStopped();
  }

  void requireClaimable(int length) {
    if (length < 0 || length > ring.maxPayloadLength()) {
      throw new IllegalArgumentException(
          "the operation has " + length + " bytes, but must have 0 to " + ring.maxPayloadLength());
    }
    if (position != NOTHING) {
      throw new IllegalStateException("the previous claim was neither committed nor aborted");
    }
    requireNotClosed();
  }

  void requireNotClosed() {
    if (isClosed) {
      throw new IllegalStateException("this ingress was closed");
    }
  }

  /**
   * Opens the session in the current epoch, if necessary. Returns {@link #CLAIMED} if the session
   * can publish now. Otherwise, returns {@link #NOT_PRIMARY} or {@link #BACK_PRESSURED}.
   */
  int openSession() {
    long epoch = sharedRole.sequencingEpoch();
    if (epoch == 0 || sharedRole.isStopped()) {
      return NOT_PRIMARY;
    }
    if (sharedRole.isIntakeStopped()) {
      return BACK_PRESSURED;
    }
    // Reopen the session in each epoch, because the earlier SESSION_OPEN record may have been
    // truncated. Skip this for an open name: its record is committed, and the session must not come
    // back as anonymous.
    if (openedInEpoch != epoch) {
      if (!isNameOpen && !publisher.sessionOpen(sessionId, 0, "")) {
        return BACK_PRESSURED;
      }
      openedInEpoch = epoch;
    }
    return CLAIMED;
  }

  @Override
  public int tryClaim(int length) {
    requireClaimable(length);
    int readiness = openSession();
    if (readiness != CLAIMED) {
      return readiness;
    }
    position = ring.tryClaimForClient();
    if (position == NOTHING) {
      return BACK_PRESSURED;
    }
    claimedLength = length;
    try {
      ring.slot(position, RecordLayout.recordLength(length));
    } catch (OutOfMemoryError e) {
      abort(); // a claim that is never published stalls the ring
      throw e;
    }
    return CLAIMED;
  }

  @Override
  public MutableDirectBuffer buffer() {
    requireClaim("buffer");
    return ring.slot(position).buffer();
  }

  @Override
  public int offset() {
    return RecordLayout.PAYLOAD_OFFSET;
  }

  @Override
  public long nextClientSequence() {
    return clientSequence + 1;
  }

  @Override
  public long commit() {
    requireClaim("commit");
    clientSequence++;
    if (!client.accept(clientSequence)) {
      // The node stopped after the claim, and no thread will look at the slot.
      long refused = clientSequence;
      abort();
      client.onRefused(refused);
      return refused;
    }
    publisher.claimed(position, RecordKind.OPERATION, sessionId, clientSequence, claimedLength);
    publish();
    return clientSequence;
  }

  @Override
  public void abort() {
    requireClaim("abort");
    ring.slot(position).drop();
    publish();
  }

  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    if (position != NOTHING) {
      abort();
    }
    isClosed = true;
    clients.onDone(sessionId);
    if (openedInEpoch != 0 && openedInEpoch == sharedRole.sequencingEpoch()) {
      // If the ring is full, the primary closes the session later, when it times out.
      publisher.sessionClose(sessionId, clientSequence);
    }
  }

  /**
   * Throws if this ingress has not claimed a slot. Without the check, the caller could access a
   * slot that another producer or stage owns.
   */
  private void requireClaim(String method) {
    if (position == NOTHING) {
      throw new IllegalStateException(
          method
              + "() was called without a claim, and had no effect. Call it only after tryClaim has"
              + " returned CLAIMED, and end each claim with one commit() or abort().");
    }
  }

  private void publish() {
    long claimed = position;
    position = NOTHING;
    ring.publish(claimed);
    wake.run();
  }
}
