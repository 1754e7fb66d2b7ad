package io.hotpair.benchmarks.meter;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.hotpair.transport.sbe.AckDecoder;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** Counts one thread's calls, and adds up the legs of an order's path. */
final class Tally {
  // The streams whose datagrams end a leg. Their ids are part of the wire protocol.
  private static final int CONTROL = 101;
  static final int RECORDS = 102;
  static final int INGRESS = 104;
  static final int ANSWERS = 105;
  static final int NO_STREAM = -1;

  long systemCalls;
  long clockReads;
  long checksums;
  long copies;

  /** The datagrams with data, apart from heartbeats and views. */
  long datagrams;

  long pathSystemCalls;
  long pathClockReads;

  private final Thread thread;

  /** The first receiver of answers. A later one is the subscriber, whose stream has the same id. */
  private @Nullable SocketAddress client;

  private int awaitedStream = NO_STREAM;
  private boolean isOnPath;

  /** The start of the current leg, or the duration of the last one. */
  private long legNs;

  Tally(Thread thread) {
    this.thread = thread;
  }

  boolean isCounting() {
    return Thread.currentThread() == thread;
  }

  /** Begins a leg that ends with a datagram of the given stream, or else with {@link #endLeg}. */
  void beginLeg(int stream) {
    awaitedStream = stream;
    isOnPath = true;
    pathSystemCalls -= systemCalls;
    pathClockReads -= clockReads;
    legNs = System.nanoTime();
  }

  boolean isOnPath() {
    return isOnPath;
  }

  /** Ends the leg unless it has ended, and returns its duration. */
  long endLeg() {
    if (isOnPath) {
      legNs = System.nanoTime() - legNs;
      isOnPath = false;
      pathSystemCalls += systemCalls;
      pathClockReads += clockReads;
    }
    return legNs;
  }

  void onSent(ByteBuffer datagram, int start, int length, SocketAddress target) {
    if (!isCounting()) {
      return;
    }
    systemCalls++;
    int stream = streamOf(datagram, start, length);
    if (stream != NO_STREAM && (stream != CONTROL || isAck(datagram, start))) {
      datagrams++;
    }
    if (stream == ANSWERS && client == null) {
      client = target;
    }
    if (stream != NO_STREAM
        && stream == awaitedStream
        && (stream != ANSWERS || target.equals(client))) {
      endLeg();
    }
  }

  private static boolean isAck(ByteBuffer datagram, int start) {
    int message = start + DataHeaderFlyweight.HEADER_LENGTH;
    int template =
        Byte.toUnsignedInt(datagram.get(message + MessageHeaderDecoder.templateIdEncodingOffset()));
    return template == AckDecoder.TEMPLATE_ID;
  }

  private static int streamOf(ByteBuffer datagram, int start, int length) {
    if (length <= DataHeaderFlyweight.HEADER_LENGTH
        || datagram.get(start + HeaderFlyweight.TYPE_FIELD_OFFSET)
            != HeaderFlyweight.HDR_TYPE_DATA) {
      return NO_STREAM;
    }
    int id = datagram.getInt(start + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET);
    return datagram.order() == ByteOrder.LITTLE_ENDIAN ? id : Integer.reverseBytes(id);
  }
}
