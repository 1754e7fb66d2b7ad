package io.hotpair.gateway;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.SessionName;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Submits a connection's operations in a named session, whose client sequences are the protocol's
 * sequence numbers (C2).
 *
 * <p>The history token is the id of the name's holder. A login with a token is refused if anyone
 * else has had the name in the cluster's current history. Otherwise all recent operations are the
 * client's own, and the last applied number shows whether any were lost. Two processes can share a
 * token, so a repeated number must also have the same checksum (G2).
 */
final class OrderEntry implements Upstream, QueryRelay.Listener {
  private static final int MAX_UNAVAILABLE_PER_POLL = 1024;

  private final Downstream downstream;
  private final long requested;
  private final boolean isExclusive;
  private final int maxInFlight;
  private final RoundTripSampler sampler;
  private final LoginCheck check;
  private final ClusterSession client;
  private final QueryRelay queries;
  private final Supplier<ClusterSession> forQueries;
  private long token;
  private long firstCached;
  private long nextOperation;
  private long operations;

  /**
   * Starts a login.
   *
   * @param maxInFlight the nodes cache answers that they cannot send yet only up to a total length.
   */
  OrderEntry(
      ClusterSession.Opener opener,
      String name,
      LoginRequest login,
      int maxInFlight,
      RoundTrips roundTrips,
      QueryRelay queries,
      Downstream downstream)
      throws RefusedException {
    Position from = Position.of(login);
    this.downstream = downstream;
    this.queries = queries;
    this.maxInFlight = maxInFlight;
    sampler = new RoundTripSampler(roundTrips, maxInFlight);
    requested = from.next();
    isExclusive = login.mode().isExclusive();
    check = new LoginCheck(from, login.mode(), downstream);
    SessionName session = SessionName.of(name);
    if (from.token().isPresent()) {
      long holderId = from.token().getAsLong();
      if (login.mode() == LoginRequest.Mode.TAKEOVER) {
        holderId = HistoryToken.ofSuccessor(holderId, ThreadLocalRandom.current().nextLong());
      }
      session = new NamedSession(name, 0, holderId, 0, 1).resume();
    }
    client =
        opener.open(
            requested == 0 ? session : session.withAnswersAfter(requested - 1), check, this);
    forQueries = () -> client;
  }

  @Override
  public QueryRelay queries() {
    return queries;
  }

  @Override
  public boolean query(long id, QueryKind kind, DirectBuffer query) throws RefusedException {
    return queries.submit(id, kind, query, forQueries);
  }

  @Override
  public void onStillConnected() {
    check.onStillConnected();
  }

  @Override
  public void onInconclusiveInput() {
    check.probe();
  }

  @Override
  public boolean onConfirmation() {
    return check.onConfirmation();
  }

  @Override
  public void onNameOpened(NamedSession session) {
    if (downstream.ending() == null && check.requireHistory(session.lastApplied())) {
      token = session.holderId();
      nextOperation = session.lastApplied() + 1;
      firstCached = session.firstRedelivered();
      downstream.accept(token, requested == 0 ? nextOperation : requested, nextOperation);
    }
  }

  @Override
  public int poll() {
    int work = 0;
    for (; work < MAX_UNAVAILABLE_PER_POLL && isBeforeCache(); work++) {
      sendUnavailable();
    }
    work += client.poll();
    queries.expire(client);
    return work;
  }

  private boolean isBeforeCache() {
    return downstream.ending() == null && downstream.next() < firstCached;
  }

  @Override
  public boolean offer(long number, DirectBuffer buffer, int offset, int length)
      throws RefusedException {
    if (isExclusive && !downstream.isAccepted()) {
      throw new RefusedException(
          Ending.Code.PROTOCOL_ERROR, "After an exclusive login, wait for A before you send U.");
    }
    if (!downstream.isAccepted() || downstream.ending() != null) {
      return false;
    }
    if (number < 1 || number > nextOperation) {
      throw new RefusedException(
          Ending.Code.SEQUENCE_GAP,
          "Operation " + number + " was not applied. Log in, and continue with " + nextOperation);
    }
    if (number < nextOperation) {
      checkRepeat(number, client.checksumOf(buffer, offset, length));
      return true; // its answer is sent in its turn
    }
    if (nextOperation - downstream.next() >= maxInFlight) {
      return false;
    }
    sampler.onSending(number);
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

  /** Ends the connection at once, because further cached answers may be another client's too. */
  private void checkRepeat(long number, long checksum) {
    long original = client.checksumOf(number);
    if (original != checksum && original != HotpairClient.NO_CHECKSUM) {
      end(
          Ending.Code.NUMBER_REUSED,
          "Operation "
              + number
              + " was NOT applied, because a different operation has that number. Answers from "
              + number
              + " on may be another client's, and what it sent after this packet was not applied either."
              + " Stop any other process that uses this session, reconcile, and log in with the"
              + " sequence number 0.");
    }
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    sampler.onAnswer(clientSequence);
    requireTurn();
    downstream.send(token, client.checksumOf(clientSequence), buffer, offset, length);
  }

  @Override
  public void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
    requireTurn();
    sendUnavailable();
  }

  @Override
  public void onSkipped(long clientSequence, long sequence, int nodeId) {
    requireTurn();
    downstream.sendError(Downstream.SKIPPED, token, client.checksumOf(clientSequence));
  }

  private void sendUnavailable() {
    downstream.sendError(Downstream.UNAVAILABLE, token, client.checksumOf(downstream.next()));
  }

  /** A cached answer waits until each older answer has been reported as unavailable. */
  private void requireTurn() {
    if (isBeforeCache()) {
      throw new Downstream.NoRoomException();
    }
  }

  @Override
  public void onFenced(long lastApplied, String reason) {
    end(Ending.Code.FENCED, "Another connection has logged in to this session.");
  }

  @Override
  public void onNameRefused(String reason) {
    end(Ending.Code.SESSION_REFUSED, reason);
  }

  @Override
  public void onSessionLost(String reason) {
    if (client.isClosedByService()) {
      end(
          Ending.Code.CLOSED_BY_SERVICE,
          "The service has closed the session. The next login shows which operations were applied.");
    } else {
      end(Ending.Code.CLUSTER_UNAVAILABLE, reason);
    }
  }

  private void end(Ending.Code code, String text) {
    downstream.end(new Ending(code, text));
  }

  @Override
  public long maxIdleNs() {
    return client.maxIdleNs();
  }

  @Override
  public long operations() {
    return operations;
  }

  @Override
  public boolean isSettled() {
    return downstream.next() >= nextOperation && queries.isEmpty();
  }

  @Override
  public OptionalLong silenceNs() {
    return check.isAwaitingConfirmation()
        ? OptionalLong.empty()
        : OptionalLong.of(client.silenceNs());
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
