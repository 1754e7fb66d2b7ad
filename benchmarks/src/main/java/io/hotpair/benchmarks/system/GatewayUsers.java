package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.load.LoadTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Many SoupBinTCP clients that take turns to send the operations of one load. A poll visits only
 * the connections that have something to read or to write.
 */
final class GatewayUsers implements LoadTarget {
  private static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(1);

  /** A gateway limits the pending logins from one address. */
  private static final int LOGINS_AT_ONCE = 50;

  private final List<GatewayTarget> users = new ArrayList<>();
  private final Queue<GatewayTarget> writing = new ArrayDeque<>();
  private final Selector selector;
  private final Consumer<SelectionKey> reader = key -> ((GatewayTarget) key.attachment()).poll();
  private long offered;
  private long nextHeartbeatNs = System.nanoTime();
  private int nextToBeat;

  GatewayUsers(int port, int count, int window, AnswerSink sink) {
    try {
      selector = Selector.open();
      for (int i = 0; i < count; i++) {
        int lane = i;
        GatewayTarget user =
            new GatewayTarget(
                port,
                "u" + i,
                window,
                (number, nodeId, atNs, buffer, offset, length) ->
                    sink.onAnswer((number - 1) * count + lane + 1, atNs));
        users.add(user);
        user.register(selector);
        user.poll();
        if (users.size() % LOGINS_AT_ONCE == 0 || users.size() == count) {
          RunningSystem.await(
              "the logins",
              RunningSystem.START_TIMEOUT_S,
              () -> users.stream().allMatch(GatewayTarget::isLoggedIn),
              this::poll);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public long offer(DirectBuffer buffer, int offset, int length) {
    GatewayTarget user = users.get((int) (offered % users.size()));
    boolean wasWriting = user.hasUnwritten();
    if (user.offer(buffer, offset, length) < 0) {
      return NO_ROOM;
    }
    if (!wasWriting) {
      writing.add(user);
    }
    return ++offered;
  }

  @Override
  public int poll() {
    try {
      int work = writing.size();
      for (int left = work; left > 0; left--) {
        write(writing.remove());
      }
      if (System.nanoTime() - nextHeartbeatNs >= 0) {
        nextHeartbeatNs = System.nanoTime() + HEARTBEAT_NS / users.size();
        write(users.get(nextToBeat));
        nextToBeat = (nextToBeat + 1) % users.size();
      }
      return work + selector.selectNow(reader);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void write(GatewayTarget user) throws IOException {
    user.write();
    if (user.hasUnwritten()) {
      writing.add(user);
    }
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(users);
    CloseHelper.quietClose(selector);
  }
}
