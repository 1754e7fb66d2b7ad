package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.ResendRequest;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.BeginSeqNo;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.EndSeqNo;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TargetCompID;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;
import io.hotpair.engine.client.OwnerClaim;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.fix.FixOperation.Kind;
import io.hotpair.gateway.access.Accepted;
import io.hotpair.gateway.access.Login;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An authenticated connection. It offers the counterparty's messages to the cluster, and sends the
 * session's outputs to the counterparty. However a connection ends, the next connection resumes
 * from the session state in the cluster.
 */
final class FixConnection implements AutoCloseable {
  private static final long ANSWER_TIMEOUT_S = 60;
  private static final long MAX_HEARTBEAT_S = TimeUnit.DAYS.toSeconds(1);
  private static final UnsafeBuffer NOTHING = new UnsafeBuffer(0, 0);

  /** Bounds how long a flood delays the other connections in one duty cycle. */
  private static final int MAX_MESSAGES_PER_POLL = 64;

  /** Made before the Logon, so that a stalled gateway cannot displace a later connection. */
  private final OwnerClaim claim = OwnerClaim.now();

  private final FixGateway gateway;
  private final ByteChannel channel;
  private final Login login;
  private final FixFrames frames;
  private final MessageFilter filter = new MessageFilter();
  private final FIXMessage message = new FIXMessage(64, FixOutput.VALUE_CAPACITY);
  private final Arrivals arrivals = new Arrivals(this::offer);
  private final String name;
  private final DirectBuffer logonText;
  private final long logonSequence;
  private final long answerDeadlineNs;
  private boolean isLogonOffered;
  private LogonAnswer session;
  private FixSender sender;
  private Deliveries deliveries;

  /**
   * The subscriber to the session's outputs. A background thread opens it, because opening is slow
   * and must not delay other counterparties.
   */
  private CompletableFuture<StreamFollower> follower = CompletableFuture.completedFuture(null);

  /** The heartbeat interval, or 0 if the counterparty wants no heartbeats. */
  private final long heartbeatNs;

  private long receivedNs;
  private long sentNs;
  private boolean isHeartbeatDue;
  private boolean isTestDue;
  private boolean hasReachedBound;
  private boolean isEnding;
  private volatile boolean isClosed;

  FixConnection(FixGateway gateway, Accepted<LogonReader.Logon> authenticated, long nowNs) {
    this.gateway = gateway;
    channel = authenticated.channel();
    login = authenticated.login();
    frames = authenticated.login().frames();
    LogonRequest logon = authenticated.login().request();
    name = logon.compId();
    logonText = logon.text();
    logonSequence = logon.sequence();
    long heartbeatSeconds = Math.min(logon.heartbeatSeconds(), MAX_HEARTBEAT_S);
    heartbeatNs = TimeUnit.SECONDS.toNanos(Math.max(0, heartbeatSeconds));
    answerDeadlineNs = nowNs + TimeUnit.SECONDS.toNanos(ANSWER_TIMEOUT_S);
    receivedNs = nowNs;
  }

  /**
   * Runs one duty cycle.
   *
   * @return the amount of work done
   * @throws IOException if the connection has ended; the message gives the reason
   */
  int poll(long nowNs) throws IOException {
    // The end of the stream must not discard messages that only the bound has left in the buffer.
    int work = hasReachedBound ? 0 : frames.read(channel);
    if (work < 0) {
      throw new IOException("it has closed the connection");
    }
    if (work > 0) {
      receivedNs = nowNs;
      isTestDue = false;
    }
    if (isLoggingOn() && nowNs - answerDeadlineNs > 0) {
      throw new IOException(
          "the cluster did not answer its Logon within " + ANSWER_TIMEOUT_S + " s");
    }
    if (session == null) {
      offerLogon();
      return work;
    }
    int taken = takeMessages(nowNs);
    hasReachedBound = taken == MAX_MESSAGES_PER_POLL;
    work += taken + deliver(nowNs);
    keepAlive(nowNs);
    return work;
  }

  private void offerLogon() {
    if (!isLogonOffered) {
      boolean isDropCopy = gateway.options().dropCopies().contains(name);
      Kind kind = isDropCopy ? Kind.DROP_COPY_LOGON : Kind.LOGON;
      isLogonOffered = gateway.logOn(this, kind, logonText);
    }
  }

  Login login() {
    return login;
  }

  String compId() {
    return name;
  }

  /** Returns whether the Logon response is still to be sent. */
  boolean isLoggingOn() {
    return deliveries == null || !deliveries.hasAnsweredLogon();
  }

  /**
   * Handles the cluster's answer to the Logon.
   *
   * @throws IOException if the cluster refused the Logon
   */
  void onLogon(LogonAnswer answer, long nowNs) throws IOException {
    sender = new FixSender(gateway.options().compId(), name);
    if (!answer.refusal().isEmpty()) {
      // This Logout is not part of the session. It reuses a MsgSeqNum, so that the counterparty
      // sees no gap later.
      UnsafeBuffer logout = ascii("35=5\00158=" + answer.refusal() + '\001');
      sender.send(answer.connection(), logout, 0, logout.capacity());
      sender.flush(channel);
      throw new IOException("its Logon is refused: " + answer.refusal());
    }
    session = answer;
    deliveries = new Deliveries(sender, answer.connection());
    arrivals.begin(answer.next(), answer.next() <= logonSequence, nowNs);
    sentNs = nowNs;
    follower =
        CompletableFuture.supplyAsync(
            () ->
                isClosed
                    ? null
                    : gateway.follow(answer.owner(), claim, answer.connection() - 1, deliveries),
            gateway.followerThread());
  }

  private static UnsafeBuffer ascii(String text) {
    return new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
  }

  private boolean offer(DirectBuffer buffer, int offset, int length) {
    return offer(Kind.MESSAGE, buffer, offset, length);
  }

  private boolean offer(Kind kind, DirectBuffer buffer, int offset, int length) {
    return gateway.offer(kind, session.owner(), session.connection(), buffer, offset, length) > 0;
  }

  private int takeMessages(long nowNs) {
    int count = 0;
    while (count < MAX_MESSAGES_PER_POLL
        && !isEnding
        && !deliveries.isLoggedOut()
        && !deliveries.isFull()) {
      UnsafeBuffer early = arrivals.early();
      if (early != null) {
        parse(early, 0, early.capacity());
        if (!arrivals.take(message, early, 0, early.capacity(), nowNs)) {
          break;
        }
      } else {
        if (!frames.hasNext()) {
          break;
        }
        int length = filter.filter(frames.buffer(), frames.offset(), frames.length());
        parse(filter.result(), 0, length);
        FIXValue target = message.valueOf(TargetCompID);
        if (target != null && !target.contentEquals(gateway.options().compId())) {
          endSession("TargetCompID is " + target + ", but this is " + gateway.options().compId());
          break;
        }
        if (!arrivals.take(message, filter.result(), 0, length, nowNs)) {
          break;
        }
        frames.take();
        if (Fields.type(message) == ResendRequest) {
          // Serve the request at once, even if a gap precedes it. Otherwise two sides that both
          // have a gap would wait for each other.
          long from = Fields.integerOrNone(message, BeginSeqNo);
          deliveries.again(from, Fields.integerOrNone(message, EndSeqNo));
        }
      }
      count++;
    }
    return count;
  }

  /** Asks the cluster to log the counterparty out, which ends the connection. */
  private void endSession(String reason) {
    UnsafeBuffer text = ascii(reason);
    isEnding |= offer(Kind.GONE, text, 0, text.capacity());
  }

  private int deliver(long nowNs) throws IOException {
    int work = 0;
    if (follower.isDone() && !sender.isFull()) {
      try {
        work = deliver(follower.join());
      } catch (CompletionException e) {
        throw new IOException(
            "its outgoing messages cannot be read: " + e.getCause().getMessage(), e);
      }
    }
    if (deliveries.stopped() != null) {
      throw new IOException(deliveries.stopped());
    }
    if (deliveries.gone() != null && !isEnding) {
      endSession(deliveries.gone());
    }
    int written = sender.flush(channel);
    if (written > 0) {
      sentNs = nowNs;
      isHeartbeatDue = false;
    }
    if (deliveries.isLoggedOut() && sender.isEmpty()) {
      throw new IOException("it is logged out");
    }
    return work + written;
  }

  private int deliver(StreamFollower outputs) {
    int work = outputs.poll();
    long next = deliveries.next(outputs.number());
    if (next != outputs.number()) {
      outputs.goOnBehind(next, deliveries.epochOf(next));
    }
    return work;
  }

  private void keepAlive(long nowNs) throws IOException {
    if (heartbeatNs == 0) {
      return;
    }
    if (!isHeartbeatDue && nowNs - sentNs >= heartbeatNs) {
      isHeartbeatDue = offer(Kind.HEARTBEAT_DUE, NOTHING, 0, 0);
    }
    long silentNs = nowNs - receivedNs;
    if (!isTestDue && silentNs > heartbeatNs + heartbeatNs / 2) {
      isTestDue = offer(Kind.TEST_DUE, NOTHING, 0, 0);
    }
    if (silentNs > 3 * heartbeatNs) {
      throw new IOException("it was silent for three times its HeartBtInt");
    }
  }

  /**
   * Parses as much of a message as possible. The cluster rejects an unreadable message when that
   * message is next in sequence.
   */
  private void parse(UnsafeBuffer buffer, int offset, int length) {
    try {
      message.get(ByteBuffer.wrap(buffer.byteArray(), offset, length));
    } catch (IOException e) {
      // The fields before the error have been parsed, including MsgSeqNum.
    }
  }

  @Override
  public String toString() {
    return name;
  }

  /** Notifies the cluster that the counterparty has disconnected, and closes the connection. */
  void end() {
    if (session != null) {
      offer(Kind.CLOSED, NOTHING, 0, 0);
    }
    close();
  }

  @Override
  public void close() {
    isClosed = true;
    CloseHelper.quietClose(channel);
    // The executor runs tasks in order, so the subscriber is open when this task runs.
    gateway
        .followerThread()
        .execute(() -> CloseHelper.quietClose(follower.exceptionally(failure -> null).join()));
  }
}
