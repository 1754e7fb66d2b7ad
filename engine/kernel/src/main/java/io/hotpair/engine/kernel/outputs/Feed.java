package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.journal.record.OutputPackReader;
import io.hotpair.journal.record.OutputPackWriter;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.PackLayout;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * This node's send state for one subscriber. Only one thread owns a feed at a time. The {@link
 * OutputSender} thread is the owner while the subscriber is caught up, and the {@link LaggingFeeds}
 * thread is the owner while the subscriber is behind.
 */
final class Feed {
  private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

  /**
   * A pack of this length fills one datagram at the default MTU, with a signature. It grows if the
   * MTU is larger.
   */
  static final int FIRST_PACK_LENGTH = 1303;

  private final FollowRequest request;
  private final long streamId;
  private final AnswerChannel channel;

  /** The outputs that wait for {@link #flush}. No other feed needs the same pack. */
  private final OutputPackWriter pack;

  private final int packBytes;

  /** Is read for each frame, because the log grows while a lagging feed reads it (O11). */
  private final LongSupplier lossEpoch;

  private final UnsafeBuffer statusPayload = new UnsafeBuffer(new byte[Long.BYTES]);

  private OutputSender.Clients shared = OutputSender.Clients.NONE;
  private long lastPacked;
  private long lastOnOwnChannel;
  private long next;
  private long epoch;
  private AnswerChannel.Status stopped;
  private long stoppedNumber;
  private long stoppedEpoch;
  private DirectBuffer stoppedText = NOTHING;
  private int ask;
  private final AtomicReference<FollowRequest> posted = new AtomicReference<>();
  private volatile boolean isGivenUp;

  Feed(
      FollowRequest request,
      long streamId,
      AnswerChannel channel,
      int packBytes,
      LongSupplier lossEpoch) {
    this.lossEpoch = lossEpoch;
    this.request = request;
    this.streamId = streamId;
    this.channel = channel;
    this.packBytes = packBytes;
    pack = new OutputPackWriter(FIRST_PACK_LENGTH, packBytes);
    next = request.number() + 1;
    epoch = request.epoch();
    ask = request.ask();
  }

  /** Returns a new feed on the same channel that starts at the position in the given request. */
  Feed restarted(FollowRequest again) {
    return new Feed(again, streamId, channel, packBytes, lossEpoch);
  }

  FollowRequest request() {
    return request;
  }

  /** Passes a subscriber's request to the thread that owns this lagging feed. Thread-safe. */
  void post(FollowRequest again) {
    posted.set(again);
  }

  /** Returns the latest request since the last call, or null. */
  FollowRequest takePosted() {
    return posted.get() == null ? null : posted.getAndSet(null);
  }

  /** Continues after the position in a later request. */
  void moveTo(FollowRequest again) {
    ask = again.ask();
    if (again.number() + 1 != next || again.epoch() != epoch) {
      pack.clear();
      next = again.number() + 1;
      epoch = again.epoch();
    }
  }

  /** Returns the newest {@link FollowRequest#ask} that this feed serves. */
  int ask() {
    return ask;
  }

  long streamId() {
    return streamId;
  }

  /** Returns the number of the next output to send. */
  long next() {
    return next;
  }

  /** Returns the epoch of the output before {@link #next}, or 0 if that epoch is unknown. */
  long epoch() {
    return epoch;
  }

  /**
   * Sends an output, unless it is for another stream or was already sent. Returns false on back
   * pressure, in which case the caller must retry. The output may wait in a pack until {@link
   * #flush} is called.
   */
  boolean send(OutputRecord output) {
    if (output.stream() != streamId || output.number() < next) {
      return true;
    }
    assert !isStopped() : "a stopped feed sends nothing";
    if (output.isPackable()) {
      if (!pack.add(output)) {
        pack.growTo(channel.datagramPayloadLength());
        if (!(flush() && pack.add(output))) {
          return false;
        }
      }
      lastPacked = output.number();
    } else if (!flush()
        || !sendOutputs(
            AnswerChannel.Status.OUTPUT,
            output.number(),
            output.encode(),
            0,
            output.recordLength())) {
      return false;
    }
    next = output.number() + 1;
    epoch = output.epoch();
    return true;
  }

  /**
   * Sends a shared pack, which must have the next output. Returns false on back pressure, in which
   * case the caller must retry.
   */
  boolean send(PackSlab slab, long address, OutputPackReader reader) {
    DirectBuffer bytes = slab.buffer();
    int offset = slab.offset(address);
    int length = slab.length(address);
    // The subscriber would compare earlier outputs with its own, which may be another history's.
    boolean isBegun = slab.firstNumber(address) < next;
    // A faster subscriber makes short packs. With their headers, a slow one would never catch up.
    boolean isBehind = hasUnsent() || slab.next(address) != PackSlab.NONE;
    boolean isPack = PackLayout.isPack(bytes, offset, length);
    if (isBegun || (isBehind && isPack && length < Math.min(FIRST_PACK_LENGTH, packBytes) / 2)) {
      reader.load(bytes, offset, length);
      while (reader.next()) {
        if (!send(reader.output())) {
          return false;
        }
      }
      return true;
    }
    var status = isPack ? AnswerChannel.Status.OUTPUT_PACK : AnswerChannel.Status.OUTPUT;
    if (!flush() || !sendOutputs(status, slab.lastNumber(address), bytes, offset, length)) {
      return false;
    }
    next = slab.lastNumber(address) + 1;
    epoch = slab.lastEpoch(address);
    return true;
  }

  int datagramPayloadLength() {
    return channel.datagramPayloadLength();
  }

  /** Sends the outputs that wait in a pack. Returns false on back pressure. */
  boolean flush() {
    if (hasUnsent()
        && sendOutputs(
            AnswerChannel.Status.OUTPUT_PACK, lastPacked, pack.seal(), 0, pack.length())) {
      pack.clear();
    }
    return !hasUnsent();
  }

  boolean hasUnsent() {
    return !pack.isEmpty();
  }

  /**
   * Lets this feed use the subscriber's answer channel, where outputs share a datagram with the
   * answers. The two channels are not ordered, so the feed switches only when its own channel has
   * delivered everything. Call this on the apply thread.
   *
   * @param received the last number that the subscriber has reported.
   */
  void share(OutputSender.Clients clients, long received) {
    shared = received >= lastOnOwnChannel ? clients : OutputSender.Clients.NONE;
  }

  /** Returns to this feed's own channel. Call this before another thread gets the feed. */
  void stopSharing() {
    shared = OutputSender.Clients.NONE;
  }

  private boolean sendOutputs(
      AnswerChannel.Status status, long last, DirectBuffer buffer, int offset, int length) {
    AnswerChannel answers = shared.answerChannel(request);
    AnswerChannel to = answers == null ? channel : answers;
    boolean isSent =
        to.send(status, request.followerId(), last, lossEpoch.getAsLong(), buffer, offset, length)
            == AnswerChannel.Result.SENT;
    if (isSent && answers == null) {
      lastOnOwnChannel = last;
    }
    return isSent;
  }

  /**
   * Stops the feed because the outputs that the subscriber needs next have been deleted. The
   * subscriber may resume at output number {@code earliest}.
   *
   * @param epochBefore the epoch of the output before that one.
   */
  void stopAtGap(long earliest, long epochBefore) {
    stoppedEpoch = epochBefore;
    stopped = AnswerChannel.Status.OUTPUTS_GONE;
    stoppedNumber = earliest;
  }

  /** Stops the feed, and sets the reason that is sent to the subscriber. */
  void refuse(String reason) {
    refuse(0, reason);
  }

  /** Stops the feed of a subscriber whose history differs from output {@code differsFrom} on. */
  void refuse(long differsFrom, String reason) {
    stopped = AnswerChannel.Status.OUTPUTS_REFUSED;
    stoppedNumber = differsFrom;
    stoppedEpoch = 0;
    stoppedText = new UnsafeBuffer(reason.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns whether this feed is stopped. A stopped feed sends no outputs until the subscriber
   * makes a new request.
   */
  boolean isStopped() {
    return stopped != null || ask == 0;
  }

  /**
   * Sends the stream's last number, so that the subscriber can detect a gap. A stopped feed sends
   * the reason for the stop instead.
   *
   * @param rules the rules version, which tells the subscriber what the nodes can read.
   * @return false on back pressure, in which case the caller should retry.
   */
  boolean sendStatus(long last, int rules) {
    long id = request.followerId();
    long number = request.isProbe() ? last : stoppedNumber;
    statusPayload.putLong(0, lossEpoch.getAsLong(), ByteOrder.LITTLE_ENDIAN);
    AnswerChannel.Result result =
        stopped == null
            ? channel.send(
                AnswerChannel.Status.OUTPUTS_UP_TO, id, last, rules, statusPayload, 0, Long.BYTES)
            : channel.send(
                stopped, id, number, stoppedEpoch, stoppedText, 0, stoppedText.capacity());
    return result != AnswerChannel.Result.BACK_PRESSURED;
  }

  /** Marks the feed as abandoned. Thread-safe. */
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
