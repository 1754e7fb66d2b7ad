package io.hotpair.engine.client;

import io.hotpair.engine.internal.client.Connection;
import io.hotpair.engine.kernel.client.QueryMode;
import io.hotpair.engine.kernel.client.SeenHistory;
import io.hotpair.engine.kernel.client.SessionConfig;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.SessionName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A session whose events a test scripts. They reach the listener in the next poll. */
final class FakeConnection implements Connection {
  static final int WINDOW = 4;
  static final int MAX_LENGTH = 16;

  final SessionName name;

  /** Each operation as its client sequence and text, such as "1 buy". */
  final List<String> offered = new CopyOnWriteArrayList<>();

  final List<String> queried = new CopyOnWriteArrayList<>();
  final List<Long> cancelled = new CopyOnWriteArrayList<>();
  volatile boolean isEchoing;
  volatile long silenceNs;
  volatile long windowStartNs;
  volatile boolean isClosed;
  volatile SeenHistory history = SeenHistory.NONE;

  private final AnswerListener listener;
  private final Queue<Consumer<AnswerListener>> events = new ConcurrentLinkedQueue<>();
  private boolean isOpen;
  private long next = 1;

  FakeConnection(SessionName name, AnswerListener listener) {
    this.name = name;
    this.listener = listener;
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static String text(Response response) {
    return new String(response.bytes(), StandardCharsets.UTF_8);
  }

  void then(Consumer<AnswerListener> event) {
    events.add(event);
  }

  void open() {
    then(unused -> isOpen = true);
  }

  void open(long generation, long lastApplied, long firstRedelivered) {
    NamedSession session =
        new NamedSession(name.name(), generation, 7, lastApplied, firstRedelivered);
    then(client -> {
      isOpen = true;
      next = lastApplied + 1;
      client.onNameOpened(session);
    });
  }

  void answer(long clientSequence, String text) {
    UnsafeBuffer buffer = new UnsafeBuffer(bytes(text));
    then(client -> client.onAnswer(clientSequence, 100, 0, buffer, 0, buffer.capacity()));
  }

  void lose() {
    then(client -> client.onSessionLost("no answer"));
  }

  @Override
  public int poll() {
    int count = 0;
    for (Consumer<AnswerListener> event; (event = events.poll()) != null; count++) {
      event.accept(listener);
    }
    return count;
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public long offer(DirectBuffer operation) {
    String text = operation.getStringWithoutLengthUtf8(0, operation.capacity());
    if (isEchoing) {
      answer(next, text);
    } else {
      offered.add(next + " " + text);
    }
    return next++;
  }

  @Override
  public long query(DirectBuffer query, QueryMode mode) {
    queried.add(query.getStringWithoutLengthUtf8(0, query.capacity()));
    return queried.size();
  }

  @Override
  public void cancelQuery(long number) {
    cancelled.add(number);
  }

  @Override
  public SessionConfig config() {
    return new SessionConfig(
        WINDOW,
        MAX_LENGTH,
        TimeUnit.MILLISECONDS.toNanos(Integer.MAX_VALUE),
        0,
        ReplicatedState.RULES);
  }

  @Override
  public SeenHistory history() {
    return history;
  }

  @Override
  public long firstGeneration() {
    return 0;
  }

  @Override
  public long windowStartNs() {
    return windowStartNs;
  }

  @Override
  public long silenceNs() {
    return silenceNs;
  }

  @Override
  public String problem() {
    return null;
  }

  @Override
  public void idle(int workCount) {
    if (workCount == 0) {
      LockSupport.parkNanos(1_000_000);
    }
  }

  @Override
  public void wake(Thread idler) {
    LockSupport.unpark(idler);
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
