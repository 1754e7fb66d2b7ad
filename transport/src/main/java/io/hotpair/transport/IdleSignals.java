package io.hotpair.transport;

import io.aeron.driver.CongestionControlSupplier;
import io.aeron.driver.DefaultCongestionControlSupplier;
import io.aeron.driver.DefaultUnicastFlowControlSupplier;
import io.aeron.driver.FlowControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;

/**
 * Spares what the idle streams of clients say again and again. Aeron has one pace for all streams,
 * here that of the nodes: 33 heartbeats and reports a second between a client and a node, which is
 * a core's work for a crowd. So a socket sends the same signal three times, in case one is lost,
 * and then once a second, if the other end says that it waits so long: an external driver does not.
 *
 * <p>Heartbeats of clients keep their pace. A node that has fallen too far behind a client hears it
 * again only when it has given the stream up, which must be soon.
 *
 * <p>One for each socket, on its thread; allocates once for each stream.
 */
final class IdleSignals {
  static final int REPEATS = 3;
  static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  /** Two in a row may be lost. */
  static final long TIMEOUT_NS = 3 * INTERVAL_NS + INTERVAL_NS / 2;

  /** Among the flags of a heartbeat or a report, where Aeron has none: its sender waits so long. */
  private static final byte PATIENT = 0x01;

  /** More than a socket has at a time. */
  private static final int MOST_STREAMS = 1 << 14;

  private static final int REPORT_TERM_ID_OFFSET = 16;
  private static final int REPORT_TERM_OFFSET_OFFSET = 20;

  /** What was sent last about a stream whose other end is patient. */
  private static final class Signal {
    private long position;
    private byte flags;
    private int count;
    private long sentNs;
  }

  private final Long2ObjectHashMap<Signal> signals = new Long2ObjectHashMap<>();
  private final NanoClock clock;

  IdleSignals(NanoClock clock) {
    this.clock = clock;
  }

  /**
   * Has a driver wait for the spared signals. Aeron takes a stream's time-out from the context when
   * it makes the stream, just after it has asked these suppliers, on the same thread.
   */
  static MediaDriver.Context awaitedBy(MediaDriver.Context driver) {
    long livenessNs = driver.imageLivenessTimeoutNs();
    CongestionControlSupplier images = new DefaultCongestionControlSupplier();
    driver.congestControlSupplier(
        (id,
            channel,
            streamId,
            sessionId,
            term,
            mtu,
            control,
            source,
            clock,
            context,
            counters) -> {
          context.imageLivenessTimeoutNs(timeoutNs(isOfAnswers(streamId), livenessNs));
          return images.newInstance(
              id, channel, streamId, sessionId, term, mtu, control, source, clock, context,
              counters);
        });
    return driver
        .unicastFlowControlSupplier(awaiting(driver, new DefaultUnicastFlowControlSupplier()))
        .multicastFlowControlSupplier(awaiting(driver, driver.multicastFlowControlSupplier()));
  }

  private static FlowControlSupplier awaiting(MediaDriver.Context driver, FlowControlSupplier own) {
    long connectionNs = driver.publicationConnectionTimeoutNs();
    return (channel, streamId, id) -> {
      driver.publicationConnectionTimeoutNs(timeoutNs(isOfClient(streamId), connectionNs));
      return own.newInstance(channel, streamId, id);
    };
  }

  private static long timeoutNs(boolean isSpared, long usualNs) {
    return isSpared ? Math.max(TIMEOUT_NS, usualNs) : usualNs;
  }

  /** A receiver's report, or a sender's heartbeat, has come to this socket. */
  void onHeard(int sessionId, int streamId, short flags) {
    if (!isOfClient(streamId)) {
      return;
    }
    long stream = Hashing.compoundKey(sessionId, streamId);
    if ((flags & PATIENT) == 0) {
      signals.remove(stream);
    } else if (!signals.containsKey(stream)) {
      if (signals.size() == MOST_STREAMS) {
        signals.clear(); // most of them are long gone
      }
      signals.put(stream, new Signal());
    }
  }

  /** Whether a frame need not be sent; if it is a signal, it says that this end is patient. */
  boolean isSpared(ByteBuffer frame) {
    int at = frame.position();
    int type = frame.get(at + HeaderFlyweight.TYPE_FIELD_OFFSET);
    if (type == HeaderFlyweight.HDR_TYPE_SM) {
      return isReportSpared(frame);
    }
    boolean isHeartbeat = type == HeaderFlyweight.HDR_TYPE_DATA && frame.getInt(at) == 0;
    return isHeartbeat && isHeartbeatSpared(frame);
  }

  private boolean isReportSpared(ByteBuffer report) {
    return markPatient(report, LifeFrame.streamId(report))
        && isRepeated(
            report, LifeFrame.stream(report), REPORT_TERM_ID_OFFSET, REPORT_TERM_OFFSET_OFFSET);
  }

  private boolean isHeartbeatSpared(ByteBuffer heartbeat) {
    int sessionId = LifeFrame.intAt(heartbeat, DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET);
    int streamId = LifeFrame.intAt(heartbeat, DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET);
    return markPatient(heartbeat, streamId)
        && isOfAnswers(streamId)
        && isRepeated(
            heartbeat,
            Hashing.compoundKey(sessionId, streamId),
            DataHeaderFlyweight.TERM_ID_FIELD_OFFSET,
            DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET);
  }

  private static boolean markPatient(ByteBuffer frame, int streamId) {
    if (isOfClient(streamId)) {
      frame.put(HeaderFlyweight.FLAGS_FIELD_OFFSET, (byte) (flagsOf(frame) | PATIENT));
    }
    return isOfClient(streamId);
  }

  private boolean isRepeated(ByteBuffer frame, long stream, int termIdAt, int termOffsetAt) {
    Signal last = signals.get(stream);
    if (last == null) {
      return false;
    }
    long position = Hashing.compoundKey(frame.getInt(termIdAt), frame.getInt(termOffsetAt));
    if (position != last.position || flagsOf(frame) != last.flags) {
      last.position = position;
      last.flags = flagsOf(frame);
      last.count = 0;
    }
    long nowNs = clock.nanoTime();
    if (last.count == REPEATS && nowNs - last.sentNs < INTERVAL_NS) {
      return true;
    }
    last.count = Math.min(REPEATS, last.count + 1);
    last.sentNs = nowNs;
    return false;
  }

  private static byte flagsOf(ByteBuffer frame) {
    return frame.get(HeaderFlyweight.FLAGS_FIELD_OFFSET);
  }

  private static boolean isOfClient(int streamId) {
    return streamId == StreamKind.INGRESS.streamId() || isOfAnswers(streamId);
  }

  private static boolean isOfAnswers(int streamId) {
    return streamId == StreamKind.ANSWERS.streamId();
  }
}
