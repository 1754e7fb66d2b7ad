package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.internal.wire.BacklogMark;
import io.hotpair.engine.internal.wire.TimelineFrame;
import io.hotpair.engine.kernel.node.membership.FollowedSites;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.AnswerSender;
import io.hotpair.transport.sbe.AnswerStatus;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** The channel to one session or subscriber. One thread uses it at a time. */
final class ClientChannel implements AnswerChannel {
  private final AnswerSender publisher;
  private final FollowedSites sites;
  private FollowedSites.@Nullable History announced;

  ClientChannel(AnswerSender publisher, FollowedSites sites) {
    this.publisher = publisher;
    this.sites = sites;
  }

  /** Tells the client this node's timeline before anything that belongs to it (X2). */
  @SuppressWarnings("ReferenceEquality") // each change is a new object
  private SendResult announceHistory(long recipientId) {
    FollowedSites.History history = sites.history();
    if (history == null || history == announced) {
      return SendResult.SENT;
    }
    SendResult result =
        TimelineFrame.send(publisher, recipientId, history.timeline(), history.lastShared());
    if (result == SendResult.SENT) {
      announced = history;
    }
    return result;
  }

  @Override
  public Result send(
      Status status,
      long sessionId,
      long clientSequence,
      long sequence,
      DirectBuffer buffer,
      int offset,
      int length) {
    boolean isBacklog = status == Status.BACKLOG || status == Status.BACKLOG_BEFORE_OPENING;
    SendResult announcement = announceHistory(sessionId);
    return resultOf(
        announcement != SendResult.SENT
            ? announcement
            : publisher.publish(
                wireStatus(status),
                sessionId,
                clientSequence,
                isBacklog ? BacklogMark.SEQUENCE : sequence,
                buffer,
                offset,
                length));
  }

  @Override
  public int datagramPayloadLength() {
    return publisher.datagramPayloadLength();
  }

  @Override
  public Result flush() {
    return resultOf(publisher.flush());
  }

  private static Result resultOf(SendResult result) {
    return switch (result) {
      case SENT -> Result.SENT;
      case BACK_PRESSURED -> Result.BACK_PRESSURED;
      case NOT_CONNECTED -> Result.NOT_CONNECTED;
      case CLOSED -> Result.CLOSED;
    };
  }

  private static AnswerStatus wireStatus(Status status) {
    return switch (status) {
      case OK -> AnswerStatus.OK;
      case REPEAT -> AnswerStatus.REPEAT;
      case SESSION_OPENED, BACKLOG -> AnswerStatus.SESSION_OPENED;
      case SESSION_CLOSED -> AnswerStatus.SESSION_CLOSED;
      case TAKES_NOTHING, BACKLOG_BEFORE_OPENING -> AnswerStatus.TAKES_NOTHING;
      case SESSION_REFUSED -> AnswerStatus.SESSION_REFUSED;
      case NO_ANSWER -> AnswerStatus.NO_ANSWER;
      case SKIPPED -> AnswerStatus.SKIPPED;
      case NAME_TIME -> AnswerStatus.NAME_TIME;
      case QUERY_ANSWERED -> AnswerStatus.QUERY_ANSWERED;
      case QUERY_POSITION -> AnswerStatus.QUERY_POSITION;
      case QUERY_REFUSED -> AnswerStatus.QUERY_REFUSED;
      case SESSION_NAME -> AnswerStatus.SESSION_NAME;
      case CHECKSUMS -> AnswerStatus.CHECKSUMS;
      case OUTPUT -> AnswerStatus.OUTPUT;
      case OUTPUT_PACK -> AnswerStatus.OUTPUT_PACK;
      case OUTPUTS_UP_TO -> AnswerStatus.OUTPUTS_UP_TO;
      case OUTPUTS_GONE -> AnswerStatus.OUTPUTS_GONE;
      case OUTPUTS_REFUSED -> AnswerStatus.OUTPUTS_REFUSED;
    };
  }

  @Override
  public void close() {
    publisher.close();
  }
}
