package io.hotpair.engine.internal.output;

import io.hotpair.engine.internal.session.AnswerChannel;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What one follower is sent by this node. It belongs to one thread at a time: to that of {@link
 * OutputSender} while the follower is level, to that of {@link LateFeeds} while it is behind.
 */
final class Feed {
  private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

  private final FollowRequest request;
  private final long streamId;
  private final AnswerChannel channel;
  private long next;
  private long epoch;
  private long position;
  private AnswerChannel.Status stopped;
  private long stoppedNumber;
  private DirectBuffer stoppedText = NOTHING;
  private volatile boolean isGivenUp;

  Feed(FollowRequest request, long streamId, AnswerChannel channel) {
    this.request = request;
    this.streamId = streamId;
    this.channel = channel;
    next = request.number() + 1;
    epoch = request.epoch();
  }

  /** Begins again where the follower says it is. */
  Feed restarted(FollowRequest again) {
    return new Feed(again, streamId, channel);
  }

  FollowRequest request() {
    return request;
  }

  long streamId() {
    return streamId;
  }

  /** The number that it is to be sent next. */
  long next() {
    return next;
  }

  /** Epoch of the number before, as the follower says; 0 if it does not know. */
  long epoch() {
    return epoch;
  }

  /** Up to here there is nothing in the log that it lacks. */
  long position() {
    return position;
  }

  void position(long value) {
    position = value;
  }

  /** Sends an output, if it is the next one; false if there is no room, and it is to come again. */
  boolean send(OutputRecord output, DirectBuffer record, int offset, int length) {
    if (output.stream() != streamId || output.number() < next) {
      return true;
    }
    if (!send(AnswerChannel.Status.OUTPUT, output.number(), record, offset, length)) {
      return false;
    }
    next = output.number() + 1;
    epoch = output.epoch();
    return true;
  }

  /** The follower lacks numbers that are no longer kept: it may go on with this one. */
  void stopAtGap(long earliest) {
    stopped = AnswerChannel.Status.OUTPUTS_GONE;
    stoppedNumber = earliest;
  }

  /** Nothing is sent to it, and it is told why. */
  void refuse(String reason) {
    stopped = AnswerChannel.Status.OUTPUTS_REFUSED;
    stoppedText = new UnsafeBuffer(reason.getBytes(StandardCharsets.UTF_8));
  }

  /** Whether nothing is to be sent unless the follower asks again. */
  boolean isStopped() {
    return stopped != null || request.ask() == 0;
  }

  /** Says how things are, so that a follower that lacks something sees it. */
  void say(long last) {
    if (stopped == null) {
      send(AnswerChannel.Status.OUTPUTS_UP_TO, last, NOTHING, 0, 0);
    } else {
      send(stopped, stoppedNumber, stoppedText, 0, stoppedText.capacity());
    }
  }

  private boolean send(
      AnswerChannel.Status status, long number, DirectBuffer buffer, int offset, int length) {
    return channel.send(status, request.followerId(), number, 0, buffer, offset, length)
        == AnswerChannel.Result.SENT;
  }

  /** Nobody listens any more. Any thread. */
  void giveUp() {
    isGivenUp = true;
  }

  boolean isGivenUp() {
    return isGivenUp;
  }

  void close() {
    channel.close();
  }
}
