package io.hotpair.fix;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.OwnerClaim;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Settings;
import io.hotpair.fix.FixOperation.Kind;
import io.hotpair.gateway.access.Accepted;
import io.hotpair.gateway.access.Access;
import io.hotpair.gateway.access.BackgroundThreads;
import io.hotpair.gateway.access.Hangup;
import io.hotpair.gateway.access.LoginAcceptor;
import io.hotpair.gateway.access.Reloader;
import io.hotpair.gateway.access.ThrottledLog;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Accepts FIX connections for a cluster that runs a {@link FixService}. The gateway stores no
 * session state. If it is killed, restart it on any host, and counterparties resume their sessions.
 *
 * <p>The thread that calls {@link #poll} serves all sessions. Background threads authenticate new
 * connections, and reread the password and TLS files.
 */
public final class FixGateway implements AnswerListener, AutoCloseable {
  /** An operation length that every cluster configuration allows. */
  private static final int ALWAYS_ALLOWED_LENGTH = 500;

  private static final long COMPLAINT_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
  private static final String NO_CLUSTER =
      "no cluster opens a session. Check that the watchdog and the nodes are running, and that they"
          + " use the same cluster, channel, group, ports and interface as the gateway";

  private final Settings settings;
  private final GatewayOptions options;
  private final Reloader<Access> reloader;
  private final LoginAcceptor<LogonReader.Logon> acceptor;
  private final ExecutorService followerThread = BackgroundThreads.create("fix-followers");
  private final List<FixConnection> connections = new ArrayList<>();
  private final Long2ObjectHashMap<FixConnection> loggingOn = new Long2ObjectHashMap<>();
  private final UnsafeBuffer operation =
      new UnsafeBuffer(new byte[FixOperation.TEXT + MessageFilter.MAX_LENGTH]);
  private final ThrottledLog refusalLog = new ThrottledLog(FixGateway::log);
  private Access access;
  private HotpairClient client;
  private String lost;
  private String complaint;
  private long nextComplaintNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);

  private FixGateway(Settings settings, GatewayOptions options) throws IOException {
    this.settings = settings;
    this.options = options;
    reloader = options.access().load(FixGateway::log);
    access = reloader.current();
    acceptor = new LoginAcceptor<>(acceptorOptions(), System::nanoTime, FixGateway::log);
    try {
      client = connect();
    } catch (RuntimeException e) {
      acceptor.close();
      throw e;
    }
    acceptor.start();
    reloader.start();
  }

  /**
   * Starts a gateway. Call {@link #poll} repeatedly to run it.
   *
   * @param settings the settings for a client of the cluster
   * @param options the address to listen on and the permitted counterparties
   * @throws IOException if the gateway cannot listen on that address
   */
  public static FixGateway launch(Settings settings, GatewayOptions options) throws IOException {
    return new FixGateway(settings, options);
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

  private static void log(String line) {
    System.err.println("fix gateway: " + line);
  }

  private HotpairClient connect() {
    return HotpairClient.connect(new ClientContext().settings(settings).listener(this));
  }

  /**
   * Runs one duty cycle.
   *
   * @return the amount of work done; 0 means that the caller may idle
   * @throws IOException if the gateway can no longer accept connections
   */
  public int poll() throws IOException {
    int work = client.poll();
    if (lost != null) {
      log("lost the session with the cluster: " + lost);
      endAll();
      client.close();
      client = connect();
      lost = null;
    }
    long nowNs = System.nanoTime();
    if (!isOpen()) {
      complain(nowNs);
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
      connections.add(new FixConnection(this, authenticated, nowNs));
    }
  }

  /**
   * Returns whether the gateway has a session with the cluster. Counterparties cannot log on until
   * it has, and their connections wait.
   */
  public boolean isOpen() {
    return client.isOpen();
  }

  /**
   * Logs why counterparties have to wait, and repeats the message every minute. A reason that a
   * node reports is logged at once. If no node responds, the first message is logged after a delay.
   */
  private void complain(long nowNs) {
    String why = client.standstill();
    boolean isNewReason = why != null && !why.equals(complaint);
    if (isNewReason || nowNs - nextComplaintNs >= 0) {
      complaint = why;
      nextComplaintNs = nowNs + COMPLAINT_INTERVAL_NS;
      log("counterparties wait: " + (why == null ? NO_CLUSTER : why));
    }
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
    loggingOn.clear();
  }

  /**
   * Returns the executor that opens and closes the connections' subscribers. It handles one
   * subscriber at a time, because each has its own media driver.
   */
  Executor followerThread() {
    return followerThread;
  }

  GatewayOptions options() {
    return options;
  }

  /**
   * Offers a Logon, and routes its answer to the given connection. Returns false if the Logon
   * cannot be offered now.
   */
  boolean logOn(FixConnection connection, Kind kind, DirectBuffer text) {
    long sequence = offer(kind, 0, options.dayEnd().toSecondOfDay(), text, 0, text.capacity());
    if (sequence > 0) {
      loggingOn.put(sequence, connection);
    }
    return sequence > 0;
  }

  /** Offers an operation to the cluster, and returns the result of {@link HotpairClient#offer}. */
  long offer(Kind kind, long owner, long connection, DirectBuffer text, int offset, int length) {
    FixOperation.begin(operation, kind, owner, connection);
    operation.putBytes(FixOperation.TEXT, text, offset, length);
    try {
      return client.offer(operation, 0, FixOperation.TEXT + length);
    } catch (IllegalArgumentException e) {
      FixOperation.begin(operation, Kind.TOO_LONG, owner, connection);
      return client.offer(operation, 0, endOfField(ALWAYS_ALLOWED_LENGTH));
    }
  }

  private int endOfField(int before) {
    int end = before;
    while (end > FixOperation.TEXT && operation.getByte(end - 1) != 1) {
      end--;
    }
    return end;
  }

  StreamFollower follow(long owner, OwnerClaim claim, long number, OutputListener listener) {
    return StreamFollower.follow(
        new FollowerContext()
            .settings(settings)
            .owner(owner)
            .claim(claim)
            .after(number, 0)
            .listener(listener));
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    FixConnection connection = loggingOn.remove(clientSequence);
    if (connection == null || !connections.contains(connection)) {
      return;
    }
    try {
      connection.onLogon(LogonAnswer.read(buffer, offset, length), System.nanoTime());
    } catch (IOException e) {
      end(connection, e.getMessage());
      return;
    } catch (RuntimeException e) {
      end(connection, e.toString());
      return;
    }
    // A replaced connection whose peer has stopped reading would never notice by itself.
    for (FixConnection other : List.copyOf(connections)) {
      if (other != connection && other.compId().equals(connection.compId())) {
        log(other + " is disconnected: it has logged on again on another connection");
        connections.remove(other);
        other.close();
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
    CloseHelper.quietCloseAll(reloader, client, acceptor);
    BackgroundThreads.finish(followerThread);
  }

  /**
   * Runs a gateway until the process is killed. SIGHUP calls {@link #reload}.
   *
   * @param arguments ignored; system properties supply the {@link GatewayOptions} and the cluster's
   *     settings
   * @throws IOException if the gateway cannot listen on its address
   */
  public static void main(String[] arguments) throws IOException {
    Hangup.handle(() -> {});
    GatewayOptions options = GatewayOptions.ofSystemProperties();
    IdleStrategy idle = new BackoffIdleStrategy(100, 10, 1_000, TimeUnit.MICROSECONDS.toNanos(100));
    try (FixGateway gateway = launch(Settings.defaults(), options);
        FixMetrics metrics = new FixMetrics(gateway.settings, gateway.reloader)) {
      metrics.start();
      Hangup.handle(gateway::reload);
      boolean isAnnounced = false;
      while (!Thread.interrupted()) {
        idle.idle(gateway.poll());
        if (!isAnnounced && gateway.isOpen()) {
          System.out.println("fix gateway: listens on " + options.host() + ":" + options.port());
          isAnnounced = true;
        }
      }
    }
  }
}
