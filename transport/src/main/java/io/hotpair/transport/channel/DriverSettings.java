package io.hotpair.transport.channel;

import io.aeron.Aeron;
import io.aeron.driver.MaxMulticastFlowControl;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.StaticDelayGenerator;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;
import org.agrona.concurrent.status.CountersReader;

/**
 * The Aeron settings that Hotpair uses. Aeron's defaults assume that tens of milliseconds do not
 * matter, and that a sender must wait for every receiver. Most of these settings also appear in the
 * channel URIs, so they apply to an external driver too.
 */
public final class DriverSettings {
  /** The id of a short-lived stream that has no subscribers. It prepares a socket. */
  public static final int PREPARING_STREAM = 100;

  /** The number of driver counters that a client's two streams use. */
  public static final int COUNTERS_OF_CLIENT = 12;

  /**
   * The default MTU. With all headers added, 1408 bytes fit in a 1500-byte Ethernet frame, so IP
   * never fragments a datagram. {@link TopologyBuilder#mtuLength} overrides this value.
   */
  public static final int MTU_LENGTH = 1408;

  /**
   * The term length of a control stream, 256 KiB. Control frames are small, and old frames have no
   * value.
   */
  public static final int CONTROL_TERM_LENGTH = 256 << 10;

  /**
   * The term length of the live record stream, 4 MiB. All three terms are written in rotation. Lost
   * data can be retransmitted until the sender is half a term ahead. At 10 MB/s that gives a
   * stalled thread 0.2 s to resume.
   */
  public static final int RECORD_TERM_LENGTH = 4 << 20;

  /**
   * The minimum term length of the other streams that carry records, operations or answers, 1 MiB.
   * A message can fill at most an eighth of a term, so longer messages need longer terms. A
   * receiver that misses data on these streams requests it again.
   */
  public static final int DATA_TERM_LENGTH = 1 << 20;

  /**
   * The initial term length of a client's answer stream, 256 KiB. The terms are short because a
   * node has many such streams. An answer that does not fit now is sent later from the node's
   * cache. Longer answers get longer terms.
   */
  public static final int ANSWER_TERM_LENGTH = 256 << 10;

  /**
   * The term length for the answers to clients that share their streams, 1 MiB. Many sessions fill
   * the usual window with frames of one answer each, and a node then retries them all in every duty
   * cycle. A lone session gets full frames, and gains nothing from a wider window.
   */
  public static final int WIDE_TERM_LENGTH = 1 << 20;

  /**
   * The response stream id with which a client asks for {@link #WIDE_TERM_LENGTH}. A channel
   * parameter would not do, because nodes accept none from a client that has its own key.
   */
  public static final int WIDE_ANSWER_STREAM = 106;

  /**
   * The ingress term length of a subscriber, 128 KiB. A subscriber sends only its position. The
   * terms cannot be shorter, because the receiver window is half a term and must hold the longest
   * datagram.
   */
  public static final int FOLLOWER_TERM_LENGTH = 128 << 10;

  private static final int MESSAGES_IN_TERM = 8;

  /** An upper bound on the frame and record headers that precede a payload. */
  private static final int MAX_HEADERS_LENGTH = 512;

  /**
   * The term length for the longest payload, 16 MiB. A sender that announces longer terms is
   * rejected.
   */
  public static final int MAX_TERM_LENGTH = termLength(Topology.MAX_PAYLOAD_LENGTH);

  /**
   * The delay between detecting a gap and sending a NAK, 20 µs (Aeron: 10 ms). Datagrams are rarely
   * reordered on a single switch or on loopback, so a gap means a loss. Aeron's random back-off
   * protects large groups. It is not needed for two or three receivers, because the sender ignores
   * duplicate NAKs.
   *
   * <p>Set this delay on an external driver yourself. Aeron honors the channel parameter only for
   * answer streams.
   */
  public static final long NAK_DELAY_NS = 20_000;

  /**
   * The delay before a NAK is repeated, 10 ms. It must exceed the time needed to retransmit a large
   * gap. With a delay of 1 ms, a returning node kept repeating its NAK during the retransmission,
   * and a client sent nothing but retransmissions for 20 s (830 MB).
   */
  public static final long NAK_RETRY_DELAY_NS = 10_000_000;

  /** The delay before a retransmission. Lost data is retransmitted immediately. */
  public static final long RETRANSMIT_DELAY_NS = 0;

  /**
   * How long a sender ignores further NAKs for data that it has just retransmitted, 8 ms (Aeron: 10
   * ms). This must be less than {@link #NAK_RETRY_DELAY_NS}, or the repeated NAK would be ignored.
   */
  public static final long RETRANSMIT_LINGER_NS = 8_000_000;

  /**
   * How far a sender may run ahead of a receiver, 512 KiB. That is 25 ms at 20 MB/s, so a
   * descheduled receiver thread does not stall the sender. The window is reduced if the system
   * limits the socket's receive buffer to less.
   */
  public static final int RECEIVER_WINDOW_LENGTH = 512 << 10;

  /**
   * The length of the socket buffers, 4 MiB. The buffers absorb a burst while the receiver thread
   * is descheduled. They are smaller if net.core.rmem_max or wmem_max is lower.
   */
  public static final int SOCKET_BUFFER_LENGTH = 4 << 20;

  /**
   * How long a receiver keeps the image of a silent sender, 500 ms (Aeron: 10 s).
   *
   * <p>A dead sender blocks nothing in the meantime. With a shorter timeout, a stalled thread would
   * drop the image of a live sender. With a longer timeout, a receiver that has fallen beyond the
   * retransmission window would recover more slowly, because it rejoins after twice this time.
   * {@code IdleSignals} sets a longer timeout for answer streams.
   */
  public static final long IMAGE_LIVENESS_TIMEOUT_NS = 500_000_000;

  /**
   * The interval at which the driver checks its timeouts, 100 ms (Aeron: 1 s). A longer interval
   * would make the short timeouts inaccurate.
   */
  public static final long TIMER_INTERVAL_NS = 100_000_000;

  /**
   * The interval between the status messages of an idle receiver, 150 ms. Status messages keep a
   * sender connected, and this interval tolerates the loss of two in a row. A shorter interval
   * would be costly, because each client also receives the status messages for all other clients.
   */
  public static final long STATUS_MESSAGE_TIMEOUT_NS = 150_000_000;

  /**
   * How long a publication stays connected without a status message, 500 ms (Aeron: 5 s). If its
   * only receiver has died, a sender that is a full window ahead is back-pressured until this
   * timeout expires. {@code IdleSignals} sets a longer timeout for client streams.
   */
  public static final long PUBLICATION_CONNECTION_TIMEOUT_NS = 500_000_000;

  /** How long a closed publication can still retransmit lost data, 100 ms (Aeron: 5 s). */
  public static final long PUBLICATION_LINGER_NS = 100_000_000;

  /**
   * How long a driver keeps a silent client, 1 hour (Aeron: 10 s, after which the client is
   * permanently closed). An embedded driver and its client are in the same process, and must both
   * resume after a SIGSTOP or a long GC pause.
   */
  public static final long CLIENT_LIVENESS_TIMEOUT_NS = TimeUnit.HOURS.toNanos(1);

  /**
   * Aeron requires this timeout to exceed {@link #CLIENT_LIVENESS_TIMEOUT_NS}. It has no effect on
   * exclusive publications.
   */
  public static final long PUBLICATION_UNBLOCK_TIMEOUT_NS = TimeUnit.HOURS.toNanos(2);

  /**
   * How long a client waits for a silent embedded driver, 1 hour (Aeron: 10 s). Both must resume
   * after a long pause of the process.
   */
  public static final long EMBEDDED_DRIVER_TIMEOUT_MS = TimeUnit.HOURS.toMillis(1);

  /**
   * How long a client waits for a silent external driver, 10 s. An external driver can die
   * independently of its client.
   */
  public static final long EXTERNAL_DRIVER_TIMEOUT_MS = 10_000;

  /**
   * How long an IPC sender waits for a stalled subscriber, 500 ms (Aeron: 5 s). A UDP sender would
   * not wait for that subscriber either. The subscriber may rejoin after the same time.
   */
  public static final long UNTETHERED_TIMEOUT_NS = 500_000_000;

  /**
   * The length of the counter values buffer, 1 MiB (Aeron: 8 MiB). This is Aeron's minimum, and the
   * labels take four times as much. The buffer holds 8,192 counters. A node uses about a hundred,
   * plus twelve for each client. A driver touches all of this memory at startup.
   */
  public static final int COUNTERS_LENGTH = 1 << 20;

  /**
   * This much free shared memory is ample. The counters buffer grows only then. With less, memory
   * limits the number of clients before {@link #COUNTERS_LENGTH} does.
   */
  public static final long ROOMY_BYTES = 1L << 30;

  /**
   * The free space below which a driver warns about each new buffer, 8 MiB. Aeron's default of 160
   * MiB is more than a container has. {@link io.hotpair.transport.memory.BufferNeed} checks once,
   * at startup, that there is enough memory.
   */
  public static final long LOW_SPACE_BYTES = 8 << 20;

  /** The interval between checks for a silent destination's new address, 250 ms (Aeron: 1 s). */
  private static final long RE_RESOLUTION_INTERVAL_NS = 250_000_000;

  /**
   * How often a busy receiver sends its status messages and NAKs: after every read (Aeron: every
   * tenth). One read takes a whole batch, so ten could use up a sender's window.
   */
  private static final int READS_BEFORE_REPORTS = 1;

  private DriverSettings() {}

  /**
   * Returns the length of the counter values buffer for a number of clients. The length exceeds the
   * minimum only if the directory has room for the clients' term buffers.
   */
  public static int countersLength(int clients, Path directory) {
    int length = clients * COUNTERS_OF_CLIENT * CountersReader.COUNTER_LENGTH;
    boolean isRoomy = length > COUNTERS_LENGTH && directory.toFile().getUsableSpace() > ROOMY_BYTES;
    return isRoomy ? BitUtil.findNextPositivePowerOfTwo(length) : COUNTERS_LENGTH;
  }

  /** Returns the term length in bytes for a kind of stream. */
  public static int termLength(StreamKind kind, Topology topology) {
    int longestOperation = topology.longestOperation();
    return switch (kind) {
      case CONTROL -> CONTROL_TERM_LENGTH;
      case RECORDS -> Math.max(RECORD_TERM_LENGTH, termLength(longestOperation));
      case CATCH_UP -> Math.max(2 * topology.transferWindow(), termLength(longestOperation));
      case INGRESS -> termLength(longestOperation);
      case ANSWERS -> ANSWER_TERM_LENGTH; // reopened with longer terms when needed
    };
  }

  /** Returns the maximum message length that Aeron allows for a term length. */
  public static int maxMessageLength(int termLength) {
    return termLength / MESSAGES_IN_TERM;
  }

  /** Limits the MTU to the maximum message length. Aeron refuses a stream with a larger MTU. */
  public static int mtuLength(int wanted, int termLength) {
    return Math.min(wanted, maxMessageLength(termLength));
  }

  /**
   * Returns the term length in bytes for a stream that carries payloads of up to the given length.
   */
  public static int termLength(int longestPayload) {
    int needed = MESSAGES_IN_TERM * (longestPayload + MAX_HEADERS_LENGTH);
    return Math.max(DATA_TERM_LENGTH, BitUtil.findNextPositivePowerOfTwo(needed));
  }

  /** Returns the length of a socket's receive buffer on this host. */
  public static int receiveBufferLength() {
    return Math.min(SOCKET_BUFFER_LENGTH, SocketLimits.maxReceiveBufferLength());
  }

  /** Returns the length of a socket's send buffer on this host. */
  public static int sendBufferLength() {
    return Math.min(SOCKET_BUFFER_LENGTH, SocketLimits.maxSendBufferLength());
  }

  /** Returns the receiver window on this host. */
  public static int receiverWindowLength() {
    return Math.min(RECEIVER_WINDOW_LENGTH, receiveBufferLength());
  }

  /** Applies these settings to an embedded driver's context, and returns the context. */
  public static MediaDriver.Context apply(MediaDriver.Context context) {
    StaticDelayGenerator nakDelay = new StaticDelayGenerator(NAK_DELAY_NS, NAK_RETRY_DELAY_NS);
    return context
        .counterValuesBufferLength(COUNTERS_LENGTH)
        .mtuLength(MTU_LENGTH)
        .ipcMtuLength(MTU_LENGTH)
        .publicationTermBufferLength(DATA_TERM_LENGTH)
        .ipcTermBufferLength(DATA_TERM_LENGTH)
        .termBufferSparseFile(true)
        .lowStorageWarningThreshold(LOW_SPACE_BYTES)
        .unicastFeedbackDelayGenerator(nakDelay)
        .multicastFeedbackDelayGenerator(nakDelay)
        .nakUnicastDelayNs(NAK_DELAY_NS)
        .nakUnicastRetryDelayRatio(NAK_RETRY_DELAY_NS / NAK_DELAY_NS)
        .nakMulticastMaxBackoffNs(NAK_DELAY_NS)
        .retransmitUnicastDelayNs(RETRANSMIT_DELAY_NS)
        .retransmitUnicastLingerNs(RETRANSMIT_LINGER_NS)
        .multicastFlowControlSupplier((channel, streamId, id) ->
            streamId == StreamKind.CONTROL.streamId()
                ? new ControlFlow()
                : new MaxMulticastFlowControl())
        .socketRcvbufLength(receiveBufferLength())
        .socketSndbufLength(sendBufferLength())
        .initialWindowLength(receiverWindowLength())
        .imageLivenessTimeoutNs(IMAGE_LIVENESS_TIMEOUT_NS)
        .timerIntervalNs(TIMER_INTERVAL_NS)
        .reResolutionCheckIntervalNs(RE_RESOLUTION_INTERVAL_NS)
        .statusMessageTimeoutNs(STATUS_MESSAGE_TIMEOUT_NS)
        .receiverPollToSlowWorkRatio(READS_BEFORE_REPORTS)
        .publicationConnectionTimeoutNs(PUBLICATION_CONNECTION_TIMEOUT_NS)
        .publicationLingerTimeoutNs(PUBLICATION_LINGER_NS)
        .clientLivenessTimeoutNs(CLIENT_LIVENESS_TIMEOUT_NS)
        .publicationUnblockTimeoutNs(PUBLICATION_UNBLOCK_TIMEOUT_NS)
        .driverTimeoutMs(EMBEDDED_DRIVER_TIMEOUT_MS)
        .untetheredWindowLimitTimeoutNs(UNTETHERED_TIMEOUT_NS)
        .untetheredLingerTimeoutNs(UNTETHERED_TIMEOUT_NS)
        .untetheredRestingTimeoutNs(UNTETHERED_TIMEOUT_NS);
  }

  /**
   * Applies these settings to an Aeron client's context, and returns the context.
   *
   * @param embedded true if the driver runs in this process.
   */
  public static Aeron.Context apply(Aeron.Context context, boolean embedded) {
    return context.driverTimeoutMs(
        embedded ? EMBEDDED_DRIVER_TIMEOUT_MS : EXTERNAL_DRIVER_TIMEOUT_MS);
  }
}
