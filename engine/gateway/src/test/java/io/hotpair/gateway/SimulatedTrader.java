package io.hotpair.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** A client process that follows docs/gateway.md. The answer to an order is the order itself. */
final class SimulatedTrader implements AutoCloseable {
  final boolean isExclusive;
  final Map<Long, Long> unanswered = new TreeMap<>();
  private final ByteBuffer input = ByteBuffer.allocate(4096);
  private @Nullable SocketChannel socket;
  private boolean isAccepted;
  private long nextOperation;

  // The position.
  String token;

  long next;
  String debug = "";
  boolean isEnded;
  boolean isHung;

  /** Whether the current connection has delivered the answer to another client's order. */
  boolean isMisled;

  SimulatedTrader(boolean isExclusive, String token, long next) {
    this.isExclusive = isExclusive;
    this.token = token;
    this.next = next;
  }

  boolean hasStarted() {
    return nextOperation > 0;
  }

  boolean isConnected() {
    return socket != null;
  }

  boolean isAccepted() {
    return isAccepted;
  }

  /** An ordinary client first asks for its free number, and may send orders before {@code A}. */
  void logIn(SocketChannel connection) {
    socket = connection;
    long number = isExclusive || hasStarted() ? next : 0;
    String fields = String.format(Locale.ROOT, "%-16s%10s%20d", "alice", token, number);
    if (isExclusive) {
      write(Soup.packet(Soup.EXCLUSIVE_LOGIN_REQUEST, fields + (hasStarted() ? "R" : "T")));
    } else {
      write(Soup.packet(Soup.LOGIN_REQUEST, fields));
      resend();
    }
  }

  void submit(long order) {
    unanswered.put(nextOperation, order);
    if (isAccepted || (!isExclusive && isConnected())) {
      send(nextOperation, order);
    }
    nextOperation++;
  }

  private void resend() {
    for (Map.Entry<Long, Long> each : unanswered.entrySet()) {
      send(each.getKey(), each.getValue());
    }
  }

  private void send(long number, long order) {
    ByteBuffer packet = ByteBuffer.allocate(19).putShort((short) 17).put(Soup.UNSEQUENCED_DATA);
    write(packet.putLong(number).putLong(order).array());
  }

  private void write(byte[] bytes) {
    try {
      if (socket != null) {
        socket.write(ByteBuffer.wrap(bytes));
      }
    } catch (IOException e) {
      // The next read fails too.
    }
  }

  /** Handles at most one packet. */
  void poll() {
    if (socket == null) {
      return;
    }
    int count;
    try {
      count = socket.read(input);
    } catch (IOException e) {
      count = -1;
    }
    if (input.position() >= Soup.HEADER_LENGTH) {
      byte[] packet = new byte[input.flip().getShort()];
      input.get(packet).compact();
      onPacket(ByteBuffer.wrap(packet), new String(packet, 1, packet.length - 1, US_ASCII));
    } else if (count < 0) {
      close();
    }
  }

  private void onPacket(ByteBuffer packet, String text) {
    switch (packet.get()) {
      case Soup.LOGIN_CHALLENGE -> write(Soup.packet(Soup.LOGIN_CONFIRMATION, ""));
      case Soup.LOGIN_ACCEPTED -> onAccepted(text);
      case Soup.SEQUENCED_DATA -> onAnswer(packet.position(2 + HistoryToken.LENGTH));
      case Soup.DEBUG -> debug = text;
      case Soup.LOGIN_REJECTED, Soup.END_OF_SESSION -> end();
      default -> assertEquals(Soup.SERVER_HEARTBEAT, packet.get(0));
    }
  }

  private void onAccepted(String text) {
    token = text.substring(0, HistoryToken.LENGTH);
    long first = Long.parseLong(text.substring(10, 30).trim());
    boolean isStarting = !hasStarted();
    isAccepted = true;
    next = next == 0 ? first : next;
    if (isExclusive) {
      nextOperation = isStarting ? Long.parseLong(text.substring(30).trim()) : nextOperation;
      resend();
    } else if (isStarting) {
      nextOperation = first;
      close(); // logs in again, for the missed answers
    }
  }

  private void onAnswer(ByteBuffer packet) {
    long checksum = isExclusive ? packet.getLong() : 0;
    long answered = packet.getLong();
    Long own = unanswered.remove(next++);
    if (isExclusive) {
      assertEquals(checksumOf(answered), checksum, "an answer has its operation's checksum");
    }
    if (own != null && own != answered) {
      isMisled = true;
      if (isExclusive) {
        debug = "NUMBER_REUSED: found by the client";
        end();
      }
    }
  }

  private static long checksumOf(long order) {
    CRC32 crc = new CRC32();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(order).array());
    return crc.getValue();
  }

  private void end() {
    isEnded = true;
    close();
  }

  @Override
  public void close() {
    CloseHelper.quietClose(socket);
    socket = null;
    isAccepted = false;
    isMisled = false;
    input.clear();
  }
}
