package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.lab.harness.load.LoadTarget.AnswerSink;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/** A SoupBinTCP client under load. It writes the waiting operations once in each poll. */
final class GatewayTarget implements LoadTarget {
  private static final int CAPACITY = 1 << 17;
  private static final int OPERATION_PREFIX = Short.BYTES + 1 + Long.BYTES;
  private static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(1);

  private final AnswerSink sink;
  private final int window;
  private final SocketChannel socket;
  private final ByteBuffer in = ByteBuffer.allocateDirect(CAPACITY);
  private final ByteBuffer out = ByteBuffer.allocateDirect(CAPACITY);

  /** The gateway's number for this target's first operation, or 0 until the login is accepted. */
  private long first;

  private long offered;
  private long answered;
  private long wroteNs;

  GatewayTarget(int port, String user, int window, AnswerSink sink) {
    this.sink = sink;
    this.window = window;
    try {
      socket = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String login = String.format(Locale.ROOT, "L%-26s%20d", user, 0);
    out.putShort((short) login.length()).put(login.getBytes(StandardCharsets.US_ASCII));
  }

  boolean isLoggedIn() {
    return first > 0;
  }

  boolean hasUnwritten() {
    return out.position() > 0;
  }

  /** Has a selector report when there is something to read. The key's attachment is this target. */
  void register(Selector selector) throws IOException {
    socket.register(selector, SelectionKey.OP_READ, this);
  }

  @Override
  public long offer(DirectBuffer buffer, int offset, int length) {
    if (offered - answered >= window || out.remaining() < OPERATION_PREFIX + length) {
      return NO_ROOM;
    }
    out.putShort((short) (1 + Long.BYTES + length)).put((byte) 'U').putLong(first + offered);
    buffer.getBytes(offset, out, length);
    return ++offered;
  }

  @Override
  public int poll() {
    try {
      int work = write();
      if (socket.read(in) < 0) {
        throw new CommandException("the gateway has closed the connection");
      }
      in.flip();
      while (in.remaining() > Short.BYTES
          && in.remaining() >= Short.BYTES + in.getChar(in.position())) {
        int end = in.position() + Short.BYTES + in.getChar(in.position());
        onPacket(in.get(in.position() + Short.BYTES), end);
        in.position(end);
        work++;
      }
      in.compact();
      return work;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  int write() throws IOException {
    long nowNs = System.nanoTime();
    if (out.position() == 0 && nowNs - wroteNs > HEARTBEAT_NS) {
      out.putShort((short) 1).put((byte) 'R');
    }
    if (out.position() == 0) {
      return 0;
    }
    wroteNs = nowNs;
    int count = socket.write(out.flip());
    out.compact();
    return count;
  }

  private void onPacket(byte type, int end) {
    if (type == 'S') {
      sink.onAnswer(++answered, System.nanoTime());
    } else if (type != 'H') {
      int start = in.position() + Short.BYTES + 1;
      String text = StandardCharsets.US_ASCII.decode(in.slice(start, end - start)).toString();
      if (type != 'A') {
        throw new CommandException("the gateway has ended the connection: " + text);
      }
      first = Long.parseLong(text.substring(text.lastIndexOf(' ') + 1));
    }
  }

  @Override
  public void close() {
    CloseHelper.quietClose(socket);
  }
}
