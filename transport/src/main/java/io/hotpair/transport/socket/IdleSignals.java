package io.hotpair.transport.socket;

import io.aeron.driver.CongestionControlSupplier;
import io.aeron.driver.DefaultCongestionControlSupplier;
import io.aeron.driver.DefaultUnicastFlowControlSupplier;
import io.aeron.driver.FlowControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.StreamKind;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;

/**
 * Suppresses repeated heartbeats and status messages on idle client streams.
 *
 * <p>Aeron uses one rate for all streams, and Hotpair tunes that rate for the nodes. A client and a
 * node would exchange 33 such frames a second, which costs a whole core with very many clients. A
 * socket therefore sends an unchanged frame three times, to tolerate loss, and then only once a
 * second. It does so only if the peer has flagged that it uses the longer timeout. An external
 * driver does not set the flag.
 *
 * <p>Heartbeats from clients keep the normal rate. A node that has fallen too far behind a client
 * recovers only after the stream has timed out, so that timeout must stay short.
 *
 * <p>Each socket has one instance, which is used on the socket's thread. It allocates once for each
 * stream.
 */
public final class IdleSignals {
  static final int REPEATS = 3;
  static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  /** Tolerates the loss of two consecutive frames. */
  static final long TIMEOUT_NS = 3 * INTERVAL_NS + INTERVAL_NS / 2;

  /**
   * Marks a heartbeat or status message whose sender uses {@link #TIMEOUT_NS}. Aeron does not use
   * this flag bit.
   */
  private static final byte LONG_TIMEOUT_FLAG = 0x01;

  /** Exceeds the number of streams that a socket has at any one time. */
  private static final int MAX_STREAMS = 1 << 14;

  private static final int REPORT_TERM_ID_OFFSET = 16;
  private static final int REPORT_TERM_OFFSET_OFFSET = 20;

  /** The last frame sent for a stream whose peer uses the longer timeout. */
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
   * Configures a driver to use the longer timeout for client streams. Aeron reads a new stream's
   * timeout from the context immediately after calling these suppliers, on the same thread. The
   * suppliers can therefore set the timeout for each stream.
   */
  public static MediaDriver.Context configureTimeouts(MediaDriver.Context driver) {
    long livenessNs = driver.imageLivenessTimeoutNs();
    CongestionControlSupplier images =
        Objects.requireNonNullElseGet(
            driver.congestionControlSupplier(), DefaultCongestionControlSupplier::new);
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

  private static long timeoutNs(boolean isSuppressed, long usualNs) {
    return isSuppressed ? Math.max(TIMEOUT_NS, usualNs) : usualNs;
  }

  /** Handles a status message or a heartbeat that this socket has received. */
  void onHeard(int sessionId, int streamId, short flags) {
    if (!isOfClient(streamId)) {
      return;
    }
    long stream = Hashing.compoundKey(sessionId, streamId);
    if ((flags & LONG_TIMEOUT_FLAG) == 0) {
      signals.remove(stream);
    } else if (!signals.containsKey(stream)) {
      if (signals.size() == MAX_STREAMS) {
        signals.clear(); // most of these streams ended long ago
      }
      signals.put(stream, new Signal());
    }
  }

  /**
   * Returns whether a frame can be suppressed. Also flags the heartbeats and status messages of
   * client streams, to show that this side uses the longer timeout.
   */
  boolean isSuppressed(ByteBuffer frame) {
    int at = frame.position();
    int type = frame.get(at + HeaderFlyweight.TYPE_FIELD_OFFSET);
    if (type == HeaderFlyweight.HDR_TYPE_SM) {
      return isStatusSuppressed(frame);
    }
    boolean isHeartbeat = type == HeaderFlyweight.HDR_TYPE_DATA && frame.getInt(at) == 0;
    return isHeartbeat && isHeartbeatSuppressed(frame);
  }

  private boolean isStatusSuppressed(ByteBuffer report) {
    return markLongTimeout(report, LifeFrame.streamId(report))
        && isRepeated(
            report, LifeFrame.stream(report), REPORT_TERM_ID_OFFSET, REPORT_TERM_OFFSET_OFFSET);
  }

  private boolean isHeartbeatSuppressed(ByteBuffer heartbeat) {
    int sessionId = LifeFrame.intAt(heartbeat, DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET);
    int streamId = LifeFrame.intAt(heartbeat, DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET);
    return markLongTimeout(heartbeat, streamId)
        && isOfAnswers(streamId)
        && isRepeated(
            heartbeat,
            Hashing.compoundKey(sessionId, streamId),
            DataHeaderFlyweight.TERM_ID_FIELD_OFFSET,
            DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET);
  }

  private static boolean markLongTimeout(ByteBuffer frame, int streamId) {
    if (isOfClient(streamId)) {
      frame.put(HeaderFlyweight.FLAGS_FIELD_OFFSET, (byte) (flagsOf(frame) | LONG_TIMEOUT_FLAG));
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
    return streamId == StreamKind.ANSWERS.streamId()
        || streamId == DriverSettings.WIDE_ANSWER_STREAM;
  }
}
