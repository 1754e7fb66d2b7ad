package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.session.AnswerChannel;
import io.hotpair.engine.internal.session.AnswerChannel.Result;
import io.hotpair.engine.internal.session.AnswerChannel.Status;
import io.hotpair.engine.internal.session.NameReply;
import io.hotpair.engine.internal.session.ReplyCache;
import io.hotpair.engine.internal.session.Session;
import io.hotpair.engine.service.ReplicatedService;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The answers to one client. What finds no room is not lost: it is in the session's reply cache,
 * and is sent from there. What a client that does not listen misses it asks for again. Apply
 * thread.
 */
final class SessionEgress {
  private static final UnsafeBuffer NO_LONGER_KEPT =
      new UnsafeBuffer(ReplyCache.EVICTED.getBytes(StandardCharsets.US_ASCII));

  private final Session session;
  private final AnswerChannel channel;
  private final DirectBuffer terms;
  private boolean isOpenedDue;
  private boolean isEverConnected;

  /** The latest reply about the session's name, until it is sent; else null. */
  private DirectBuffer nameReplyDue;

  /** From here on nothing was sent; 0: all was. */
  private long firstUnsent;

  /** Up to here what was not sent is to be sent as soon as there is room. */
  private long lastDue;

  /** Up to here it is once time is up. */
  private long lastDueNext;

  private long untilNs;
  private boolean isWaiting;
  private boolean isHearingAnother;

  SessionEgress(Session session, AnswerChannel channel, DirectBuffer terms) {
    this.session = session;
    this.channel = channel;
    this.terms = terms;
  }

  boolean hasBacklog() {
    return isOpenedDue || nameReplyDue != null || (firstUnsent != 0 && firstUnsent <= lastDue);
  }

  /** The client has all answers up to one, and last of all this node's first, or another's. */
  void onAnswered(long clientSequence, boolean isOwn) {
    isHearingAnother = !isOwn;
    if (firstUnsent != 0 && clientSequence >= firstUnsent) {
      firstUnsent = clientSequence < session.lastClientSequence() ? clientSequence + 1 : 0;
    }
  }

  boolean isHearingAnother() {
    return isHearingAnother;
  }

  /** Does not send an answer for now; returns whether the client begins to wait for it. */
  boolean keepBack(long clientSequence) {
    firstUnsent = firstUnsent == 0 ? clientSequence : firstUnsent;
    boolean isBeginning = !isWaiting;
    isWaiting = true;
    return isBeginning;
  }

  /** Sets until when the client waits for what is kept back by now. */
  void waitUntil(long timeNs) {
    lastDueNext = session.lastClientSequence();
    untilNs = timeNs;
  }

  boolean isTimeUp(long nowNs) {
    return nowNs - untilNs >= 0;
  }

  /** Sends what was waited for, or all; returns whether something is still kept back. */
  boolean sendKeptBack(boolean isAll) {
    lastDue = isAll ? session.lastClientSequence() : lastDueNext;
    sendBacklog();
    isWaiting = firstUnsent != 0 && lastDue < session.lastClientSequence();
    return isWaiting;
  }

  void sendOpened() {
    isOpenedDue = true;
    sendBacklog();
  }

  void sendNameReply(NameReply reply) {
    nameReplyDue = reply.encode();
    sendBacklog();
  }

  void sendAnswer(long clientSequence, long sequence, DirectBuffer buffer, int length) {
    if (isOpenedDue || firstUnsent != 0) {
      firstUnsent = firstUnsent == 0 ? clientSequence : firstUnsent;
      lastDue = clientSequence;
    } else {
      boolean isTooLong = length > ReplicatedService.MAX_ANSWER_LENGTH;
      Result result =
          isTooLong
              ? sendKept(Status.OK, clientSequence)
              : send(Status.OK, clientSequence, sequence, buffer, length);
      firstUnsent = isLeft(result) ? clientSequence : 0;
      lastDue = clientSequence;
    }
  }

  /** Sends what is kept in the place of an answer: that, or the reason why there is none. */
  private Result sendKept(Status status, long clientSequence) {
    ReplyCache replies = session.replies();
    return send(
        replies.isRefusal(clientSequence) ? Status.NO_ANSWER : status,
        clientSequence,
        replies.sequence(clientSequence),
        replies.buffer(clientSequence),
        replies.length(clientSequence));
  }

  void sendRepeat(long clientSequence) {
    if (hasBacklog()) {
      return;
    }
    if (session.replies().contains(clientSequence)) {
      sendKept(Status.REPEAT, clientSequence);
    } else {
      send(Status.NO_ANSWER, clientSequence, 0, NO_LONGER_KEPT, NO_LONGER_KEPT.capacity());
    }
  }

  void sendClosed() {
    send(Status.SESSION_CLOSED, session.lastClientSequence(), 0, terms, 0);
  }

  /** Sends what is left, as far as there is room. */
  int sendBacklog() {
    int count = 0;
    if (isOpenedDue) {
      if (isLeft(send(Status.SESSION_OPENED, 0, 0, terms, terms.capacity()))) {
        return count;
      }
      isOpenedDue = false;
      count++;
    }
    if (nameReplyDue != null) {
      if (isLeft(send(Status.SESSION_NAME, 0, 0, nameReplyDue, nameReplyDue.capacity()))) {
        return count;
      }
      nameReplyDue = null;
      count++;
    }
    ReplyCache replies = session.replies();
    if (firstUnsent != 0) {
      // A client that was unreachable for days must not cost a step for each evicted answer.
      int window = terms.getInt(0);
      firstUnsent = Math.max(firstUnsent, session.lastClientSequence() - window + 1);
    }
    while (firstUnsent != 0 && firstUnsent <= lastDue) {
      if (replies.contains(firstUnsent) && isLeft(sendKept(Status.OK, firstUnsent))) {
        return count;
      }
      firstUnsent = firstUnsent == session.lastClientSequence() ? 0 : firstUnsent + 1;
      count++;
    }
    return count;
  }

  /** By itself only for what may find no room, as it is asked or said again. */
  Result send(Status status, long clientSequence, long sequence, DirectBuffer buffer, int length) {
    return channel.send(status, session.id(), clientSequence, sequence, buffer, 0, length);
  }

  /** Whether an answer is to be sent later; a client that was connected and went away misses it. */
  private boolean isLeft(Result result) {
    if (result == Result.SENT) {
      isEverConnected = true;
    }
    return result == Result.BACK_PRESSURED || (result == Result.NOT_CONNECTED && !isEverConnected);
  }

  void close() {
    firstUnsent = 0;
    channel.close();
  }
}
