package io.hotpair.gateway;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.kernel.client.ClientSession;
import io.hotpair.engine.kernel.client.ClientTimings;
import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.SendLimit;
import io.hotpair.engine.kernel.client.SessionListener;
import io.hotpair.engine.kernel.client.SessionOptions;
import io.hotpair.engine.kernel.client.SessionPort;
import io.hotpair.engine.kernel.client.StreamAcks;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.NameReply;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.ReplyCache;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.session.NameGate;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.SessionName;
import io.hotpair.journal.sbe.RecordKind;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The real replicated state and the real client sessions, joined by queues. A request stays in its
 * queue until {@link #step} chooses it, so it can arrive after its gateway has died.
 */
final class SimulatedCluster implements AnswerOutput {
  private static final int WINDOW = 64;
  private static final long MS = 1_000_000;
  private static final ClientTimings TIMINGS =
      new ClientTimings(0, 50 * MS, 50 * MS, 500 * MS, 200 * MS);

  private final List<Link> links = new ArrayList<>();
  private final ReplicatedState state;
  private final NanoClock clock;
  private final Random random;
  private long sequence;

  SimulatedCluster(ReplicatedService service, NanoClock clock, Random random) {
    this.clock = clock;
    this.random = random;
    state = new ReplicatedState(service, this, WINDOW);
    state.onRules(new RuleVersions(ReplicatedState.RULES, 1));
  }

  Link open(SessionName name, NameGate gate, AnswerListener listener) {
    Link link = new Link(links.size() + 1, name, gate, listener);
    links.add(link);
    return link;
  }

  /** Applies or delays the next request of a random session. */
  void step() {
    long nowNs = clock.nanoTime();
    List<Link> busy =
        links.stream()
            .filter(link -> !link.requests.isEmpty() && nowNs >= link.delayedUntilNs)
            .toList();
    if (busy.isEmpty()) {
      return;
    }
    Link link = busy.get(random.nextInt(busy.size()));
    if (random.nextInt(10) == 0) {
      link.delayedUntilNs = nowNs + random.nextInt(60) * MS;
    } else {
      link.requests.remove().run();
    }
  }

  private static DirectBuffer copy(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    return new UnsafeBuffer(bytes);
  }

  private void reply(Session session, Reply.Kind kind, long number, DirectBuffer bytes) {
    Reply reply = new Reply().header(kind, 0, session.id(), number, sequence);
    Link link = links.get((int) session.id() - 1);
    link.replies.add(reply.payload(bytes, 0, bytes.capacity()));
    link.wakeUp.run();
  }

  @Override
  public void onOpened(Session session) {
    UnsafeBuffer config = new UnsafeBuffer(new byte[5 * Integer.BYTES]);
    int[] values = {WINDOW, 512, Integer.MAX_VALUE, 0, ReplicatedState.RULES};
    for (int i = 0; i < values.length; i++) {
      config.putInt(i * Integer.BYTES, values[i]);
    }
    reply(session, Reply.Kind.SESSION_OPENED, 0, config);
  }

  @Override
  public void onAnswer(Session session, long number, long at, DirectBuffer buffer, int length) {
    onRepeat(session, number);
  }

  @Override
  public void onRepeat(Session session, long number) {
    ReplyCache cache = session.replies();
    reply(session, Reply.Kind.ANSWER, number, copy(cache.buffer(number), 0, cache.length(number)));
  }

  @Override
  public void onNameReply(Session session, long at, NameReply reply) {
    reply(session, Reply.Kind.SESSION_NAME, 0, reply.encode());
  }

  @Override
  public void onNameLost(Session session) {
    onNameReply(session, 0, NameReply.ended(session));
  }

  /** One connection's session. */
  final class Link implements ClusterSession, SessionListener {
    final long id;
    private final Queue<Runnable> requests = new ArrayDeque<>();
    private final Queue<Reply> replies = new ArrayDeque<>();
    private final ClientSession session;
    private final AnswerListener listener;
    private long delayedUntilNs;
    Runnable wakeUp = () -> {};

    Link(long id, SessionName name, NameGate gate, AnswerListener listener) {
      this.id = id;
      this.listener = listener;
      var options =
          new SessionOptions(
              name, gate, true, SessionOptions.NO_OBSERVER, false, 60_000 * MS, TIMINGS);
      Object port =
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {SessionPort.class},
              (proxy, method, arguments) -> onPort(method.getName(), arguments));
      session = new ClientSession(options, (SessionPort) port, clock, () -> id, this, any -> null);
    }

    private @Nullable Object onPort(String method, Object[] arguments) {
      switch (method) {
        case "openSession" -> requests.add(() -> state.onSessionOpen(id, 1, "gateway", 0));
        case "closeSession" -> requests.add(() -> state.onSessionClose(id, 0));
        case "requestChecksums" -> requests.add(this::sendChecksums);
        case "name" -> send(RecordKind.SESSION_NAME, 0, ((NameRequest) arguments[1]).encode());
        case "offer" -> {
          DirectBuffer bytes = (DirectBuffer) arguments[2];
          send(
              RecordKind.OPERATION,
              (long) arguments[1],
              copy(bytes, (int) arguments[3], (int) arguments[4]));
        }
        default -> {}
      }
      return switch (method) {
        case "offer" -> true;
        case "answeringCluster", "position", "reach" -> 1L;
        case "sendLimit" -> new SendLimit();
        case "streamAcks" -> new StreamAcks();
        case "answeringSource" -> "node";
        default -> null;
      };
    }

    private void send(RecordKind kind, long number, DirectBuffer bytes) {
      BytesOperation record = new BytesOperation().wrap(bytes, 0, bytes.capacity()).by(id, number);
      requests.add(() -> state.apply(kind, 1, record.at(++sequence, clock.nanoTime())));
    }

    private void sendChecksums() {
      Session own = state.session(id);
      if (own.checksums() != null) {
        reply(own, Reply.Kind.CHECKSUMS, own.checksums().first(), own.checksums().encode());
      }
    }

    @Override
    public int poll() {
      while (!replies.isEmpty() && random.nextInt(4) > 0) {
        session.onReply(replies.remove());
      }
      session.onTime();
      return replies.size();
    }

    @Override
    public long query(QueryKind kind, UserTarget target, DirectBuffer query) {
      throw new AssertionError("no query was sent");
    }

    @Override
    public void cancelQuery(long number) {
      throw new AssertionError("no query was sent");
    }

    @Override
    public long maxIdleNs() {
      return session.keepAliveIntervalNs();
    }

    @Override
    public long offer(DirectBuffer buffer, int offset, int length) {
      return session.offer(buffer, offset, length);
    }

    @Override
    public long checksumOf(long clientSequence) {
      return session.requests().checksumOf(clientSequence);
    }

    @Override
    public long checksumOf(DirectBuffer buffer, int offset, int length) {
      return session.requests().checksumOf(buffer, offset, length);
    }

    @Override
    public boolean isClosedByService() {
      return session.isClosedByService();
    }

    @Override
    public long silenceNs() {
      return session.silenceNs();
    }

    @Override
    public @Nullable String standstill() {
      return null;
    }

    @Override
    public void close() {
      session.close();
    }

    @Override
    public void onAnswer(
        long number, long at, int node, DirectBuffer buffer, int offset, int length) {
      listener.onAnswer(number, at, node, buffer, offset, length);
    }

    @Override
    public void onNoAnswer(long number, long at, int node, String reason) {
      throw new AssertionError(reason);
    }

    @Override
    public void onSkipped(long number, long sequence, int nodeId) {
      onNoAnswer(number, sequence, nodeId, "skipped");
    }

    @Override
    public void onNameOpened(NamedSession opened) {
      listener.onNameOpened(opened);
    }

    @Override
    public void onFenced(long lastApplied, String reason) {
      listener.onFenced(lastApplied, reason);
    }

    @Override
    public void onSessionLost(String reason) {
      throw new AssertionError(reason);
    }
  }
}
