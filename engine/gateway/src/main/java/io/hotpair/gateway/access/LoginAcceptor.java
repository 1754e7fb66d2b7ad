package io.hotpair.gateway.access;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Accepts connections and authenticates their logins on a dedicated thread, so that unauthenticated
 * peers cannot slow down the thread that serves the sessions. Both the number of unauthenticated
 * peers and the time allowed for a login are bounded.
 */
public class LoginAcceptor<L extends Login> implements AutoCloseable {
  private static final int SPARE_PENDING = 256;
  private static final int BACKLOG = 1024;
  private static final int ACCEPTS_PER_ROUND = 16;
  private static final int HANDOVER_CAPACITY = 16;
  private static final long TICK_MS = 100;

  /**
   * Where to listen, and whom to accept.
   *
   * @param maxPending the limit on unauthenticated connections; see {@link #maxPending(int)}
   * @param readers creates the reader for each connection
   */
  public record Options<L extends Login>(
      InetSocketAddress address,
      Reloader<?> settings,
      int maxPending,
      Supplier<LoginReader<L>> readers) {}

  private record Authenticated<L extends Login>(Accepted<L> accepted, Access checkedWith) {}

  /** Connections that compete with each other for room; see {@link #evict}. */
  private record Group(InetAddress from, boolean hasLogin) {
    static Group of(PendingConnection<?> connection) {
      return new Group(connection.from(), connection.hasLogin());
    }
  }

  private final Supplier<LoginReader<L>> readers;
  private final int maxPending;
  private final NanoClock clock;
  private final ThrottledLog connectionLog;
  private final Consumer<String> log;
  private final Reloader<?> settings;
  private final PasswordChecker passwords;
  private final ExecutorService passwordThread = BackgroundThreads.create("gateway-passwords");
  private final ExecutorService thread = BackgroundThreads.create("gateway-logins");
  private final Selector selector;
  private final ServerSocketChannel server;
  private final SelectionKey serverKey;

  /** The unauthenticated connections, oldest first. */
  private final List<PendingConnection<L>> pending = new ArrayList<>();

  private final Queue<Authenticated<L>> authenticated =
      new OneToOneConcurrentArrayQueue<>(HANDOVER_CAPACITY);
  private final AtomicLong dropped = new AtomicLong();
  private long nextAcceptNs;
  private long nextAcceptErrorNs;
  private volatile boolean isAccepting;
  private volatile boolean isClosed;
  private volatile @Nullable Throwable failure;

  /** Binds the port. Call {@link #start} next. */
  public LoginAcceptor(Options<L> options, NanoClock clock, Consumer<String> log)
      throws IOException {
    readers = options.readers();
    maxPending = options.maxPending();
    this.clock = clock;
    this.log = log;
    connectionLog = new ThrottledLog(log);
    nextAcceptNs = clock.nanoTime();
    nextAcceptErrorNs = nextAcceptNs;
    settings = options.settings();
    passwords = new PasswordChecker(this::verify, passwordThread);
    selector = Selector.open();
    ServerSocketChannel opened = null;
    try {
      opened = ServerSocketChannel.open();
      opened.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      opened.bind(options.address(), BACKLOG);
      opened.configureBlocking(false);
      serverKey = opened.register(selector, 0);
    } catch (IOException | RuntimeException e) {
      CloseHelper.quietCloseAll(opened, selector);
      throw e;
    }
    server = opened;
  }

  /**
   * Returns the limit on unauthenticated connections. The limit lets all clients connect at once,
   * but is at most a quarter of the process's file descriptors, because sessions need the rest.
   */
  public static int maxPending(int clients) {
    int wanted = SPARE_PENDING + clients;
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        && unix.getMaxFileDescriptorCount() > 0) {
      return (int) Math.min(wanted, unix.getMaxFileDescriptorCount() / 4);
    }
    return wanted;
  }

  private boolean verify(String realm, String user, char[] password) {
    return Objects.requireNonNull(settings.access().passwords()).verify(realm, user, password);
  }

  public void start() {
    thread.execute(this::run);
  }

  public int port() {
    return server.socket().getLocalPort();
  }

  /**
   * Turns accepting on or off. It is off initially. While it is off, new connections wait in the
   * kernel's backlog.
   */
  public void accepting(boolean isOn) {
    if (isAccepting != isOn) {
      isAccepting = isOn;
      selector.wakeup();
    }
  }

  /**
   * Hands over the next authenticated connection, which the caller must close. Call this method on
   * the thread that polls the {@link Reloader}.
   *
   * @return null if there is none.
   * @throws IOException if the acceptor's thread has failed.
   */
  public @Nullable Accepted<L> poll() throws IOException {
    if (failure != null) {
      throw new IOException("the gateway can no longer accept connections; restart it", failure);
    }
    Authenticated<L> next = authenticated.poll();
    if (next == null) {
      return null;
    }
    if (authenticated.isEmpty()) {
      selector.wakeup(); // further logins may be waiting for room, and must not wait for a tick
    }
    Login login = next.accepted.login();
    if (settings.access().stillAdmits(login, next.checkedWith)) {
      return next.accepted;
    }
    dropped.incrementAndGet();
    log.accept(login.name() + " is disconnected: its password was removed during its login");
    next.accepted.refuse(login.refusal());
    return null;
  }

  /** Returns how many connections were closed before they were authenticated. Thread-safe. */
  public long dropped() {
    return dropped.get();
  }

  private void run() {
    try {
      while (!isClosed) {
        boolean mayAccept = isAccepting && clock.nanoTime() - nextAcceptNs >= 0;
        serverKey.interestOps(mayAccept ? SelectionKey.OP_ACCEPT : 0);
        selector.select(TICK_MS);
        long nowNs = clock.nanoTime();
        if (selector.selectedKeys().contains(serverKey)) {
          acceptSome(nowNs);
        }
        selector.selectedKeys().clear();
        // Poll every connection, even if it is not ready, to drive timeouts and blocked handshake
        // writes.
        pending.removeIf(connection -> advance(connection, nowNs));
        passwords.poll(selector::wakeup);
        connectionLog.poll(nowNs);
      }
    } catch (IOException | RuntimeException | Error e) {
      failure = e;
    } finally {
      CloseHelper.quietCloseAll(pending);
    }
  }

  /**
   * Accepts a connection. Tests override this method to simulate running out of file descriptors.
   */
  protected SocketChannel accept() throws IOException {
    return server.accept();
  }

  private void acceptSome(long nowNs) {
    // Accept fewer connections than the limit, so that each is read before it can be evicted.
    for (int i = Math.min(ACCEPTS_PER_ROUND, Math.max(1, maxPending / 4)); i > 0; i--) {
      SocketChannel socket;
      try {
        socket = accept();
      } catch (IOException e) {
        onAcceptFailed(e, nowNs);
        return;
      }
      if (socket == null) {
        return;
      }
      add(socket, nowNs);
    }
  }

  private void onAcceptFailed(IOException cause, long nowNs) {
    nextAcceptNs = nowNs + TimeUnit.MILLISECONDS.toNanos(TICK_MS);
    if (nowNs - nextAcceptErrorNs >= 0) {
      nextAcceptErrorNs = nowNs + TimeUnit.MINUTES.toNanos(1);
      log.accept(
          "cannot accept a connection: "
              + cause.getMessage()
              + ". Sessions that are logged in continue, and the gateway retries. If it is out of"
              + " file descriptors, raise its limit (ulimit -n, LimitNOFILE).");
    }
    if (!pending.isEmpty()) {
      evict(nowNs);
    }
  }

  private void add(SocketChannel socket, long nowNs) {
    if (pending.size() >= maxPending) {
      evict(nowNs);
    }
    InetAddress from = socket.socket().getInetAddress();
    try {
      socket.configureBlocking(false);
      socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
      socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
      Tls tls = settings.access().tls();
      ByteChannel channel = tls == null ? socket : new EncryptedChannel(socket, tls);
      SelectionKey key = socket.register(selector, SelectionKey.OP_READ);
      pending.add(new PendingConnection<>(channel, key, readers.get(), nowNs));
    } catch (IOException e) {
      logClosed("a client", e.getMessage(), from, nowNs);
      CloseHelper.quietClose(socket);
    }
  }

  /**
   * Closes the oldest connection of the largest group. Refusing the newcomer instead would let idle
   * connections lock every client out.
   */
  private void evict(long nowNs) {
    Map<Group, Integer> sizes = new HashMap<>();
    pending.forEach(connection -> sizes.merge(Group.of(connection), 1, Integer::sum));
    int largest = Collections.max(sizes.values());
    PendingConnection<L> victim =
        pending.stream()
            .filter(connection -> sizes.get(Group.of(connection)) == largest)
            .findFirst()
            .orElseThrow();
    pending.remove(victim);
    drop(victim, "too many connections have not logged in yet", nowNs);
  }

  /** Returns whether the connection is no longer pending. */
  private boolean advance(PendingConnection<L> connection, long nowNs) {
    try {
      boolean isCurrent = settings.isCurrentAsOf(connection.loginNs());
      Access access = settings.access();
      Accepted<L> result = connection.poll(access, isCurrent, passwords, nowNs);
      return result != null && authenticated.offer(new Authenticated<>(result, access));
    } catch (IOException e) {
      drop(connection, e.getMessage(), nowNs);
    } catch (RuntimeException e) {
      // The TLS libraries report some malformed records with unchecked exceptions.
      drop(connection, e.toString(), nowNs);
    }
    return true;
  }

  private void drop(PendingConnection<L> connection, String reason, long nowNs) {
    if (!connection.isHealthCheck()) {
      logClosed(connection.toString(), reason, connection.from(), nowNs);
    }
    connection.close();
  }

  private void logClosed(String who, String reason, InetAddress from, long nowNs) {
    dropped.incrementAndGet();
    String line = who + " is disconnected: " + reason + ", from " + from.getHostAddress();
    // The name and a TLS error may quote the peer's bytes.
    connectionLog.log(line.replaceAll("\\p{Cc}", "?"), nowNs);
  }

  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    selector.wakeup();
    BackgroundThreads.finish(thread);
    passwordThread.shutdownNow();
    for (var left = authenticated.poll(); left != null; left = authenticated.poll()) {
      CloseHelper.quietClose(left.accepted.channel());
    }
    CloseHelper.quietCloseAll(server, selector);
  }
}
