package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.service.Sender;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.SessionName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.ExpandableRingBuffer;
import org.agrona.collections.LongArrayQueue;
import org.agrona.collections.MutableLong;

/**
 * Sends a series of test operations, each in its sender's session, for the warm-up and the tools.
 * Operations are numbered from 1 across all senders. Not thread-safe.
 *
 * <p>A cluster keeps the order only within a session. In strict order, an operation therefore waits
 * until all operations of other senders are answered. Otherwise only a session's first operation is
 * ordered like that, because earlier operations may set its sender up. If the service closes a
 * session, the sender opens another one, and repeats the operations that were not applied.
 */
public final class SenderClients implements AutoCloseable {
  /** How many sessions in a row the service may close without answering a waiting operation. */
  private static final int MAX_REFUSALS = 3;

  /** Is called from within {@link #offer} and {@link #poll}. */
  public interface Listener {
    /** Reports the session of an operation, and again if another session repeats the operation. */
    default void onSent(long number, long sessionId, long clientSequence) {}

    /** Reports an answer. Unless the order is strict, it may overtake those to other senders. */
    default void onAnswer(long number, int nodeId, DirectBuffer buffer, int offset, int length) {}

    default void onQueryResponse(boolean isRefused) {}
  }

  /** What happens if another program has opened a sender's session name. */
  public enum TakenName {
    /** That program keeps the name, and the sender fails. */
    YIELD,
    /** That program is fenced. */
    TAKE_OVER;

    /** All test senders count as one holder, so that they can follow each other. */
    private static final long HOLDER_ID = 1;

    private SessionName on(String name) {
      return this == YIELD
          ? new NamedSession(name, 0, HOLDER_ID, 0, 1).resume()
          : SessionName.of(name);
    }
  }

  private final Settings settings;
  private final boolean isOrderStrict;
  private final TakenName claim;
  private final Listener listener;
  private final ErrorHandler errorHandler;
  private final Map<String, ClientDriver> driversByKey = new HashMap<>();
  private final Map<Sender, Connection> bySender = new HashMap<>();
  private final List<Connection> connections = new ArrayList<>();

  /** The connections that have unanswered operations. */
  private final List<Connection> waiting = new ArrayList<>();

  private long accepted;
  private int turn;

  public SenderClients(
      Settings settings,
      boolean isOrderStrict,
      TakenName claim,
      Listener listener,
      ErrorHandler errorHandler) {
    this.claim = claim;
    this.settings = settings;
    this.isOrderStrict = isOrderStrict;
    this.listener = listener;
    this.errorHandler = errorHandler;
  }

  /** Starts to open a sender's session, ahead of its first operation. */
  public void connect(Sender sender) {
    connectionOf(sender);
  }

  private Connection connectionOf(Sender sender) {
    Connection connection = bySender.get(sender);
    if (connection == null) {
      connection = new Connection(sender);
      bySender.put(sender, connection);
      connections.add(connection);
    }
    return connection;
  }

  /** Returns each sender's latest client. */
  public List<HotpairClient> clients() {
    return connections.stream().map(each -> each.client).toList();
  }

  /**
   * Tries to send an operation. Returns its number, or a negative value if it must be offered again
   * after a poll.
   */
  public long offer(Sender sender, DirectBuffer buffer, int offset, int length) {
    Connection next = connectionOf(sender);
    for (int i = 0; i < waiting.size(); i++) {
      Connection other = waiting.get(i);
      if (other == next ? next.sent < next.numbers.size() : !mayOverlap(next, other)) {
        return HotpairClient.BACK_PRESSURED;
      }
    }
    next.reopenIfClosed();
    if (next.sent < next.numbers.size() || !next.trySend(accepted + 1, buffer, offset, length)) {
      return HotpairClient.BACK_PRESSURED;
    }
    if (!next.unanswered.append(buffer, offset, length)) {
      throw new IllegalStateException("the unanswered operations exceed 1 GiB. Lower the rate");
    }
    if (next.numbers.isEmpty()) {
      waiting.add(next);
    }
    next.numbers.addLong(++accepted);
    return accepted;
  }

  private boolean mayOverlap(Connection one, Connection other) {
    return !isOrderStrict && one.isEstablished() && other.isEstablished();
  }

  /** Sends a query, unless its sender's session is closed or busy. */
  public void query(Sender sender, DirectBuffer query) {
    connectionOf(sender).client.query(query, 0, query.capacity());
  }

  public boolean isAnswered() {
    return waiting.isEmpty();
  }

  /**
   * Polls the waiting clients and one other client, and returns the amount of work done.
   *
   * @throws IllegalStateException if a session is lost, or the service keeps a sender out.
   */
  public int poll() {
    if (connections.isEmpty()) {
      return 0;
    }
    turn = (turn + 1) % connections.size();
    int work = connections.get(turn).poll();
    Connection oldest = null;
    for (int i = waiting.size() - 1; i >= 0; i--) {
      Connection each = waiting.get(i);
      work += each.poll(); // this may remove it from the list
      if (!each.numbers.isEmpty()
          && (oldest == null || each.numbers.peekLong() < oldest.numbers.peekLong())) {
        oldest = each;
      }
    }
    if (oldest != null) { // an earlier operation may be the one that lets its sender in again
      oldest.reopenIfClosed();
      oldest.repeat();
    }
    return work;
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(clients());
    CloseHelper.quietCloseAll(driversByKey.values());
  }

  private final class Connection implements AnswerListener {
    private final Sender sender;
    private final Settings own;
    private final ClientDriver driver;

    /**
     * Copies of the unanswered operations, which the session's window bounds, and their numbers.
     */
    private final ExpandableRingBuffer unanswered =
        new ExpandableRingBuffer(0, ExpandableRingBuffer.MAX_CAPACITY, false);

    private final LongArrayQueue numbers = new LongArrayQueue();
    private HotpairClient client;

    /** How many of the unanswered operations the current session has sent. */
    private int sent;

    private boolean hasAnswer;
    private int refusals;

    /** The name's last answered client sequence, or -1 before its first session. */
    private long lastAnswered = -1;

    Connection(Sender sender) {
      this.sender = sender;
      own = SenderKeys.settingsOf(settings, sender);
      driver =
          driversByKey.computeIfAbsent(
              sender.clientKey(), key -> ClientDriver.launchPolled(own, errorHandler));
      client = open();
    }

    private HotpairClient open() {
      SessionName name = sender.name().isEmpty() ? null : claim.on(sender.name());
      return HotpairClient.connect(
          new ClientContext().settings(own).driver(driver).sessionName(name).listener(this));
    }

    /** The first poll of the client flushes its batch, and the second one receives. */
    int poll() {
      return client.poll() + driver.poll() + client.poll();
    }

    boolean isEstablished() {
      return hasAnswer && !client.isClosedByService();
    }

    boolean trySend(long number, DirectBuffer buffer, int offset, int length) {
      long clientSequence = client.offer(buffer, offset, length);
      if (clientSequence > 0) {
        sent++;
        listener.onSent(number, client.sessionId(), clientSequence);
      }
      return clientSequence > 0;
    }

    void repeat() {
      if (sent < numbers.size()) {
        LongArrayQueue.LongIterator number = numbers.iterator();
        MutableLong index = new MutableLong();
        unanswered.forEach(
            (buffer, offset, length, head) -> {
              long next = number.nextValue();
              return index.getAndIncrement() < sent || trySend(next, buffer, offset, length);
            },
            Integer.MAX_VALUE);
      }
    }

    void reopenIfClosed() {
      if (!client.isClosedByService()) {
        return;
      }
      if (++refusals > MAX_REFUSALS) {
        throw new IllegalStateException(
            "the service closes every session of "
                + sender
                + " before its first operation. Name a sender and a client key that the service accepts"
                + (isOrderStrict ? "" : ", or give --strict-order"));
      }
      HotpairClient closed = client;
      client = open(); // first, so that the shared streams stay open
      closed.close();
      sent = 0;
      hasAnswer = false;
    }

    @Override
    public void onAnswer(
        long clientSequence,
        long sequence,
        int nodeId,
        DirectBuffer buffer,
        int offset,
        int length) {
      refusals = 0;
      hasAnswer = true;
      lastAnswered = clientSequence;
      sent--;
      unanswered.consume((copy, at, bytes, head) -> true, 1);
      long number = numbers.pollLong();
      if (numbers.isEmpty()) {
        waiting.remove(this);
      }
      listener.onAnswer(number, nodeId, buffer, offset, length);
    }

    @Override
    public void onQueryAnswer(
        long query, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
      listener.onQueryResponse(false);
    }

    @Override
    public void onQueryRefused(long query, String reason) {
      listener.onQueryResponse(true);
    }

    @Override
    public void onNameOpened(NamedSession session) {
      if (lastAnswered >= 0 && session.lastApplied() != lastAnswered) {
        throw new IllegalStateException(
            "an operation of "
                + sender
                + " was applied, but the service closed the session before the answer arrived");
      }
      lastAnswered = session.lastApplied();
    }

    @Override
    public void onFenced(long lastApplied, String reason) {
      if (lastAnswered < 0) {
        throw new IllegalStateException(
            "another program has opened the session name '"
                + sender.name()
                + "', and may still use it. Nothing was sent in that name. Name other senders, or give --take-over, which fences that program");
      }
      onSessionLost(reason);
    }

    @Override
    public void onSessionLost(String reason) {
      if (!client.isClosedByService()) {
        throw new IllegalStateException("the session of " + sender + " was lost: " + reason);
      }
    }
  }
}
