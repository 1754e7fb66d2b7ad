package io.hotpair.fix;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Settings;
import io.hotpair.fix.FixOperation.Kind;
import io.hotpair.fix.PendingConnection.Authenticated;
import java.io.IOException;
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
 * Takes FIX connections for a pair that carries a {@link FixService}. It keeps nothing: when it is
 * killed, start it again, here or on another host, and counterparties go on where they were. The
 * thread that calls {@link #poll} serves all sessions; background threads authenticate new
 * connections.
 */
public final class FixGateway implements AnswerListener, AutoCloseable {
  /** An operation may always be as long as this. */
  private static final int SHORT = 500;

  private static final long COMPLAINT_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
  private static final String UNHEARD =
      "no cluster opens a session. Check that the watchdog and the nodes are running, and that they"
          + " use the same cluster, channel, group, ports and interface as the gateway";

  private final Settings settings;
  private final GatewayOptions options;
  private final LogonAcceptor acceptor;
  private final ExecutorService followerThread = BackgroundThreads.create("fix-followers");
  private final List<FixConnection> connections = new ArrayList<>();
  private final Long2ObjectHashMap<FixConnection> loggingOn = new Long2ObjectHashMap<>();
  private final UnsafeBuffer operation =
      new UnsafeBuffer(new byte[FixOperation.TEXT + MessageFilter.MAX_LENGTH]);
  private final ThrottledLog refusalLog = new ThrottledLog(FixGateway::log);
  private HotpairClient client;
  private String lost;
  private String complaint;
  private long nextComplaintNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);

  private FixGateway(Settings settings, GatewayOptions options) throws IOException {
    this.settings = settings;
    this.options = options;
    acceptor =
        new LogonAcceptor(
            options, LogonAcceptor.maxPending(options), System::nanoTime, FixGateway::log);
    try {
      client = connect();
    } catch (RuntimeException e) {
      acceptor.close();
      throw e;
    }
    acceptor.start();
  }

  /**
   * Begins to listen.
   *
   * @param settings of the pair, as a client needs them.
   * @param options where to listen, and to whom.
   * @return the gateway; {@link #poll} does its work.
   * @throws IOException if it cannot listen there.
   */
  public static FixGateway launch(Settings settings, GatewayOptions options) throws IOException {
    return new FixGateway(settings, options);
  }

  private static void log(String line) {
    System.err.println("fix gateway: " + line);
  }

  private HotpairClient connect() {
    return HotpairClient.connect(new ClientContext().settings(settings).listener(this));
  }

  /**
   * Does what is due.
   *
   * @return how much was done; 0 if the caller may idle.
   * @throws IOException if it can take no connections any more.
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
    refusalLog.poll(nowNs);
    acceptor.accepting(isOpen());
    // Sessions share the window of unanswered operations, so a busy one must not always be first.
    Collections.rotate(connections, 1);
    for (int i = connections.size() - 1; i >= 0; i--) {
      work += poll(connections.get(i), nowNs);
    }
    Authenticated authenticated = isOpen() ? acceptor.poll() : null;
    if (authenticated != null) {
      add(authenticated, nowNs);
      work++;
    }
    return work;
  }

  /** One Logon per CompID is in progress at a time, which bounds the number of connections. */
  private void add(Authenticated authenticated, long nowNs) {
    String compId = authenticated.logon().compId();
    if (connections.stream().anyMatch(each -> each.compId().equals(compId) && each.isLoggingOn())) {
      refusalLog.log(compId + " is disconnected: another Logon of it is in progress", nowNs);
      CloseHelper.quietClose(authenticated.channel());
    } else {
      connections.add(new FixConnection(this, authenticated, nowNs));
    }
  }

  /**
   * Whether counterparties can log on. Until then they wait.
   *
   * @return whether the pair has opened a session for this gateway.
   */
  public boolean isOpen() {
    return client.isOpen();
  }

  /**
   * Says at once what a node says, else after a while that none is heard, and again each minute.
   */
  private void complain(long nowNs) {
    String why = client.standstill();
    boolean isNews = why != null && !why.equals(complaint);
    if (isNews || nowNs - nextComplaintNs >= 0) {
      complaint = why;
      nextComplaintNs = nowNs + COMPLAINT_INTERVAL_NS;
      log("counterparties wait: " + (why == null ? UNHEARD : why));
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

  /** Opens and closes the connections' followers, one at a time: each has a media driver. */
  Executor followerThread() {
    return followerThread;
  }

  GatewayOptions options() {
    return options;
  }

  /** Offers a Logon; its answer goes to the connection. False if that is not possible now. */
  boolean logOn(FixConnection connection, Kind kind, DirectBuffer text) {
    long sequence = offer(kind, 0, options.dayEnd().toSecondOfDay(), text, 0, text.capacity());
    if (sequence > 0) {
      loggingOn.put(sequence, connection);
    }
    return sequence > 0;
  }

  /** Offers something to the pair; the result is that of {@link HotpairClient#offer}. */
  long offer(Kind kind, long owner, long connection, DirectBuffer text, int offset, int length) {
    FixOperation.begin(operation, kind, owner, connection);
    operation.putBytes(FixOperation.TEXT, text, offset, length);
    try {
      return client.offer(operation, 0, FixOperation.TEXT + length);
    } catch (IllegalArgumentException e) {
      FixOperation.begin(operation, Kind.TOO_LONG, owner, connection);
      return client.offer(operation, 0, endOfField(SHORT));
    }
  }

  private int endOfField(int before) {
    int end = before;
    while (end > FixOperation.TEXT && operation.getByte(end - 1) != 1) {
      end--;
    }
    return end;
  }

  StreamFollower follow(long owner, long number, OutputListener listener) {
    return StreamFollower.follow(
        new FollowerContext().settings(settings).owner(owner).after(number, 0).listener(listener));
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
    CloseHelper.quietCloseAll(client, acceptor);
    BackgroundThreads.finish(followerThread);
  }

  /**
   * Runs one until it is killed.
   *
   * @param arguments none: system properties say it, see {@link GatewayOptions} and the pair's
   *     settings.
   * @throws IOException if it cannot listen.
   */
  public static void main(String[] arguments) throws IOException {
    GatewayOptions options = GatewayOptions.ofSystemProperties();
    IdleStrategy idle = new BackoffIdleStrategy(100, 10, 1_000, TimeUnit.MICROSECONDS.toNanos(100));
    try (FixGateway gateway = launch(Settings.defaults(), options)) {
      boolean isSaid = false;
      while (!Thread.interrupted()) {
        idle.idle(gateway.poll());
        if (!isSaid && gateway.isOpen()) {
          System.out.println("fix gateway: listens on " + options.host() + ":" + options.port());
          isSaid = true;
        }
      }
    }
  }
}
