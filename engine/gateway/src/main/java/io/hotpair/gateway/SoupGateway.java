package io.hotpair.gateway;

import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.ClusterProbe;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.gateway.access.Accepted;
import io.hotpair.gateway.access.LoginAcceptor;
import io.hotpair.gateway.access.RateLimit;
import io.hotpair.gateway.access.Reloader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Connects SoupBinTCP clients to a cluster. Each connection has its own named session or
 * subscription, so the gateway stores nothing, and a client may reconnect to any gateway.
 *
 * <p>The thread that calls {@link #poll} serves all connections, and also runs their media driver.
 * Background threads authenticate new connections, and reread the settings and their files. Only
 * the methods that say so are thread-safe.
 */
public final class SoupGateway implements AutoCloseable {
  private final Settings settings;
  private final InetSocketAddress address;
  private final NanoClock clock;
  private final Consumer<String> log;
  private final ConnectionQueue connections;
  private final Map<String, RateLimit> rates = new HashMap<>();
  private final GatewayCounts counts = new GatewayCounts();
  private final RoundTrips roundTrips = new RoundTrips();
  private final AtomicReference<@Nullable CompletableFuture<GatewayStatus>> wantedStatus =
      new AtomicReference<>();
  private final Reloader<GatewayConfig> reloader;
  private final LoginAcceptor<LoginRequest> acceptor;
  private final Selector selector;
  private final ClientDriver driver;
  private final ClusterProbe probe;
  private final Readiness readiness;
  private GatewayConfig config;

  /** Whether a wait has just reported the ready sockets. */
  private boolean hasSelected;

  SoupGateway(Settings settings, Supplier<Settings> newest, NanoClock clock, Consumer<String> log)
      throws IOException {
    this.settings = settings;
    this.clock = clock;
    this.log = log;
    connections = new ConnectionQueue(this::onClosed, clock.nanoTime());
    LiveSettings live = new LiveSettings(settings);
    reloader = new Reloader<>(live.read(settings), () -> live.read(newest.get()), clock, log);
    config = reloader.current();
    address = GatewayConfig.address(settings);
    var options =
        new LoginAcceptor.Options<>(
            address,
            reloader,
            LoginAcceptor.maxPending(config.maxConnections()),
            () -> new LoginRequestReader(reloader.current().users().keySet()));
    try {
      acceptor = new LoginAcceptor<>(options, clock, log);
      selector = Selector.open();
      driver = ClientDriver.launchPolled(settings, error -> log.accept(error.getMessage()));
      probe = ClusterProbe.start(settings, driver);
      readiness = new Readiness(probe, clock.nanoTime());
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    acceptor.accepting(true);
    acceptor.start();
    reloader.start();
  }

  /**
   * Starts a gateway, without waiting for the cluster. Call {@link #poll} continuously to run it.
   * The gateway applies changes to the password and TLS files while it runs.
   *
   * @param settings the settings of a client of the cluster, and {@code hotpair.gateway.*}.
   * @param log receives a line for each login and each closed connection, on several threads. It
   *     must neither block nor throw.
   * @throws SettingsException if a setting, or a file that it names, is invalid.
   * @throws IOException if the gateway cannot listen on its address.
   */
  public static SoupGateway launch(Settings settings, Consumer<String> log) throws IOException {
    return launch(settings, () -> settings, log);
  }

  /**
   * Like {@link #launch(Settings, Consumer)}, but users, rate limits and the names of the files can
   * change too. A user who is removed is disconnected within two seconds.
   *
   * @param newest returns the current settings, such as {@code () -> Settings.load(file)}. A
   *     background thread calls it about twice a second. If it throws, or the result is invalid,
   *     the earlier settings stay in force; see {@link #settingsNotice}.
   */
  public static SoupGateway launch(
      Settings settings, Supplier<Settings> newest, Consumer<String> log) throws IOException {
    return new SoupGateway(settings, newest, SystemNanoClock.INSTANCE, log);
  }

  /**
   * Checks a gateway's own settings and their files as a launch does, but starts nothing.
   *
   * @throws SettingsException if a setting, or a file that it names, is invalid.
   * @throws IOException if a file cannot be parsed.
   */
  public static void validate(Settings settings) throws IOException {
    new LiveSettings(settings).read(settings).parser().parse();
    GatewayConfig.address(settings);
  }

  /** Has the settings and their files reread at once, and does not wait for that. Thread-safe. */
  public void reload() {
    reloader.request();
  }

  /**
   * Returns why the newest settings are not fully in force, or null if they are. The gateway also
   * logs each new reason. Thread-safe.
   */
  public @Nullable String settingsNotice() {
    return reloader.notice();
  }

  /**
   * Returns a warning if a certificate is invalid or expires within 30 days, and otherwise null.
   * The gateway also logs the warning daily. Thread-safe.
   */
  public @Nullable String certificateNotice() {
    return reloader.certificates().notice();
  }

  /**
   * Returns for how many seconds the certificates stay valid, or 0 if they are invalid. The keys
   * are {@code keystore} and {@code client.ca}, if the settings name those files. Thread-safe.
   */
  public Map<String, Long> certificateSecondsLeft() {
    return reloader.certificates().secondsLeft();
  }

  /** Returns the address on which the gateway listens, with the chosen port if 0 was given. */
  public InetSocketAddress address() {
    return new InetSocketAddress(address.getAddress(), acceptor.port());
  }

  /**
   * Runs one duty cycle.
   *
   * @return the amount of work done. The result is 0 if the caller may idle.
   * @throws IOException if the thread that accepts connections has failed.
   */
  public int poll() throws IOException {
    int work = driver.poll();
    if (!hasSelected) {
      selector.selectNow(SoupGateway::onSelected);
    }
    hasSelected = false;
    long nowNs = clock.nanoTime();
    readiness.poll(nowNs);
    GatewayConfig newest = reloader.poll();
    if (newest != null) {
      apply(newest, nowNs);
    }
    work += connections.poll(nowNs);
    Accepted<LoginRequest> accepted = acceptor.poll();
    if (accepted != null) {
      add(accepted);
      work++;
    }
    if (wantedStatus.get() != null) {
      Objects.requireNonNull(wantedStatus.getAndSet(null))
          .complete(counts.status(connections.all(), config.users(), acceptor.dropped()));
    }
    return work;
  }

  /**
   * Blocks until a client or a node sends something, for at most a millisecond. Call this after a
   * {@link #poll} that has returned 0. On shared cores, this is faster than an idle strategy.
   *
   * @return false if the gateway cannot block now, so that the caller must idle by itself.
   * @throws IOException if the selector has failed.
   */
  public boolean awaitWork() throws IOException {
    hasSelected = !connections.isAnyDue() && driver.endWaitsOf(selector);
    if (hasSelected) {
      selector.select(SoupGateway::onSelected, 1);
    }
    return hasSelected;
  }

  private static void onSelected(SelectionKey key) {
    if (key.attachment() instanceof ConnectionQueue.Entry entry) { // not the driver's sockets
      entry.onSelected();
    }
  }

  private void onClosed(Connection connection) {
    counts.onRemoved(connection);
    onEnded(connection.accepted(), Objects.requireNonNull(connection.downstream().ending()));
  }

  private void apply(GatewayConfig newest, long nowNs) {
    for (Connection connection : connections.all()) {
      Ending revocation = newest.revocation(connection.accepted().login(), config);
      if (revocation != null) {
        connection.revoke(revocation, nowNs);
        connections.wake(connection);
      }
    }
    config = newest;
    rates.keySet().retainAll(newest.users().keySet());
    rates.forEach((user, rate) -> rate.perSecond(newest.rateOf(user)));
  }

  private RateLimit rateLimit(String user) {
    RateLimit rate = rates.computeIfAbsent(user, key -> new RateLimit(clock.nanoTime()));
    rate.perSecond(config.rateOf(user));
    return rate;
  }

  private void add(Accepted<LoginRequest> accepted) {
    counts.onLogin();
    Ending revocation = config.revocation(accepted.login(), config);
    if (revocation != null) {
      refuse(accepted, revocation); // the user was removed during the login
      return;
    }
    try {
      if (!hasRoomFor(accepted.login().user())) {
        throw new RefusedException(
            Ending.Code.GATEWAY_FULL,
            "Use another gateway, or raise hotpair.gateway.connections.max.");
      }
      SelectionKey key = accepted.socket().register(selector, 0);
      Downstream downstream =
          new Downstream(accepted.channel(), accepted.login().mode().isExclusive());
      ConnectionQueue.Entry entry = connections.newEntry();
      Upstream upstream = open(accepted.login(), downstream, entry::wake);
      RateLimit rate = rateLimit(accepted.login().user());
      Connection connection =
          new Connection(accepted, key, downstream, upstream, rate, clock.nanoTime());
      key.attach(entry);
      connections.add(entry, connection, clock.nanoTime());
      log.accept(accepted.login() + " has logged in from " + accepted.address());
    } catch (RefusedException e) {
      refuse(accepted, e.ending());
    } catch (IOException | RuntimeException e) {
      // For example, this host has no shared memory or no file descriptors for another client.
      refuse(accepted, new Ending(Ending.Code.GATEWAY_FULL, String.valueOf(e.getMessage())));
    }
  }

  private boolean hasRoomFor(String user) {
    long ofStreams =
        connections.all().stream()
            .filter(each -> config.isOfStream(each.accepted().login().user()))
            .count();
    return connections.all().size() < config.maxConnections()
        && (!config.isOfStream(user) || ofStreams < config.maxStreamConnections());
  }

  private Upstream open(LoginRequest login, Downstream downstream, Runnable wakeUp)
      throws RefusedException {
    UserTarget target = config.users().get(login.user());
    ClientContext client = new ClientContext().settings(settings).driver(driver).wakeUp(wakeUp);
    QueryRelay queries =
        new QueryRelay(() -> config.queryTargetOf(login.user()), downstream, clock);
    if (target.kind() == UserTarget.Kind.SESSION) {
      int maxInFlight = settings.getInt(Setting.GATEWAY_IN_FLIGHT_MAX);
      return new OrderEntry(
          ClusterSession.opener(client),
          target.value(),
          login,
          maxInFlight,
          roundTrips,
          queries,
          downstream);
    }
    FollowerContext context =
        new FollowerContext().settings(settings).driver(driver).wakeUp(wakeUp);
    return new OutputFeed(
        target.kind() == UserTarget.Kind.STREAM
            ? context.streamName(target.value())
            : context.owner(Long.parseLong(target.value())),
        Position.of(login),
        probe,
        new SubscriberQueries(client, queries),
        downstream);
  }

  private void refuse(Accepted<LoginRequest> accepted, Ending ending) {
    accepted.refuse(ending.packets(false));
    onEnded(accepted, ending);
  }

  private void onEnded(Accepted<LoginRequest> accepted, Ending ending) {
    counts.onEnding(ending);
    log.accept(accepted.login() + " from " + accepted.address() + " is disconnected: " + ending);
  }

  /** Returns the gateway's state, as of the next {@link #poll}. Thread-safe. */
  public CompletableFuture<GatewayStatus> status() {
    return Objects.requireNonNull(
            wantedStatus.updateAndGet(
                wanted -> wanted == null ? new CompletableFuture<>() : wanted))
        .copy();
  }

  /** Returns the histogram of round trips to the cluster. Thread-safe. */
  public RoundTrips roundTrips() {
    return roundTrips;
  }

  /**
   * Returns why new clients should use another gateway, or null if this one is ready. Thread-safe.
   */
  public @Nullable String whyNotReady() {
    return readiness.problem(clock.nanoTime());
  }

  /** Closes all connections. Their clients can continue at another gateway. */
  @Override
  public void close() {
    CloseHelper.quietCloseAll(reloader, acceptor);
    CloseHelper.quietCloseAll(connections.all());
    CloseHelper.quietCloseAll(selector, probe, driver);
  }
}
