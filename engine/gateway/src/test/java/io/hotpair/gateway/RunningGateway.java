package io.hotpair.gateway;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

/** A gateway on a thread of its own, whose clock the test can advance. */
final class RunningGateway implements AutoCloseable {
  static final String USERS =
      "alice=session:alice, bob=session:bob, md=stream:totals, fills=owner:7, typo=stream:none";

  private final Queue<String> log = new ConcurrentLinkedQueue<>();
  private final AtomicLong aheadNs = new AtomicLong();
  private final AtomicLong waits = new AtomicLong();
  private final List<NassauClient> clients = new ArrayList<>();
  private final SoupGateway gateway;
  private final Thread thread = new Thread(this::run, "gateway");
  private volatile Settings newest;
  private final ReentrantLock turn = new ReentrantLock(true);
  private volatile long slowFromNs = Long.MAX_VALUE;
  private volatile boolean isClosed;

  RunningGateway(Settings cluster) throws IOException {
    Settings settings =
        cluster.isGiven(Setting.GATEWAY_USERS)
            ? cluster
            : cluster.with(Setting.GATEWAY_USERS, USERS);
    newest = settings.with(Setting.GATEWAY_LISTEN, "127.0.0.1:0");
    gateway = new SoupGateway(newest, () -> newest, this::nanoTime, log::add);
    thread.start();
  }

  private void run() {
    IdleStrategy idle = new SleepingIdleStrategy(100_000);
    try (gateway) {
      while (!isClosed) {
        idle.idle(poll());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int poll() throws IOException {
    turn.lock();
    try {
      int work = gateway.poll();
      if (work == 0 && gateway.awaitWork()) {
        waits.incrementAndGet();
        return 1;
      }
      return work;
    } finally {
      turn.unlock();
    }
  }

  /** Suspends the gateway's thread during a step. The thread that accepts logins keeps running. */
  void whileFrozen(Await.Step step) throws Exception {
    turn.lock();
    try {
      step.run();
    } finally {
      turn.unlock();
    }
  }

  /** Returns how often the thread has blocked in its selector. */
  long waits() {
    return waits.get();
  }

  String whyNotReady() {
    return gateway.whyNotReady();
  }

  void awaitReady() {
    Await.THREADS.state(gateway::whyNotReady, Objects::isNull);
  }

  InetSocketAddress address() {
    return gateway.address();
  }

  GatewayStatus status() {
    return gateway.status().orTimeout(2, TimeUnit.MINUTES).join();
  }

  NassauClient logIn(String user, String token, long next) throws IOException {
    return logIn(user, "", token, next);
  }

  NassauClient logIn(String user, String password, String token, long next) throws IOException {
    NassauClient client = new NassauClient(address());
    clients.add(client);
    client.logIn(user, password, token, next);
    return client;
  }

  /** Logs in with a blank session field, and waits until the login is accepted. */
  NassauClient open(String user, long next) throws IOException {
    NassauClient client = logIn(user, "", next);
    client.expect("accepted " + next);
    return client;
  }

  /** Changes a setting, as an edit of the settings file does. */
  void set(Setting setting, Object value) {
    newest = newest.with(setting, value);
  }

  /** Has the settings reread, and waits until they are in force. */
  void reload() {
    long before = reloads();
    gateway.reload();
    Await.THREADS.until(() -> "a reload in " + log, () -> reloads() > before);
    status(); // the first duty cycle may have begun before the reload
    status();
  }

  private long reloads() {
    return log.stream().filter(line -> line.equals("the settings are reloaded")).count();
  }

  void advance(long ns) {
    aheadNs.addAndGet(ns);
  }

  /**
   * Runs the clock at a tenth of its speed. It must not stop, because idle connections need ticks.
   */
  void slowDown() {
    slowFromNs = System.nanoTime();
  }

  private long nanoTime() {
    long nowNs = System.nanoTime();
    long fromNs = Math.min(nowNs, slowFromNs);
    return fromNs + (nowNs - fromNs) / 10 + aheadNs.get();
  }

  boolean hasLogged(String part) {
    return log.stream().anyMatch(line -> line.contains(part));
  }

  void awaitLogged(String part) {
    Await.THREADS.until(() -> part + " in " + log, () -> hasLogged(part));
  }

  long allocatedBytes() {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    return threads.getThreadAllocatedBytes(thread.getId());
  }

  @Override
  public void close() {
    clients.forEach(NassauClient::close);
    isClosed = true;
    Await.await("the gateway has stopped", () -> !thread.isAlive());
  }
}
