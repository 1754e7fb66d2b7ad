package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.client.ClientWire;
import io.hotpair.engine.kernel.client.ClientSession;
import io.hotpair.engine.kernel.client.QueryMode;
import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.SessionListener;
import io.hotpair.engine.kernel.client.SessionOptions;
import io.hotpair.engine.kernel.client.Subscriber;
import io.hotpair.engine.kernel.client.Subscription;
import io.hotpair.engine.kernel.state.ReplyCache;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.SessionName;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The clients that a backlog must not lock out (L5). A trader trades, leaves, returns for the
 * cached answer, queries, and then stays idle. Meanwhile several subscribers read the whole output
 * log.
 */
final class Visitors implements SessionListener {
  private static final int OWNER = 9;
  private static final int SUBSCRIBERS = 4;

  /** Further subscribers, which seek forward whenever they have received outputs. */
  private static final int SEEKERS = 2;

  private static final int POLL_LIMIT = 64;
  private static final long IDLE_NS = 600_000_000;

  /** A multiple of the simulated probe interval, like the production limit for NO_PRIMARY. */
  private static final long MAX_SILENCE_NS = 500_000_000;

  /** Longer than a subscriber waits before it asks again. */
  private static final long READER_PAUSE_NS = 70_000_000;

  private enum Stage {
    FIRST_ANSWER,
    CACHED_ANSWER,
    QUERY,
    LINEARIZABLE_QUERY,
    IDLE,
    DONE
  }

  private final SimRun sim;
  private final LongSupplier ids;
  private final Function<Consumer<Reply>, ClientWire> connect;
  private final SimRandom random;
  private final List<Reader> readers = new ArrayList<>();
  private Stage stage = Stage.FIRST_ANSWER;
  private boolean isWaiting;
  private ClientWire wire;
  private ClientSession session;
  private long idleSinceNs;

  Visitors(
      SimRun sim,
      LongSupplier ids,
      Function<Consumer<Reply>, ClientWire> connect,
      SimRandom random) {
    this.sim = sim;
    this.ids = ids;
    this.connect = connect;
    this.random = random;
    logIn();
    for (int i = 0; i < SUBSCRIBERS + SEEKERS && sim.parameters().deployment().hasOutputs(); i++) {
      readers.add(new Reader(i >= SUBSCRIBERS));
    }
  }

  private void logIn() {
    wire = connect.apply(reply -> session.onReply(reply));
    SessionOptions options =
        new SessionOptions(
            SessionName.of(SimService.NEVER_CLOSED).withAnswersAfter(0),
            null,
            true,
            SessionOptions.NO_OBSERVER,
            true,
            sim.parameters().sessionTimeoutNs(),
            ClientProcess.TIMINGS,
            sim.capacities());
    session = new ClientSession(options, wire, sim::nowNs, this::newSessionId, this, id -> null);
  }

  private long newSessionId() {
    long id = ids.getAsLong();
    sim.history().continues(id, OWNER);
    return id;
  }

  void step() {
    readers.forEach(Reader::step);
    if (stage == Stage.DONE) {
      return;
    }
    wire.poll(POLL_LIMIT);
    session.onTime();
    if (session.isOver()) {
      throw violation("loses its session: " + session.lostBecause());
    }
    if (session.isOpen() && !isWaiting) {
      begin();
    }
    wire.flush();
  }

  private void begin() {
    switch (stage) {
      case FIRST_ANSWER -> {
        DirectBuffer operation = new UnsafeBuffer(SimService.operation(OWNER, 1, 0, 2));
        isWaiting = session.offer(operation, 0, SimService.OPERATION_LENGTH) > 0;
      }
      case CACHED_ANSWER -> {
        leave();
        logIn();
        isWaiting = true;
      }
      case QUERY -> ask(QueryMode.ORDINARY);
      case LINEARIZABLE_QUERY -> ask(QueryMode.LINEARIZABLE);
      case IDLE -> stayIdle();
      case DONE -> {}
    }
  }

  private void ask(QueryMode mode) {
    isWaiting = session.query(new UnsafeBuffer(new byte[0]), 0, 0, mode) > 0;
  }

  private void stayIdle() {
    if (session.silenceNs() > MAX_SILENCE_NS) {
      throw violation("gets no sign of a primary");
    }
    if (sim.nowNs() - idleSinceNs > IDLE_NS) {
      leave();
      stage = Stage.DONE;
    }
  }

  private void leave() {
    session.close();
    wire.close();
  }

  private void advance() {
    stage = Stage.values()[stage.ordinal() + 1];
    isWaiting = false;
    idleSinceNs = sim.nowNs();
  }

  /**
   * Returns the last output of the subscriber that is furthest behind, or -1 if the trader waits.
   */
  long leastOutput() {
    return stage != Stage.DONE
        ? -1
        : readers.stream()
            .filter(reader -> !reader.isDone)
            .mapToLong(reader -> reader.consumer.number())
            .min()
            .orElse(Long.MAX_VALUE);
  }

  long wantedOutputs() {
    return readers.isEmpty() ? 0 : readers.get(0).wanted;
  }

  String awaited() {
    if (stage != Stage.DONE) {
      return "the trader is at " + stage + (session.isOpen() ? "" : ", and is logging in");
    }
    return readers.stream()
        .filter(reader -> !reader.isDone)
        .map(reader -> "a subscriber " + reader.consumer + ", and wants " + reader.wanted)
        .findFirst()
        .orElse(null);
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    advance();
  }

  @Override
  public void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
    if (!reason.equals(ReplyCache.EVICTED)) {
      throw violation("gets no answer: " + reason);
    }
    EvictionCheck.require(sim, "a trader", 1);
    advance();
  }

  @Override
  public void onSkipped(long clientSequence, long sequence, int nodeId) {
    throw violation("receives SKIPPED without an operator skip");
  }

  @Override
  public void onQueryAnswer(
      long number, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    advance();
  }

  @Override
  public void onQueryRefused(long number, String reason) {
    throw violation("is refused a query: " + reason);
  }

  @Override
  public void onNameOpened(NamedSession opened) {
    sim.event("visitor", "opens its name after #", opened.lastApplied());
  }

  @Override
  public void onFenced(long lastApplied, String reason) {
    onNameRefused(reason);
  }

  @Override
  public void onNameRefused(String reason) {
    throw violation("loses its name: " + reason);
  }

  private static Violation violation(String what) {
    return new Violation("backlog-is-no-failure", "a trader " + what);
  }

  /** Reads the stream from its beginning up to where it ended at the start, with pauses. */
  private final class Reader {
    private final OutputConsumer consumer = new OutputConsumer(sim, "visitor", -1);
    private final ClientWire port = connect.apply(this::onReply);
    private final Subscription subscription = consumer.subscribe(ids.getAsLong(), port);
    private final Subscriber subscriber =
        new Subscriber(
            subscription, RunParameters.CLUSTER_ID, port, RunParameters.DISCOVERY_NS, sim.nowNs());
    private final long wanted =
        sim.processOf(sim.watchdog().view().members().get(0))
            .pipeline()
            .replicated()
            .outputStreams()
            .lastNumber(-1);
    private final boolean isSeeking;
    private long sleepsUntilNs;
    private boolean isDone;

    Reader(boolean isSeeking) {
      this.isSeeking = isSeeking;
    }

    private void onReply(Reply reply) {
      subscriber.onReply(reply, sim.nowNs());
      subscription.deliver(Integer.MAX_VALUE, sim.nowNs());
    }

    void step() {
      if (isDone || sim.nowNs() < sleepsUntilNs) {
        return;
      }
      long before = consumer.number();
      port.poll(1 + random.below(POLL_LIMIT));
      subscriber.onTime(sim.nowNs());
      if (random.happens(0.002)) {
        sleepsUntilNs = sim.nowNs() + READER_PAUSE_NS;
      }
      if (isSeeking && consumer.number() > before && consumer.number() + 1 < wanted) {
        consumer.skipTo(random.between(consumer.number() + 1, wanted - 1));
      }
      if (consumer.number() >= wanted) {
        isDone = true;
        port.close();
      }
    }
  }
}
