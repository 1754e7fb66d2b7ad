package io.hotpair.engine.internal.liveness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Lets simulated processes end, as seen by a real server on loopback. Not thread-safe. */
public final class LivenessWarmUp implements LivenessHandler, AutoCloseable {
  private static final long CLUSTER_ID = 1;
  private static final int CONNECT_TIMEOUT_MS = 100;
  private static final int MAX_POLLS = 1_000;

  private final LivenessHandler handler;
  private @Nullable Selector selector;

  /** Null if loopback cannot be used. */
  private @Nullable LivenessServer server;

  private long nowNs;
  private long reports;

  public LivenessWarmUp(LivenessHandler handler) {
    this.handler = handler;
    try {
      selector = Selector.open();
      var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
      server = LivenessServer.listen(anyPort, CLUSTER_ID, null, this);
    } catch (IOException e) {
      close();
    }
  }

  /** Makes the handler learn that a process has ended, if necessary without a connection. */
  public void end(int nodeId, long incarnation) {
    try {
      if (server != null && selector != null) {
        connectAndClose(server, selector, nodeId, incarnation);
        return;
      }
    } catch (IOException e) {
      close();
    }
    handler.onLifeline(nodeId, incarnation, false);
  }

  private void connectAndClose(LivenessServer to, Selector waiter, int nodeId, long incarnation)
      throws IOException {
    try (SocketChannel process = SocketChannel.open()) {
      process.socket().connect(to.address(), CONNECT_TIMEOUT_MS);
      ByteBuffer hello = ByteBuffer.allocate(Hello.LENGTH);
      Hello.write(hello, CLUSTER_ID, nodeId, incarnation);
      process.write(hello.flip());
      awaitReport(to, waiter);
    }
    awaitReport(to, waiter);
    waiter.selectNow(key -> {}); // completes the close of the server's end
  }

  private void awaitReport(LivenessServer from, Selector waiter) throws IOException {
    long before = reports;
    for (int polls = 0; reports == before; polls++) {
      if (polls == MAX_POLLS) {
        throw new IOException("loopback delivers nothing");
      }
      waiter.selectNow(key -> {});
      nowNs += LivenessServer.ACCEPT_NS;
      from.poll(nowNs);
    }
  }

  /** A watchdog's connections are registered with a selector, and then close in another way. */
  @Override
  public void onConnection(SocketChannel channel) {
    try {
      channel.register(selector, SelectionKey.OP_READ);
    } catch (ClosedChannelException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void onLifeline(int nodeId, long incarnation, boolean isHeld) {
    reports++;
    handler.onLifeline(nodeId, incarnation, isHeld);
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(server, selector);
    server = null;
    selector = null;
  }
}
