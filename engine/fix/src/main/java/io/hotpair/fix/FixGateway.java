package io.hotpair.fix;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.events.QueuedOutput;
import io.hotpair.gateway.access.Accepted;
import io.hotpair.gateway.access.Access;
import io.hotpair.gateway.access.Hangup;
import io.hotpair.gateway.access.LoginAcceptor;
import io.hotpair.gateway.access.Reloader;
import io.hotpair.gateway.access.ThrottledLog;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Accepts FIX connections for a cluster that runs a {@link FixService}. The gateway stores no
 * session state. If it is killed, restart it on any host, and counterparties resume their sessions.
 *
 * <p>The thread that calls {@link #poll} serves all sessions, and runs their media driver.
 * Background threads authenticate new connections, and reread the password and TLS files.
 */
public final class FixGateway implements AnswerListener, AutoCloseable {

  private final GatewayOptions options;
  private final Reloader<Access> reloader;
  private final LoginAcceptor<LogonReader.Logon> acceptor;
  private final ClusterLink cluster;
  private final List<FixConnection> connections = new ArrayList<>();

  private final QueuedOutput err;
  private final ThrottledLog refusalLog = new ThrottledLog(this::log);
  private Access access;

  private String lost;

  private FixGateway(Settings settings, GatewayOptions options, QueuedOutput err)
      throws IOException {
    this.err = err;

    this.options = options;
    reloader = options.access().load(this::log);
    access = reloader.current();
    acceptor = new LoginAcceptor<>(acceptorOptions(), System::nanoTime, this::log);
    try {
      cluster = new ClusterLink(settings, this, this::log);
    } catch (RuntimeException e) {
      acceptor.close();
      throw e;
    }
    acceptor.start();
    reloader.start();
  }

  /**
   * Starts a gateway. Call {@link #poll} repeatedly to run it. It logs to standard error, and never
   * waits for that.
   *
   * @param settings the settings for a client of the cluster
   * @param options the address to listen on and the permitted counterparties
   * @throws IOException if the gateway cannot listen on that address
   */
  public static FixGateway launch(Settings settings, GatewayOptions options) throws IOException {
    QueuedOutput err = new QueuedOutput(System.err);
    try {
      return new FixGateway(settings, options, err);
    } catch (IOException | RuntimeException e) {
      err.close();
      throw e;
    }
  }

  /** Has the password and TLS files reread at once, and does not wait for that. Thread-safe. */
  public void reload() {
    reloader.request();
  }

  private LoginAcceptor.Options<LogonReader.Logon> acceptorOptions() {
    return new LoginAcceptor.Options<>(
        new InetSocketAddress(options.host(), options.port()),
        reloader,
        LoginAcceptor.maxPending(options.sessions().size() + options.dropCopies().size()),
        () -> new LogonReader(options));
  }

  private void log(String line) {
    err.println("fix gateway: " + line);
  }

  /**
   * Runs one duty cycle.
   *
   * @return the amount of work done; 0 means that the caller may idle
   * @throws IOException if the gateway can no longer accept connections
   */
  public int poll() throws IOException {
    long nowNs = System.nanoTime();
    int work = cluster.poll(nowNs);
    if (lost != null) {
      log("lost the session with the cluster: " + lost);
      endAll();
      cluster.reconnect(nowNs);
      lost = null;
    }
    Access newest = reloader.poll();
    if (newest != null) {
      apply(newest);
    }
    refusalLog.poll(nowNs);
    acceptor.accepting(isOpen());
    // Sessions share the window of unanswered operations, so a busy one must not always be first.
    Collections.rotate(connections, 1);
    for (int i = connections.size() - 1; i >= 0; i--) {
      work += poll(connections.get(i), nowNs);
    }
    Accepted<LogonReader.Logon> authenticated = isOpen() ? acceptor.poll() : null;
    if (authenticated != null) {
      add(authenticated, nowNs);
      work++;
    }
    return work;
  }

  private void apply(Access newest) {
    for (FixConnection connection : List.copyOf(connections)) {
      if (!newest.stillAdmits(connection.login(), access)) {
        end(connection, "its password was removed");
      }
    }
    access = newest;
  }

  /**
   * Adds a connection. Only one Logon per CompID may be in progress, which bounds the number of
   * connections.
   */
  private void add(Accepted<LogonReader.Logon> authenticated, long nowNs) {
    String compId = authenticated.login().name();
    if (connections.stream().anyMatch(each -> each.compId().equals(compId) && each.isLoggingOn())) {
      refusalLog.log(compId + " is disconnected: another Logon of it is in progress", nowNs);
      CloseHelper.quietClose(authenticated.channel());
    } else {
      connections.add(new FixConnection(cluster, options, this::log, authenticated, nowNs));
    }
  }

  /**
   * Returns whether the gateway has a session with the cluster. Counterparties cannot log on until
   * it has, and their connections wait.
   */
  public boolean isOpen() {
    return cluster.isOpen();
  }

  private int poll(FixConnection connection, long nowNs) {
    try {
      return connection.poll(nowNs);
    } catch (IOException e) {
      end(connection, e.getMessage());
    } catch (RuntimeException e) {
      // The TLS libraries report some malformed records with unchecked exceptions.
      end(connection, e.toString());
    }
    return 1;
  }

  private void end(FixConnection connection, String reason) {
    log(connection + " is disconnected: " + reason);
    connections.remove(connection);
    connection.end();
  }

  private void endAll() {
    connections.forEach(FixConnection::close);
    connections.clear();
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    for (int i = 0; i < connections.size(); i++) {
      if (connections.get(i).awaits(clientSequence)) {
        onLogonAnswer(connections.get(i), buffer, offset, length);
        return;
      }
    }
  }

  /**
   * Only a Logon awaits an answer. Without one, its connection ends, and the counterparty retries.
   */
  @Override
  public void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
    onAnswer(clientSequence, sequence, nodeId, new UnsafeBuffer(0, 0), 0, 0);
  }

  @Override
  public void onSkipped(long clientSequence, long sequence, int nodeId) {
    onNoAnswer(clientSequence, sequence, nodeId, "");
  }

  private void onLogonAnswer(
      FixConnection connection, DirectBuffer buffer, int offset, int length) {
    try {
      connection.onLogon(LogonAnswer.read(buffer, offset, length), System.nanoTime());
    } catch (IOException e) {
      end(connection, e.getMessage());
      return;
    } catch (RuntimeException e) {
      end(connection, e.toString());
      return;
    }
    for (FixConnection other : connections) {
      if (other != connection && other.compId().equals(connection.compId())) {
        other.onReplaced();
      }
    }
  }

  @Override
  public void onSessionLost(String reason) {
    lost = reason;
  }

  @Override
  public void close() {
    endAll();
    CloseHelper.quietCloseAll(reloader, cluster, acceptor, err);
  }

  /**
   * Runs a gateway until the process is killed. SIGHUP calls {@link #reload}.
   *
   * @param arguments ignored; system properties supply the {@link GatewayOptions} and the cluster's
   *     settings
   * @throws IOException if the gateway cannot listen on its address
   */
  public static void main(String[] arguments) throws IOException {
    QueuedOutput.replaceStandardStreams();
    Hangup.handle(() -> {});
    try {
      Typos.checkArguments(arguments).forEach(FixGateway::warn);
      serve(GatewayOptions.ofSystemProperties());
    } catch (IllegalArgumentException | SettingsException e) {
      warn(e.getMessage());
      System.exit(1);
    }
  }

  private static void warn(String text) {
    System.err.println("fix gateway: " + text);
  }

  private static void serve(GatewayOptions options) throws IOException {
    IdleStrategy idle = new BackoffIdleStrategy(100, 10, 1_000, TimeUnit.MICROSECONDS.toNanos(100));
    Settings settings = Settings.defaults();
    settings.warnings().forEach(FixGateway::warn);
    boolean isOpenToAll = System.getProperty("fix.passwords", "").isEmpty();
    try (FixGateway gateway = launch(settings, options);
        FixMetrics metrics = new FixMetrics(settings, gateway.reloader)) {
      metrics.start();
      Hangup.handle(gateway::reload);
      boolean isAnnounced = false;
      while (!Thread.interrupted()) {
        idle.idle(gateway.poll());
        if (!isAnnounced && gateway.isOpen()) {
          System.out.println("fix gateway: listens on " + options.host() + ":" + options.port());
          if (isOpenToAll) {
            warn("fix.passwords is not set, so anyone can log on");
          }
          isAnnounced = true;
        }
      }
    }
  }
}
