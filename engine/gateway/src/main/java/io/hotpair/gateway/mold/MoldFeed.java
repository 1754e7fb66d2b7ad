package io.hotpair.gateway.mold;

import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.gateway.access.FeedSession;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a public stream as MoldUDP64, and answers re-requests on a thread of its own. Call
 * {@link #poll} continuously. Only the methods that say so are thread-safe.
 */
public final class MoldFeed implements AutoCloseable {
  private static final int MEMORY_BYTES = 16 << 20;
  private static final long HANG_NS = TimeUnit.SECONDS.toNanos(5);
  private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final Consumer<SelectionKey> IGNORE = key -> {};

  private final FeedCounts counts = new FeedCounts();
  private final List<AutoCloseable> resources = new ArrayList<>();
  private final Consumer<String> log;
  private final MessageRing recent;
  private final DatagramChannel requests;
  private final Selector selector;
  private final ClientDriver driver;
  private final Publisher publisher;
  private final Thread server;
  private volatile boolean isClosed;
  private volatile @Nullable Throwable serverFailure;
  private volatile @Nullable String problem = "No node has responded yet.";
  private volatile long checkedNs = System.nanoTime();

  MoldFeed(Settings settings, Consumer<String> log, int memoryBytes) throws IOException {
    this.log = log;
    FeedConfig config = FeedConfig.of(settings);
    recent = new MessageRing(memoryBytes);
    try {
      requests = own(DatagramChannel.open());
      listen(config);
      selector = own(Selector.open());
      driver = own(launchDriver(settings));
      publisher = own(new Publisher(config, driver, recent, counts, log));
    } catch (IOException | RuntimeException e) {
      CloseHelper.quietCloseAll(resources);
      throw e;
    }
    server = new Thread(() -> serve(config), "feed-requests");
    server.setDaemon(true);
    server.start();
  }

  /**
   * Opens the sockets, without waiting for the cluster.
   *
   * @param log receives notices, on any of the feed's threads.
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid.
   */
  public static MoldFeed launch(Settings settings, Consumer<String> log) throws IOException {
    return new MoldFeed(settings, log, MEMORY_BYTES);
  }

  private <T extends AutoCloseable> T own(T resource) {
    resources.add(0, resource);
    return resource;
  }

  private void listen(FeedConfig config) {
    try {
      requests.bind(config.requestAddress()).configureBlocking(false);
    } catch (IOException e) {
      String why = e.getMessage() + ". Name an address of this host and a free port";
      throw config.settings().refuse(Setting.FEED_REQUEST_LISTEN, why).retryable();
    }
  }

  private ClientDriver launchDriver(Settings settings) {
    return ClientDriver.launchPolled(
        settings, error -> log.accept(String.valueOf(error.getMessage())));
  }

  private void serve(FeedConfig config) {
    try (Selector own = Selector.open();
        ClientDriver ownDriver = launchDriver(config.settings());
        RequestServer answers = new RequestServer(config, requests, ownDriver, recent, counts)) {
      requests.register(own, SelectionKey.OP_READ);
      while (!isClosed) {
        if (answers.poll(System.nanoTime()) == 0) {
          ownDriver.endWaitsOf(own);
          own.select(IGNORE, 1);
        }
      }
    } catch (Throwable e) {
      serverFailure = e;
    }
  }

  /**
   * Publishes the outputs that have arrived, and returns the amount of work done.
   *
   * @throws IOException if the re-request server has failed.
   */
  public int poll() throws IOException {
    long nowNs = System.nanoTime();
    int work = driver.poll() + publisher.poll(nowNs);
    if (nowNs - checkedNs >= TICK_NS) {
      checkedNs = nowNs;
      check();
    }
    return work;
  }

  private void check() throws IOException {
    Throwable failure = serverFailure;
    if (failure != null) {
      throw new IOException("the re-request server has failed: " + failure.getMessage(), failure);
    }
    String now = publisher.problem();
    if (!Objects.equals(now, problem)) {
      problem = now;
      log.accept(now == null ? "the feed is ready" : now);
    }
  }

  /** Blocks until the nodes send something, for at most 1 ms. Returns false if it cannot block. */
  public boolean awaitWork() throws IOException {
    boolean canBlock = driver.endWaitsOf(selector);
    if (canBlock) {
      selector.select(IGNORE, 1);
    }
    return canBlock;
  }

  /** Returns null if the feed is being published. Thread-safe. */
  public @Nullable String whyNotReady() {
    return System.nanoTime() - checkedNs > HANG_NS
        ? "The feed's thread has been stalled for more than 5 seconds. Take a thread dump, and restart the feed."
        : problem;
  }

  /** Returns null until a node has responded. Thread-safe. */
  public @Nullable FeedSession session() {
    return recent.session();
  }

  /** Returns the number of the next message, or 0 without a session. Thread-safe. */
  public long next() {
    return recent.next();
  }

  /** Thread-safe. */
  public FeedCounts counts() {
    return counts;
  }

  /** Returns the re-request server's address. Thread-safe. */
  public InetSocketAddress requestAddress() {
    return (InetSocketAddress) requests.socket().getLocalSocketAddress();
  }

  @Override
  public void close() {
    isClosed = true;
    try {
      server.join(TimeUnit.NANOSECONDS.toMillis(HANG_NS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    CloseHelper.quietCloseAll(resources);
  }
}
