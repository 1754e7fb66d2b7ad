package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.node.sessions.StreamReport.First;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.kernel.state.AnswerChannel.Result;
import io.hotpair.engine.kernel.state.AnswerChannel.Status;
import io.hotpair.engine.kernel.state.NameReply;
import io.hotpair.engine.kernel.state.OperationChecksums;
import io.hotpair.engine.kernel.state.ReplyCache;
import io.hotpair.engine.kernel.state.SendQueue;
import io.hotpair.engine.kernel.state.Session;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends the answers for one session. A back-pressured answer is sent later from the session's reply
 * cache. A client that misses answers while it is disconnected requests them again. Runs on the
 * apply thread.
 */
final class SessionEgress extends SendQueue.Sender {
  private static final UnsafeBuffer NO_LONGER_KEPT =
      new UnsafeBuffer(ReplyCache.EVICTED.getBytes(StandardCharsets.US_ASCII));

  private static final String CLOSED_BY_SERVICE = "the service closed the session";

  /** Where the session is in its life, as far as its client has been told. */
  private enum State {
    /** Answers flow. */
    OPEN,
    /** The service has closed the session. SESSION_CLOSED is due, after all answers. */
    CLOSING,
    /** SESSION_CLOSED is sent. Until SESSION_CLOSE is applied, the client may ask for it again. */
    CLOSED,
    /** The session has ended. The channel stays open only for the refused messages. */
    DRAINING,
    /** The channel is closed. */
    ENDED;

    boolean mayBecome(State next) {
      return switch (this) {
        case OPEN -> next != OPEN && next != CLOSED;
        case CLOSING, CLOSED -> next != OPEN;
        case DRAINING, ENDED -> next == ENDED;
      };
    }
  }

  private final Session session;
  private final String responseChannel;
  private final AnswerChannel channel;
  private final StreamReport report;

  private final OpenedPayload opened;

  private final SendQueue queue;

  private final RefusedMessages refused;
  private final RefusedMessages.Sender resender = this::resend;
  private boolean isUnflushed;

  private State state = State.OPEN;
  private boolean isEverConnected;

  /** Whether SESSION_OPENED must precede the next answer. Each probe asks for it again. */
  private boolean isOpenedDue;

  /** The loss that the last SESSION_OPENED has stated, or -1 if it could not state any. */
  private long statedLoss;

  /** The latest unsent reply about the session's name, or null if there is none. */
  private DirectBuffer nameReplyDue;

  private long nameReplySequence;

  /** The first client sequence whose answer is unsent, or 0 if all answers were sent. */
  private long firstUnsent;

  /**
   * The highest client sequence whose answer is no longer delayed. Unsent answers up to this one
   * are sent as soon as the channel has room.
   */
  private long lastDue;

  /** The value that {@link #lastDue} takes when the current delay expires. */
  private long lastDueNext;

  /** The record of the latest delayed answer. */
  private long delayedSequence;

  private long untilNs;

  /** Whether this session is in the queue of {@link DelayedAnswers}. */
  private boolean isWaiting;

  private boolean prefersOtherNode;

  SessionEgress(
      Session session,
      String responseChannel,
      AnswerChannel channel,
      StreamReport report,
      OpenedPayload opened,
      SendQueue queue,
      RefusedMessages.Budget budget) {
    assert session.isRemote() : "only a remote client has a channel";
    refused = new RefusedMessages(budget);
    this.queue = queue;
    this.session = session;
    this.responseChannel = responseChannel;
    this.channel = channel;
    this.report = report;
    this.opened = opened;
  }

  /** Makes every transition. */
  private void become(State next) {
    assert state.mayBecome(next) : "a session's egress cannot go from " + state + " to " + next;
    state = next;
    if (next == State.ENDED) {
      channel.close();
    }
  }

  /** Returns the client's address, which may have changed since the session opened (N6). */
  String responseChannel() {
    return responseChannel;
  }

  /** Returns the session's channel if it leads to the given address, or else null. */
  AnswerChannel channelTo(int streamId, String address) {
    boolean isSame = session.responseStreamId() == streamId && responseChannel.equals(address);
    return isSame ? channel : null;
  }

  /** Repeats SESSION_OPENED before the next message. */
  void restateLoss() {
    statedLoss = -1;
  }

  private Result sendOpenedNow() {
    DirectBuffer payload = opened.withWindow(session.window());
    Result result =
        channel.send(Status.SESSION_OPENED, session.id(), 0, 0, payload, 0, payload.capacity());
    if (result == Result.SENT) {
      statedLoss = opened.survivedLoss();
    }
    return result;
  }

  private boolean hasBacklog() {
    return isOpenedDue
        || state == State.CLOSING
        || nameReplyDue != null
        || (firstUnsent != 0 && firstUnsent <= lastDue);
  }

  /**
   * Handles the client's acknowledgement of all answers up to {@code clientSequence}.
   *
   * @param isOwn whether this node's copy of the latest answer arrived first.
   */
  void onAnswered(long clientSequence, boolean isOwn) {
    prefersOtherNode = !isOwn;
    report.first = First.UNKNOWN;
    report.sequence = 0; // the client may have found that it reported too much
    if (firstUnsent != 0 && clientSequence >= firstUnsent) {
      firstUnsent = clientSequence < session.lastClientSequence() ? clientSequence + 1 : 0;
    }
  }

  /** Like {@link #onAnswered}, for all sessions at this address, up to a record. */
  void onStreamAnswered(long sequence, boolean isOwn) {
    report.first = isOwn ? First.THIS_NODE : First.OTHER_NODE;
    if (!isOwn) {
      report.sequence = sequence;
    }
  }

  Session session() {
    return session;
  }

  boolean prefersOtherNode() {
    return report.first == First.UNKNOWN ? prefersOtherNode : report.first == First.OTHER_NODE;
  }

  /**
   * Delays an answer. Returns true if this starts a new delay, in which case the caller must set
   * the deadline with {@link #waitUntil}.
   */
  boolean delay(long clientSequence, long sequence) {
    delayedSequence = sequence;
    if (firstUnsent == 0) {
      firstUnsent = clientSequence;
    }
    boolean isBeginning = !isWaiting;
    isWaiting = true;
    return isBeginning;
  }

  /** Sets the deadline for the answers that have been delayed so far. */
  void waitUntil(long timeNs) {
    lastDueNext = session.lastClientSequence();
    untilNs = timeNs;
  }

  boolean isTimeUp(long nowNs) {
    return nowNs - untilNs >= 0;
  }

  /**
   * Sends the delayed answers that are due, or all of them if {@code isAll} is true. Returns
   * whether any answer is still delayed.
   */
  boolean sendDelayed(boolean isAll) {
    assert isWaiting : "a session is in the queue of delayed answers once";
    if (firstUnsent > lastDue) { // otherwise the client may have asked for the answer again
      skipReported();
    }
    if (firstUnsent != 0) {
      lastDue = isAll || isClosedByService() ? session.lastClientSequence() : lastDueNext;
      sendOrQueue();
    }
    isWaiting = firstUnsent != 0 && lastDue < session.lastClientSequence();
    return isWaiting;
  }

  /** Skips the delayed answers that the stream's acknowledgement covers. */
  private void skipReported() {
    if (delayedSequence <= report.sequence) {
      firstUnsent = 0;
      return;
    }
    ReplyCache replies = session.replies();
    while (firstUnsent < session.lastClientSequence()
        && replies.contains(firstUnsent)
        && replies.sequence(firstUnsent) <= report.sequence) {
      firstUnsent++;
    }
  }

  void sendOpened() {
    assert state.compareTo(State.DRAINING) < 0 : "an ended session is not confirmed";
    isOpenedDue = true;
    sendOrQueue();
  }

  void sendNameReply(long sequence, NameReply reply) {
    nameReplySequence = sequence;
    nameReplyDue = reply.encode();
    sendOrQueue();
  }

  void sendAnswer(long clientSequence, long sequence, DirectBuffer buffer, int length) {
    if (isOpenedDue || firstUnsent != 0) {
      if (firstUnsent == 0) {
        firstUnsent = clientSequence;
      }
      lastDue = clientSequence;
    } else {
      Result result =
          session.replies().isRefusal(clientSequence)
              ? sendCached(Status.OK, clientSequence)
              : send(Status.OK, clientSequence, sequence, buffer, length);
      firstUnsent = needsRetry(result) ? clientSequence : 0;
      lastDue = clientSequence;
    }
    queue.add(this);
  }

  /**
   * Sends an entry of the reply cache, which is either an answer or the reason why there is none.
   */
  private Result sendCached(Status status, long clientSequence) {
    ReplyCache replies = session.replies();
    Status refusal = replies.isSkip(clientSequence) ? Status.SKIPPED : Status.NO_ANSWER;
    return send(
        replies.isRefusal(clientSequence) ? refusal : status,
        clientSequence,
        replies.sequence(clientSequence),
        replies.buffer(clientSequence),
        replies.length(clientSequence));
  }

  void sendRepeat(long clientSequence) {
    if (hasBacklog()) {
      return;
    }
    if (!session.replies().contains(clientSequence)) {
      sendOrKeep(Status.NO_ANSWER, clientSequence, 0, NO_LONGER_KEPT, NO_LONGER_KEPT.capacity());
    } else if (sendCached(Status.REPEAT, clientSequence) == Result.BACK_PRESSURED) {
      // A client repeats all its unanswered operations at once. Dropping this answer and the later
      // ones would give it only one buffer of long answers for each of its timeouts.
      firstUnsent = firstUnsent == 0 ? clientSequence : Math.min(firstUnsent, clientSequence);
      lastDue = session.lastClientSequence();
      queue.add(this);
    }
  }

  /** Sends nothing if this node has not applied the name's opening yet. The client asks again. */
  void sendChecksums() {
    OperationChecksums checksums = session.checksums();
    if (checksums != null) {
      DirectBuffer bytes = checksums.encode();
      sendOrKeep(Status.CHECKSUMS, checksums.first(), 0, bytes, bytes.capacity());
    }
  }

  boolean isClosedByService() {
    return session.isClosedByService();
  }

  /**
   * The notice follows all answers, also the delayed ones, because it ends the client's wait.
   *
   * @param repeated the operation that the client has sent again, or 0.
   */
  void sendClosedByService(long repeated) {
    if (repeated > 0 && repeated <= session.lastClientSequence() && state != State.CLOSING) {
      firstUnsent = firstUnsent == 0 ? repeated : Math.min(firstUnsent, repeated);
    }
    become(State.CLOSING);
    lastDue = session.lastClientSequence();
    sendOrQueue();
  }

  void sendPauseReason(DirectBuffer why) {
    sendOrKeep(Status.TAKES_NOTHING, 0, 0, why, why.capacity());
  }

  void sendBacklogReport() {
    if (!isClosedByService()) {
      DirectBuffer payload = opened.withWindow(session.window());
      sendOrKeep(Status.BACKLOG, 0, 0, payload, payload.capacity());
    }
  }

  /** Tells the client that its session has ended, and closes the channel once that is sent. */
  void end() {
    forgetUnsent();
    become(State.DRAINING);
    sendOrKeep(Status.SESSION_CLOSED, session.lastClientSequence(), 0, NO_LONGER_KEPT, 0);
    closeIfDrained();
  }

  private void closeIfDrained() {
    if (state == State.DRAINING && refused.isEmpty()) {
      become(State.ENDED);
    }
  }

  /** Sends a message that is not in the reply cache, now or as soon as the stream has room. */
  void sendOrKeep(Status status, long number, long sequence, DirectBuffer buffer, int length) {
    if (send(status, number, sequence, buffer, length) == Result.BACK_PRESSURED) {
      refused.add(status, number, sequence, buffer, length);
      queue.add(this);
    }
  }

  private Result resend(RefusedMessages.Message kept) {
    return send(
        kept.status(), kept.number(), kept.sequence(), kept.payload(), kept.payload().capacity());
  }

  private void sendOrQueue() {
    sendBacklog();
    if (hasUnsent()) {
      queue.add(this);
    }
  }

  @Override
  protected int takeTurn() {
    int count = refused.send(resender) + (hasBacklog() ? sendBacklog() : 0);
    closeIfDrained();
    if (isUnflushed && channel.flush() != Result.BACK_PRESSURED) {
      isUnflushed = false;
      count++;
    }
    return count;
  }

  @Override
  protected boolean hasUnsent() {
    return isUnflushed || hasBacklog() || !refused.isEmpty();
  }

  /** Sends pending messages until the channel is back-pressured. */
  private int sendBacklog() {
    int count = 0;
    if (isOpenedDue) {
      if (needsRetry(sendOpenedNow())) {
        return count;
      }
      isOpenedDue = false;
      count++;
    }
    if (nameReplyDue != null) {
      long olderNs = session.times().olderNs();
      if (olderNs != 0 && needsRetry(send(Status.NAME_TIME, 0, olderNs, nameReplyDue, 0))) {
        return count;
      }
      if (needsRetry(
          send(
              Status.SESSION_NAME,
              session.firstGeneration(),
              nameReplySequence,
              nameReplyDue,
              nameReplyDue.capacity()))) {
        return count;
      }
      nameReplyDue = null;
      count++;
    }
    ReplyCache replies = session.replies();
    if (firstUnsent != 0) {
      // A client that was unreachable for days must not cost a step for each evicted answer.
      firstUnsent = Math.max(firstUnsent, session.lastClientSequence() - session.window() + 1);
    }
    while (firstUnsent != 0 && firstUnsent <= lastDue) {
      if (replies.contains(firstUnsent) && needsRetry(sendCached(Status.OK, firstUnsent))) {
        return count;
      }
      firstUnsent = firstUnsent == session.lastClientSequence() ? 0 : firstUnsent + 1;
      count++;
    }
    if (state == State.CLOSING) {
      DirectBuffer text = new UnsafeBuffer(CLOSED_BY_SERVICE.getBytes(StandardCharsets.UTF_8));
      long last = session.lastClientSequence();
      if (!needsRetry(send(Status.SESSION_CLOSED, last, 0, text, text.capacity()))) {
        become(State.CLOSED);
      }
    }
    return count;
  }

  private Result send(
      Status status, long clientSequence, long sequence, DirectBuffer buffer, int length) {
    assert state != State.ENDED : "nothing is sent on a closed channel";
    assert status != Status.OK || !isOpenedDue : "SESSION_OPENED precedes the answers";
    if (statedLoss != opened.survivedLoss()) {
      // The client must not take a record of the new history for one of the old (H2).
      Result result = sendOpenedNow();
      if (result != Result.SENT) {
        return result;
      }
    }
    isUnflushed |= status == Status.OK;
    return channel.send(status, session.id(), clientSequence, sequence, buffer, 0, length);
  }

  /**
   * Returns whether a message must be retried. Nothing is retried for a client that was connected
   * and has disconnected.
   */
  private boolean needsRetry(Result result) {
    if (result == Result.SENT) {
      isEverConnected = true;
    }
    return result == Result.BACK_PRESSURED || (result == Result.NOT_CONNECTED && !isEverConnected);
  }

  void close() {
    forgetUnsent();
    become(State.ENDED);
  }

  private void forgetUnsent() {
    refused.clear();
    isOpenedDue = false;
    isUnflushed = false;
    nameReplyDue = null;
    firstUnsent = 0;
  }
}
