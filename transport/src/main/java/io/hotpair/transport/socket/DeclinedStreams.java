package io.hotpair.transport.socket;

import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.hotpair.transport.keys.KnownClient;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets a socket decline its optional streams, as a process in the inactive site does (X4). Each
 * status message carries the wish, so no sender needs to know the sites. Only the sender knows
 * whether its stream is optional ({@link Destinations}).
 *
 * <p>Use it only on the receiver thread. It allocates once for each stream.
 */
final class DeclinedStreams {
  /** Marks a status message. Aeron does not use this bit. */
  static final byte FLAG = 0x04;

  /** A sender that has sent no probe for this long is gone. */
  private static final long EXPIRY_NS = 5 * Destinations.PROBE_NS;

  /** Sends a status message, signed for a client or with the cluster's key. */
  @FunctionalInterface
  interface Socket {
    void send(ByteBuffer message, InetSocketAddress to, @Nullable KnownClient recipient);
  }

  /** The request with which a stream is resumed. */
  private static final class Resumption {
    private final ByteBuffer message;
    private final InetSocketAddress sender;
    private final @Nullable KnownClient recipient;
    private long heardNs;

    Resumption(ByteBuffer status, InetSocketAddress sender, @Nullable KnownClient recipient) {
      this.sender = sender;
      this.recipient = recipient;
      message = ByteBuffer.allocate(status.remaining()).order(status.order());
      message.put(status.duplicate()).flip();
      setFlag(message, StatusMessageFlyweight.SEND_SETUP_FLAG);
    }
  }

  private final BooleanSupplier isDeclining;
  private final Socket socket;
  private final Long2ObjectHashMap<Resumption> declined = new Long2ObjectHashMap<>();
  private long sweptNs;

  DeclinedStreams(BooleanSupplier isDeclining, Socket socket) {
    this.isDeclining = isDeclining;
    this.socket = socket;
  }

  /** Marks an outgoing status message if the socket declines, and remembers the stream. */
  void onStatus(
      ByteBuffer status, InetSocketAddress sender, @Nullable KnownClient recipient, long nowNs) {
    if (!isDeclining.getAsBoolean()) {
      return;
    }
    Resumption known = declined.get(LifeFrame.stream(status));
    if (known == null && hasRoom(nowNs)) {
      known = new Resumption(status, sender, recipient);
      declined.put(LifeFrame.stream(status), known);
    }
    if (known != null) {
      known.heardNs = nowNs;
    }
    setFlag(status, FLAG);
  }

  /** A stream that is not remembered resumes at its next probe. */
  private boolean hasRoom(long nowNs) {
    if (Math.abs(nowNs - sweptNs) >= EXPIRY_NS) {
      sweptNs = nowNs;
      declined.values().removeIf(stream -> nowNs - stream.heardNs >= EXPIRY_NS);
    }
    return declined.size() < InboundStreams.MAX_STREAMS;
  }

  /** Asks all senders to resume, once the socket no longer declines. Call this in every cycle. */
  void poll() {
    if (!declined.isEmpty() && !isDeclining.getAsBoolean()) {
      for (Resumption stream : declined.values()) {
        socket.send(stream.message, stream.sender, stream.recipient);
      }
      declined.clear();
    }
  }

  private static void setFlag(ByteBuffer status, int flag) {
    int at = HeaderFlyweight.FLAGS_FIELD_OFFSET;
    status.put(at, (byte) (status.get(at) | flag));
  }
}
