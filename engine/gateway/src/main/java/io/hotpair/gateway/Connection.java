package io.hotpair.gateway;

import io.hotpair.gateway.access.Accepted;
import io.hotpair.gateway.access.RateLimit;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Serves one authenticated client. Used on the gateway's thread. */
final class Connection implements AutoCloseable {
  /** How long the client has to read the last packets. */
  private static final long CLOSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

  /** Short enough that a removed user who does not read is disconnected within two seconds. */
  private static final long REVOKED_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /** With one read per duty cycle, this bounds how long a flood delays the other connections. */
  static final int MAX_PACKETS_PER_POLL = 256;

  private static final String NO_CLUSTER =
      "No node responds. Check that the watchdog and the nodes are running, and that they use the"
          + " same cluster, channel, group, ports and interface as the gateway.";

  private enum State {
    SERVING,
    /** No more packets are accepted, but the answers to earlier operations are still due. */
    DRAINING,
    /** The cluster's client is closed, and the last packets are being written. */
    FLUSHING,
    /** Input is discarded until the client closes, because a reset could destroy those packets. */
    LINGERING,
    CLOSED
  }

  private final Accepted<LoginRequest> accepted;
  private final SelectionKey key;
  private final Downstream downstream;
  private final Upstream upstream;
  private final PacketReader packets = new PacketReader();
  private final Liveness liveness;
  private final RateLimit rate;
  private State state = State.SERVING;
  private @Nullable Ending afterDraining;

  /** Stays set until a read finds nothing, because TLS keeps bytes that no selector reports. */
  private boolean isReadable = true;

  /**
   * Whether reading cannot show that the client is there. Either the buffer is full, or the input
   * has ended, which a client that still waits for its answers may do too.
   */
  private boolean isInputInconclusive;

  private boolean isTickDue = true;

  /** Whether the last poll has changed nothing. */
  private boolean isQuiet;

  private long closeAtNs;

  Connection(
      Accepted<LoginRequest> accepted,
      SelectionKey key,
      Downstream downstream,
      Upstream upstream,
      RateLimit rate,
      long nowNs) {
    this.accepted = accepted;
    this.key = key;
    this.downstream = downstream;
    this.upstream = upstream;
    this.rate = rate;
    liveness = new Liveness(nowNs);
  }

  void onSelected() {
    isReadable |= key.isReadable();
    if (key.isWritable()) {
      downstream.onWritable();
    }
  }

  /**
   * Has the next poll run the timers. Call this about ten times a second, or more often after the
   * login.
   */
  void onTick() {
    isTickDue = true;
  }

  /**
   * Returns whether a poll would only run timers, unless the socket is selected or the cluster
   * sends something.
   */
  boolean isIdle() {
    return isQuiet && (downstream.isBlocked() || state == State.LINGERING || hasReadAll());
  }

  private boolean hasReadAll() {
    return state == State.SERVING && downstream.isAccepted() && !isReadable && !packets.hasPacket();
  }

  /** Returns whether an answer is due, so that the session's timers must run between the ticks. */
  boolean isAwaitingCluster() {
    return state == State.SERVING && !downstream.isBlocked() && !upstream.isSettled();
  }

  /** Returns the longest time between two ticks that keeps the connection's session alive. */
  long maxIdleNs() {
    return upstream.maxIdleNs();
  }

  /** Runs one duty cycle, and returns the amount of work done. */
  int poll(long nowNs) {
    try {
      boolean wasBlocked = downstream.isBlocked();
      int work = 0;
      if (state == State.SERVING || state == State.DRAINING) {
        work = serve(nowNs);
      } else {
        finish(nowNs);
      }
      if (state != State.CLOSED) {
        key.interestOps(downstream.isBlocked() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
      }
      isQuiet = work == 0 && wasBlocked == downstream.isBlocked();
      return work;
    } catch (IOException | RuntimeException e) {
      // The TLS libraries report some malformed records with unchecked exceptions.
      String why = e instanceof IOException ? String.valueOf(e.getMessage()) : e.toString();
      downstream.end(new Ending(Ending.Code.DISCONNECTED, why));
      close();
      return 1;
    }
  }

  private int serve(long nowNs) throws IOException {
    boolean isTick = isTickDue;
    isTickDue = false;
    int work = 0;
    if (!downstream.isBlocked()) {
      work = receive(nowNs) + pollUpstream();
    } else if (isTick) {
      work = pollUpstream(); // keeps a slow reader's session alive
    }
    if (isTick) {
      if (downstream.isBlocked() || isInputInconclusive || state == State.DRAINING) {
        liveness.onHeard(nowNs);
      }
      if (isInputInconclusive && !downstream.isAccepted()) {
        upstream.onInconclusiveInput();
      }
      if (!downstream.isAccepted() && upstream.problem() == null) {
        upstream.silenceNs().ifPresent(silenceNs -> liveness.onClusterHeard(nowNs - silenceNs));
      }
      liveness.onTick(downstream, problem(), nowNs);
      downstream.onWritable(); // the selector reports room only once there is much of it
    }
    if (afterDraining != null && upstream.isSettled()) {
      downstream.end(afterDraining);
    }
    downstream.flush();
    if (downstream.ending() != null) {
      stopServing(nowNs + CLOSE_TIMEOUT_NS);
    }
    return work;
  }

  /** Closes the cluster's client at once, and the connection soon, even if nobody reads it. */
  void revoke(Ending why, long nowNs) {
    downstream.end(why);
    if (state == State.SERVING || state == State.DRAINING) {
      stopServing(nowNs + REVOKED_TIMEOUT_NS);
    } else if (closeAtNs - nowNs > REVOKED_TIMEOUT_NS) {
      closeAtNs = nowNs + REVOKED_TIMEOUT_NS;
    }
  }

  private void stopServing(long deadlineNs) {
    state = State.FLUSHING;
    closeAtNs = deadlineNs;
    CloseHelper.quietClose(upstream);
  }

  private int pollUpstream() {
    try {
      return upstream.poll();
    } catch (Downstream.NoRoomException e) {
      return downstream.isBlocked() ? 0 : 1;
    }
  }

  private int receive(long nowNs) throws IOException {
    int work = 0;
    try {
      work += handlePackets(MAX_PACKETS_PER_POLL, nowNs);
      // Operations that wait must not hide whether the client is still there.
      if (state == State.SERVING && isReadable) {
        int count = read();
        isInputInconclusive = count < 0 || packets.isFull();
        isReadable = (count > 0 && !isSelectorEnough()) || isInputInconclusive;
        if (count > 0) {
          liveness.onHeard(nowNs);
          work += 1 + handlePackets(MAX_PACKETS_PER_POLL - work, nowNs);
        }
      }
      if (state == State.SERVING && !downstream.isAccepted() && !isReadable) {
        upstream.onStillConnected();
      }
    } catch (RefusedException e) {
      state = State.DRAINING;
      afterDraining = e.ending();
    }
    return work;
  }

  /** Without TLS, and after the login, a further read could only find what the selector reports. */
  private boolean isSelectorEnough() {
    return accepted.channel().equals(accepted.socket()) && downstream.isAccepted();
  }

  /** Returns -1 if the input has ended or failed, but packets from before that still wait. */
  private int read() throws IOException {
    int count;
    try {
      count = packets.read(accepted.channel());
    } catch (IOException e) {
      if (!packets.hasPacket()) {
        throw e;
      }
      return -1;
    }
    if (count < 0 && !packets.hasPacket()) {
      throw new EOFException("The client has closed the connection.");
    }
    return count;
  }

  private int handlePackets(int limit, long nowNs) throws RefusedException {
    int count = 0;
    for (; count < limit && state == State.SERVING && packets.hasPacket(); count++) {
      // The packets of the login must not wait for the operations of an earlier connection.
      if (downstream.isAccepted() && !rate.allows(nowNs)) {
        break;
      }
      long operations = upstream.operations();
      if (!packets.handle(upstream)) {
        break;
      }
      if (upstream.operations() != operations || packets.isQuery()) {
        rate.onOperation(nowNs);
      }
      packets.take();
    }
    return count;
  }

  private void finish(long nowNs) throws IOException {
    downstream.flush();
    if (state == State.FLUSHING && downstream.isEmpty() && accepted.shutdownOutput()) {
      state = State.LINGERING;
    }
    boolean hasLeft = state == State.LINGERING && packets.discard(accepted.socket()) < 0;
    if (hasLeft || nowNs - closeAtNs > 0) {
      close();
    }
  }

  /** Returns why the cluster does not serve this connection, or null. */
  @Nullable String problem() {
    if (downstream.ending() != null) {
      return null;
    }
    String problem = upstream.problem();
    if (problem != null) {
      return "The gateway's own client of the cluster reports: " + problem;
    }
    return downstream.isAccepted() ? null : NO_CLUSTER;
  }

  Accepted<LoginRequest> accepted() {
    return accepted;
  }

  Downstream downstream() {
    return downstream;
  }

  long operations() {
    return upstream.operations();
  }

  boolean isClosed() {
    return state == State.CLOSED;
  }

  @Override
  public void close() {
    state = State.CLOSED;
    CloseHelper.quietCloseAll(upstream, accepted.channel(), accepted.socket());
  }
}
