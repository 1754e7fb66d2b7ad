package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.sessions.StreamReport.First;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.agrona.BufferUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Delays duplicate answers, because a client needs each answer from only one node.
 *
 * <p>The view designates one member to answer first. Any other member delays its answers if the
 * client reports that another node's answers arrive first. After the delay, the member sends only
 * the answers that the client has not acknowledged. If the member becomes the first to answer, it
 * sends all delayed answers immediately.
 *
 * <p>Client acknowledgements are hints, and are not part of the replicated state. Without them, a
 * client simply gets two answers. A hint covers either one session, or all sessions on a stream. A
 * node answers in the order of the records, so one record stands for all earlier ones. If the first
 * node has left an answer out, its client sends the operation again.
 *
 * <p>The acknowledgements arrive on the sequencing thread. All else runs on the apply thread.
 */
final class DelayedAnswers {
  private static final int ANSWERED = 1;
  private static final int STREAM_ANSWERED = 2;
  private static final int NUMBER = Long.BYTES;
  private static final int IS_OWN = 2 * Long.BYTES;
  private static final int LENGTH = IS_OWN + Byte.BYTES;

  private final Long2ObjectHashMap<SessionEgress> egresses;
  private final SharedRole sharedRole;
  private final NanoClock clock;
  private final long afterNs;
  private final Queue<SessionEgress> waiting = new ArrayDeque<>();
  private final UnsafeBuffer message = new UnsafeBuffer(new byte[LENGTH]);
  private final MessageHandler handler = this::onAck;
  private final OneToOneRingBuffer acks;
  private final Limit ackBytes;
  private final Map<List<Object>, StreamReport> reports = new HashMap<>();
  private boolean wasFirst;

  DelayedAnswers(
      Long2ObjectHashMap<SessionEgress> egresses,
      SharedRole sharedRole,
      NanoClock clock,
      long afterNs,
      Limit ackBytes) {
    this.egresses = egresses;
    this.sharedRole = sharedRole;
    this.clock = clock;
    this.afterNs = afterNs;
    this.ackBytes = ackBytes;
    int length = ackBytes.intValue() + RingBufferDescriptor.TRAILER_LENGTH;
    acks =
        new OneToOneRingBuffer(
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(length, Long.BYTES)));
  }

  /**
   * Handles a client's acknowledgement of all answers up to {@code clientSequence}. Call this on
   * the sequencing thread.
   *
   * @param isOwn whether this node's copy of the latest answer arrived first.
   */
  void onAnswered(long sessionId, long clientSequence, boolean isOwn) {
    pass(ANSWERED, sessionId, clientSequence, isOwn);
  }

  /** Like {@link #onAnswered}, for all sessions at one address, up to a record. */
  void onStreamAnswered(long sessionId, long sequence, boolean isOwn) {
    pass(STREAM_ANSWERED, sessionId, sequence, isOwn);
  }

  private void pass(int type, long sessionId, long number, boolean isOwn) {
    message.putLong(0, sessionId);
    message.putLong(NUMBER, number);
    message.putByte(IS_OWN, (byte) (isOwn ? 1 : 0));
    if (!acks.write(type, message, 0, LENGTH)) {
      ackBytes.onReached(); // an acknowledgement is only a hint
    }
  }

  private void onAck(int type, MutableDirectBuffer buffer, int index, int length) {
    SessionEgress egress = egresses.get(buffer.getLong(index));
    if (egress == null) {
      return;
    }
    long number = buffer.getLong(index + NUMBER);
    boolean isOwn = buffer.getByte(index + IS_OWN) != 0;
    if (type == ANSWERED) {
      egress.onAnswered(number, isOwn);
    } else {
      egress.onStreamAnswered(number, isOwn);
    }
  }

  /** Returns the report that a session shares with the others at its address, until it leaves. */
  StreamReport join(int responseStreamId, String responseChannel) {
    List<Object> address = addressOf(responseStreamId, responseChannel);
    StreamReport report = reports.get(address);
    if (report == null) {
      report = new StreamReport();
      reports.put(address, report);
    }
    report.sessions++;
    report.first = First.UNKNOWN; // this session may want both answers
    return report;
  }

  void leave(int responseStreamId, String responseChannel) {
    List<Object> address = addressOf(responseStreamId, responseChannel);
    if (--reports.get(address).sessions == 0) {
      reports.remove(address);
    }
  }

  /**
   * The channel names the client's key, so no client can report for another. The result is no
   * record, because linking a record's hashCode would stall the first session.
   */
  private static List<Object> addressOf(int responseStreamId, String responseChannel) {
    return List.of(responseChannel, responseStreamId);
  }

  /**
   * Returns whether this node should delay its answers to a client, because another node's answers
   * reach that client first.
   */
  boolean shouldDelay(SessionEgress egress) {
    return afterNs > 0 && egress.prefersOtherNode() && !sharedRole.isFirstToAnswer();
  }

  /**
   * Delays an answer, so that it can be skipped if the client acknowledges another node's copy in
   * time.
   */
  void delay(SessionEgress egress, long clientSequence, long sequence) {
    if (egress.delay(clientSequence, sequence)) {
      waiting.add(egress);
      egress.waitUntil(clock.nanoTime() + afterNs);
    }
  }

  /** Sends the answers whose delay has expired. */
  void poll(long nowNs) {
    acks.read(handler);
    boolean isFirst = sharedRole.isFirstToAnswer();
    if (isFirst != wasFirst) {
      wasFirst = isFirst;
      // A new first node may start with a later record, which must not stand for the earlier ones.
      for (StreamReport report : reports.values()) {
        if (report.first == First.OTHER_NODE) {
          report.first = First.THIS_NODE;
        }
      }
    }
    while (!waiting.isEmpty() && (isFirst || waiting.peek().isTimeUp(nowNs))) {
      SessionEgress egress = waiting.remove();
      if (egress.sendDelayed(isFirst)) {
        waiting.add(egress);
        egress.waitUntil(nowNs + afterNs);
      }
    }
  }

  /** Discards all delayed answers after a snapshot has replaced the sessions. */
  void clear() {
    waiting.clear();
  }
}
