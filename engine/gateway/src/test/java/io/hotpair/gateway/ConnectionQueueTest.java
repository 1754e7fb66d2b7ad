package io.hotpair.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.gateway.access.Accepted;
import io.hotpair.gateway.access.RateLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConnectionQueueTest {
  private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final int LOGIN_LENGTH = Soup.HEADER_LENGTH + HistoryToken.LENGTH + 20;

  private final List<Connection> closed = new ArrayList<>();
  private final ConnectionQueue queue = new ConnectionQueue(closed::add, 0);
  private final Selector selector = Selector.open();
  private long nowMs;

  ConnectionQueueTest() throws IOException {}

  /** A client that sends nothing, and its session. */
  private final class User implements Upstream, ByteChannel {
    final ConnectionQueue.Entry entry = queue.newEntry();
    final Downstream downstream = new Downstream(this, false);
    final Connection connection;
    long maxIdleNs = 500 * MS;
    boolean isSettled = true;
    boolean isReading = true;
    int polls;

    User() throws IOException {
      SocketChannel socket = SocketChannel.open();
      SelectionKey key = socket.configureBlocking(false).register(selector, 0);
      var login = new LoginRequest("A", "", "", 0, LoginRequest.Mode.ORDINARY, true);
      connection =
          new Connection(
              new Accepted<>(this, socket, login), key, downstream, this, new RateLimit(0), 0);
      downstream.accept(0, 1);
      queue.add(entry, connection, 0);
    }

    @Override
    public int poll() {
      polls++;
      return 0;
    }

    @Override
    public boolean isSettled() {
      return isSettled;
    }

    @Override
    public long maxIdleNs() {
      return maxIdleNs;
    }

    @Override
    public int write(ByteBuffer from) {
      int count = isReading ? from.remaining() : 0;
      from.position(from.position() + count);
      return count;
    }

    @Override
    public int read(ByteBuffer to) {
      return 0;
    }

    @Override
    public boolean query(long id, QueryKind kind, DirectBuffer query) {
      throw new AssertionError("no query was sent");
    }

    @Override
    public boolean offer(long number, DirectBuffer buffer, int offset, int length) {
      return false;
    }

    @Override
    public long operations() {
      return 0;
    }

    @Override
    public String problem() {
      return null;
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(queue.all());
    CloseHelper.close(selector);
  }

  private void run(long cycles) {
    for (long end = nowMs + cycles; nowMs < end; nowMs++) {
      queue.poll(nowMs * MS);
    }
  }

  @Test
  void shouldPollAnIdleConnectionOnlyForItsTicksAndWhenItIsWoken() throws IOException {
    User idle = new User();
    User waiting = new User();
    waiting.isSettled = false;
    run(1_000);
    assertEquals(List.of(10, 500), List.of(idle.polls, waiting.polls));

    run(5);
    idle.entry.wake();
    idle.entry.wake();
    run(5);
    assertEquals(12, idle.polls);
  }

  @Test
  void shouldNeedNoPollsForTheTicksOfAConnectionThatHasTraffic() throws IOException {
    User busy = new User();
    for (int i = 0; i < 100; i++) {
      busy.entry.wake();
      run(70);
    }
    assertEquals(100, busy.polls);
    assertEquals(9 * Soup.HEADER_LENGTH, busy.downstream.written() - LOGIN_LENGTH, "heartbeats");
  }

  @Test
  void shouldSendAHeartbeatEverySecondAlthoughAnEarlyTickShiftsTheOthers() throws IOException {
    User user = new User();
    long writtenMs = 0;
    for (int i = 0; i < 15_000; i++) {
      long written = user.downstream.written();
      if (i % 457 == 0) {
        user.entry.wake();
      }
      run(1);
      writtenMs = user.downstream.written() == written ? writtenMs : nowMs;
      assertTrue(nowMs - writtenMs < 950, "silent since " + writtenMs);
    }
  }

  @Test
  void shouldSpreadTheTicksThatAreDueTogether() throws IOException {
    List<User> users = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      users.add(new User());
    }
    run(100);
    List<Integer> pollsByRound = new ArrayList<>();
    for (int i = 0; i < 11; i++) {
      users.forEach(user -> user.polls = 0);
      run(10);
      pollsByRound.add(users.stream().mapToInt(user -> user.polls).sum());
    }
    assertEquals(List.of(40, 40, 40, 40, 40, 0, 0, 0, 0, 0, 40), pollsByRound);
  }

  @Test
  void shouldTickOftenEnoughForAShortSessionTimeout() throws IOException {
    User idle = new User();
    idle.maxIdleNs = 20 * MS;
    run(1_000);
    assertEquals(50, idle.polls);
  }

  @Test
  void shouldPollAgainOnceASlowReaderHasRoom() throws IOException {
    User slow = new User();
    slow.isReading = false;
    run(100);
    slow.isReading = true;
    slow.polls = 0;
    run(5);
    assertEquals(2, slow.polls, "the tick finds room, and messages may wait for that");
  }

  @Test
  void shouldEndAndForgetASilentClient() throws IOException {
    User silent = new User();
    run(21_000);
    assertEquals(Ending.Code.CLIENT_SILENT, silent.downstream.ending().code());
    assertEquals(List.of(silent.connection), closed);
    assertTrue(queue.all().isEmpty());
  }
}
