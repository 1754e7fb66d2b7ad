package io.hotpair.gateway;

import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.gateway.access.Accepted;
import io.hotpair.gateway.access.LoginAcceptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Connects SoupBinTCP clients to a cluster. Each connection has its own named session or
 * subscription, so the gateway stores nothing, and a client may reconnect to any gateway.
 *
 * <p>The thread that calls {@link #poll} serves all connections, and also runs their media driver.
 * Background threads authenticate new connections. Only {@link #status} is thread-safe.
 */
public final class SoupGateway implements AutoCloseable {
  private final Settings settings;
  private final GatewayConfig config;
  private final NanoClock clock;
  private final Consumer<String> log;
  private final List<Connection> connections = new ArrayList<>();
  private final GatewayCounts counts = new GatewayCounts();
  private final AtomicReference<@Nullable CompletableFuture<GatewayStatus>> wantedStatus =
      new AtomicReference<>();
  private final LoginAcceptor<LoginRequest> acceptor;
  private final Selector selector;
  private final ClientDriver driver;

  SoupGateway(Settings settings, NanoClock clock, Consumer<String> log) throws IOException {
    this.settings = settings;
    this.clock = clock;
    this.log = log;
    config = GatewayConfig.of(settings);
    Set<String> users = config.users().keySet();
    var options =
        new LoginAcceptor.Options<>(
            config.address(),
            config.access(),
            LoginAcceptor.maxPending(config.maxConnections()),
            () -> new LoginRequestReader(users));
    try {
      acceptor = new LoginAcceptor<>(options, clock, log);
      selector = Selector.open();
      driver = ClientDriver.launchPolled(settings, error -> log.accept(error.getMessage()));
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    acceptor.accepting(true);
    acceptor.start();
  }

  /**
   * Starts a gateway, without waiting for the cluster. Call {@link #poll} continuously to run it.
   *
   * @param settings the settings of a client of the cluster, and {@code hotpair.gateway.*}.
   * @param log receives a line for each login and each closed connection, on several threads. It
   *     must neither block nor throw.
   * @throws SettingsException if a setting, or a file that it names, is invalid.
   * @throws IOException if the gateway cannot listen on its address.
   */
  public static SoupGateway launch(Settings settings, Consumer<String> log) throws IOException {
    return new SoupGateway(settings, SystemNanoClock.INSTANCE, log);
  }

  /** Returns the address on which the gateway listens, with the chosen port if 0 was given. */
  public InetSocketAddress address() {
    return new InetSocketAddress(config.address().getAddress(), acceptor.port());
  }

  /**
   * Runs one duty cycle.
   *
   * @return the amount of work done. The result is 0 if the caller may idle.
   * @throws IOException if the thread that accepts connections has failed.
   */
  public int poll() throws IOException {
    int work = driver.poll();
    selector.selectNow(key -> ((Connection) key.attachment()).onSelected());
    long nowNs = clock.nanoTime();
    for (int i = connections.size() - 1; i >= 0; i--) {
      Connection connection = connections.get(i);
      work += connection.poll(nowNs);
      if (connection.isClosed()) {
        counts.onRemoved(connections.remove(i));
        onEnded(connection.accepted(), Objects.requireNonNull(connection.downstream().ending()));
      }
    }
    Accepted<LoginRequest> accepted = acceptor.poll();
    if (accepted != null) {
      add(accepted);
      work++;
    }
    if (wantedStatus.get() != null) {
      Objects.requireNonNull(wantedStatus.getAndSet(null))
          .complete(counts.status(connections, config.users(), acceptor.dropped()));
    }
    return work;
  }

  private void add(Accepted<LoginRequest> accepted) {
    counts.onLogin();
    try {
      if (!hasRoomFor(accepted.login().user())) {
        throw new RefusedException(
            Ending.Code.GATEWAY_FULL,
            "Use another gateway, or raise hotpair.gateway.connections.max.");
      }
      SelectionKey key = accepted.socket().register(selector, 0);
      Downstream downstream =
          new Downstream(accepted.channel(), accepted.login().mode().isExclusive());
      Upstream upstream = open(accepted.login(), downstream);
      Connection connection = new Connection(accepted, key, downstream, upstream, clock.nanoTime());
      key.attach(connection);
      connections.add(connection);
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
        connections.stream()
            .filter(each -> config.isOfStream(each.accepted().login().user()))
            .count();
    return connections.size() < config.maxConnections()
        && (!config.isOfStream(user) || ofStreams < config.maxStreamConnections());
  }

  private Upstream open(LoginRequest login, Downstream downstream) throws RefusedException {
    UserTarget target = config.users().get(login.user());
    if (target.kind() == UserTarget.Kind.SESSION) {
      ClientContext context = new ClientContext().settings(settings).driver(driver);
      int maxInFlight = settings.getInt(Setting.GATEWAY_IN_FLIGHT_MAX);
      return new OrderEntry(
          ClusterSession.opener(context), target.value(), login, maxInFlight, downstream);
    }
    FollowerContext context = new FollowerContext().settings(settings).driver(driver);
    return new OutputFeed(
        target.kind() == UserTarget.Kind.STREAM
            ? context.streamName(target.value())
            : context.owner(Long.parseLong(target.value())),
        Position.of(login),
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

  /** Closes all connections. Their clients can continue at another gateway. */
  @Override
  public void close() {
    CloseHelper.quietClose(acceptor);
    CloseHelper.quietCloseAll(connections);
    CloseHelper.quietCloseAll(selector, driver);
  }
}
