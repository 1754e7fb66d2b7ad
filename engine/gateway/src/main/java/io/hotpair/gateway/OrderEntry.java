package io.hotpair.gateway;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.SessionName;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Submits a connection's operations in a named session, whose client sequences are the protocol's
 * sequence numbers (C2).
 *
 * <p>The history token is the id of the name's holder. A login with a token resumes as that holder,
 * so it is refused if anyone else has had the name in the cluster's current history. Otherwise all
 * recent operations are the client's own, and the last applied number shows whether any were lost.
 */
final class OrderEntry implements Upstream, AnswerListener {
  private static final int MAX_UNAVAILABLE_PER_POLL = 1024;

  private final Downstream downstream;
  private final long requested;
  private final HotpairClient client;
  private long token;
  private long firstCached;
  private long nextOperation;
  private long operations;

  OrderEntry(ClientContext context, String name, Position from, Downstream downstream) {
    this.downstream = downstream;
    requested = from.next();
    SessionName session =
        from.token().isEmpty()
            ? SessionName.of(name)
            : new NamedSession(name, 0, from.token().getAsLong(), 0, 1).resume();
    context.sessionName(requested == 0 ? session : session.withAnswersAfter(requested - 1));
    client = HotpairClient.connect(context.listener(this));
  }

  @Override
  public void onNameOpened(NamedSession session) {
    token = session.holderId();
    nextOperation = session.lastApplied() + 1;
    if (requested > nextOperation) {
      end(
          Ending.Code.HISTORY_DIFFERS,
          "The cluster has LOST the operations from "
              + nextOperation
              + " on, after a restore, a forced promotion or a power failure, or never had them."
              + " Undo their effects, then log in with a blank session field.");
    } else {
      firstCached = session.firstRedelivered();
      downstream.accept(token, requested == 0 ? nextOperation : requested);
    }
  }

  @Override
  public int poll() {
    int work = 0;
    for (; work < MAX_UNAVAILABLE_PER_POLL && isBeforeCache(); work++) {
      downstream.sendError(Downstream.UNAVAILABLE, token);
    }
    return work + client.poll();
  }

  private boolean isBeforeCache() {
    return downstream.ending() == null && downstream.next() < firstCached;
  }

  @Override
  public boolean offer(long number, DirectBuffer buffer, int offset, int length)
      throws RefusedException {
    if (!downstream.isAccepted()) {
      return false;
    }
    if (number < 1 || number > nextOperation) {
      throw new RefusedException(
          Ending.Code.SEQUENCE_GAP,
          "Operation " + number + " was not applied. Log in, and continue with " + nextOperation);
    }
    if (number < nextOperation) {
      return true; // a repeat, whose answer is sent in its turn
    }
    try {
      if (client.offer(buffer, offset, length) < 0) {
        return false;
      }
    } catch (IllegalArgumentException e) {
      throw new RefusedException(
          Ending.Code.OPERATION_TOO_LONG,
          "Operation " + number + " was not applied, and its number is free: " + e.getMessage());
    }
    nextOperation++;
    operations++;
    return true;
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    requireTurn();
    downstream.send(token, buffer, offset, length);
  }

  @Override
  public void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
    requireTurn();
    downstream.sendError(Downstream.UNAVAILABLE, token);
  }

  /** A cached answer waits until each older answer has been reported as unavailable. */
  private void requireTurn() {
    if (isBeforeCache()) {
      throw new Downstream.NoRoomException();
    }
  }

  @Override
  public void onFenced(long lastApplied, String reason) {
    if (lastApplied == NamedSession.UNKNOWN) {
      end(
          Ending.Code.HISTORY_DIFFERS,
          "This token is not the session's. Another client has taken the session over, or the"
              + " cluster has LOST history. If this client should continue, reconcile its state,"
              + " then log in with a blank session field.");
    } else {
      end(Ending.Code.FENCED, "Another connection has logged in to this session.");
    }
  }

  @Override
  public void onNameRefused(String reason) {
    end(Ending.Code.SESSION_REFUSED, reason);
  }

  @Override
  public void onSessionLost(String reason) {
    end(Ending.Code.CLUSTER_UNAVAILABLE, reason);
  }

  private void end(Ending.Code code, String text) {
    downstream.end(new Ending(code, text));
  }

  @Override
  public long operations() {
    return operations;
  }

  @Override
  public boolean isSettled() {
    return downstream.next() >= nextOperation;
  }

  @Override
  public @Nullable String problem() {
    return client.standstill();
  }

  @Override
  public void close() {
    client.close();
  }
}
