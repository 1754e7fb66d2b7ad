package io.hotpair.fix;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;

/** Forwards loopback connections, and cuts each after a random number of bytes in one direction. */
final class CuttingProxy implements AutoCloseable {
  /** A Logon and the first resent messages fit into this length. */
  private static final int EARLY_BYTES = 600;

  final AtomicInteger cuts = new AtomicInteger();

  private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile boolean isCutting = true;

  CuttingProxy(int target, long seed, int maxBytes) throws IOException {
    start(() -> accept(target, new SplittableRandom(seed), maxBytes));
  }

  int port() {
    return server.getLocalPort();
  }

  void stopCutting() {
    isCutting = false;
  }

  private static void start(Runnable task) {
    Thread thread = new Thread(task, "cutting-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept(int target, SplittableRandom random, int maxBytes) {
    while (!server.isClosed()) {
      Socket near = null;
      try {
        near = server.accept();
        sockets.add(near);
        Socket far = new Socket(InetAddress.getLoopbackAddress(), target);
        sockets.add(far);
        long limit = random.nextInt(random.nextInt(4) == 0 ? EARLY_BYTES : maxBytes);
        boolean cutsRequests = random.nextBoolean();
        forward(near, far, cutsRequests ? limit : Long.MAX_VALUE);
        forward(far, near, cutsRequests ? Long.MAX_VALUE : limit);
      } catch (IOException e) {
        CloseHelper.quietClose(near); // the initiator tries again
      }
    }
  }

  private void forward(Socket from, Socket to, long limit) {
    start(() -> {
      byte[] bytes = new byte[4096];
      try (from;
          to) {
        to.setTcpNoDelay(true);
        long left = limit;
        for (int count; (count = from.getInputStream().read(bytes)) > 0; left -= count) {
          if (count > left && isCutting) {
            to.getOutputStream().write(bytes, 0, (int) left);
            cuts.incrementAndGet();
            return;
          }
          to.getOutputStream().write(bytes, 0, count);
        }
      } catch (IOException e) {
        // The other direction has ended the connection.
      }
    });
  }

  @Override
  public void close() {
    CloseHelper.quietClose(server);
    CloseHelper.quietCloseAll(sockets);
  }
}
