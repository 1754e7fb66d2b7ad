package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.client.ClientWire;
import io.hotpair.engine.kernel.client.ClientSession;
import io.hotpair.engine.kernel.client.ClientTimings;
import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.SessionOptions;
import io.hotpair.engine.kernel.client.Subscriber;
import io.hotpair.engine.kernel.client.Subscription;
import io.hotpair.engine.kernel.client.TimelineFilter;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.SimClientStreams;
import io.hotpair.engine.lab.simulator.network.SimInterface;
import io.hotpair.engine.lab.simulator.network.StreamType;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.plan.Sizes;
import io.hotpair.engine.session.SessionName;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.AnswerHandler;
import io.hotpair.transport.sbe.FollowDecoder;
import io.hotpair.transport.sbe.KeepAliveDecoder;
import io.hotpair.transport.sbe.OfferBatchDecoder;
import io.hotpair.transport.sbe.OfferDecoder;
import io.hotpair.transport.sbe.PauseDecoder;
import io.hotpair.transport.sbe.SessionNameDecoder;
import io.hotpair.transport.streams.ClientTransport;
import io.hotpair.transport.streams.SharedStreams;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * A process that runs the production {@link ClientSession} for a {@link Workload}, and opens a new
 * session after each loss. This class adds the client's faults: crashes, back pressure, and frames
 * that outlive their session.
 */
public final class ClientProcess implements SimClientStreams.Network, AnswerReceiver {
  /** The count of sessions that the cluster has refused because it had too many. */
  public static final String AT_LIMIT = "sessions beyond the limit";

  /** The chance that a step sends the waiting operations. The other steps let batches grow. */
  private static final double FLUSH = 0.5;

  /** How much faster than in production a pause is repeated and lapses. */
  static final long PAUSE_SPEED = 25;

  /** Inboxes so small that the nodes are often asked to pause, and that some frames are dropped. */
  private static final SharedStreams.Limits SMALL_INBOXES =
      new SharedStreams.Limits(256, 4096, 8192);

  /**
   * A small inbox holds less than a node sends in one turn. A lagging subscriber therefore gets
   * only about 50 outputs for each repeated request, and repeats it after 50 to 100 ms.
   */
  private static final long SMALL_INBOX_NS_PER_OUTPUT = 2_000_000;

  private static final long MAX_INBOX_DELAY_NS = 10_000_000_000L;

  private static final double SLOW_READER = 0.02;
  private static final long MS = 1_000_000;
  static final ClientTimings TIMINGS =
      new ClientTimings(RunParameters.DISCOVERY_NS, 10 * MS, 10 * MS, 40 * MS, 25 * MS);
  private static final int POLL_LIMIT = 64;
  private static final int FIRST_FRAMES = 4;
  private static final long MEAN_LATE_NS = 50 * MS;
  private static final double DEATH_WHILE_NAMING = 0.2;
  private static final double BACK_PRESSURE = 0.05;
  private static final double SEPARATE_SUBSCRIBER = 0.25;
  private static final double FOREIGN_CLUSTER = 0.3;

  /** Sorts first, so a client that took the first of two clusters would take this one. */
  private static final long FOREIGN_CLUSTER_ID = RunParameters.CLUSTER_ID - 1;

  private final SimRun sim;
  private final int index;
  private final int endpoint;
  private final SimRandom random;
  private final Workload workload;
  private final OutputConsumer consumer;
  private final Deque<Frame> arrived = new ArrayDeque<>();
  private final List<ClientWire> wires = new ArrayList<>();
  private final List<Frame> firstFrames = new ArrayList<>();
  private final Deque<Frame> lastOffers = new ArrayDeque<>();
  private SimInterface nic;
  private SharedStreams streams;
  private boolean areInboxesSmall;
  private ClientWire.Shared shared;
  private TimelineFilter.Newest timelines;
  private ClientWire wire;
  private ClientSession session;

  /** Polls the subscriber that runs beside the session, or is null if the session subscribes. */
  private Runnable separateSubscriber;

  /** The further clients that share the streams for a while, or null. */
  private Visitors visitors;

  private boolean isUp;
  private boolean isStopped;
  private String channel;
  private String stall;
  private FaultyClient faulty;
  private boolean hasForeignCluster;
  private long lastId;
  private long nextNs;

  ClientProcess(
      SimRun sim, int index, int endpoint, boolean isAsking, boolean isNamed, SimRandom random) {
    this.sim = sim;
    this.index = index;
    this.endpoint = endpoint;
    this.random = random;
    lastId = index * 1_000_000L;

    consumer = new OutputConsumer(sim, name(), index % 2 == 0 ? index : -1);
    workload = new Workload(sim, index, isAsking, isNamed, consumer, random.split());
  }

  void step() {
    if (consumer.takeRestart()) {
      crash(0);
    }
    long nowNs = sim.nowNs();
    nextNs = nowNs + random.about(sim.parameters().stepNs());
    if (!isUp) {
      isUp = true;
      nic = sim.network().join(endpoint);
      sim.network().restart(endpoint, nowNs);
      arrived.clear();
      begin(true);
    } else if (session.isOver()) {
      sim.line(name(), "has ended its session: " + session.lostBecause());
      if (String.valueOf(session.lostBecause()).contains("its session limit")) {
        sim.count(AT_LIMIT);
      }
      delayLastOffers();
      begin(false);
    }
    sim.network().poll(endpoint, StreamType.ANSWERS, POLL_LIMIT, nowNs, arrived::add);
    if (hasForeignCluster && !isStopped && random.happens(0.3)) {
      List<Frame> own = List.copyOf(arrived);
      arrived.clear();
      own.forEach(frame -> arrived.add(frame.from(FOREIGN_CLUSTER_ID)));
      arrived.addAll(own);
    }
    if (random.happens(0.5)) {
      streams.poll(POLL_LIMIT); // as a polled driver does
    }
    if (separateSubscriber != null) {
      separateSubscriber.run();
    }
    if (visitors != null) {
      visitors.step();
    }
    wire.poll(POLL_LIMIT);
    session.onTime();
    traceStall();
    if (sim.parameters().has(Fault.API_MISUSE) && random.happens(0.05)) {
      ApiMisuse.of(session, random);
      faulty.poll();
      if (!isStopped) {
        faulty.sendOne(consumer);
      }
    }
    if (session.isOpen()) {
      workload.submit(session, isStopped);
      if (random.happens(FLUSH)) {
        wire.flush();
      }
    }
  }

  private void traceStall() {
    String now = session.stall();
    if (now != null && !now.equals(stall)) {
      sim.line(name(), "receives a stall report: " + now);
    }
    stall = now;
  }

  private void begin(boolean isNewProcess) {
    firstFrames.clear();
    lastOffers.clear();
    List<ClientWire> former = List.copyOf(wires);
    wires.clear();
    if (isNewProcess || (visitors == null && random.happens(0.5))) {
      openStreams();
    }
    SessionName name = workload.begin(isNewProcess);
    int nodes = sim.parameters().nodes();
    int observerId =
        sim.followers() > nodes && random.happens(0.5) ? nodes : SessionOptions.NO_OBSERVER;
    separateSubscriber = random.happens(SEPARATE_SUBSCRIBER) ? new SeparateSubscriber() : null;
    hasForeignCluster = sim.parameters().has(Fault.OTHER_PAIR) && random.happens(FOREIGN_CLUSTER);
    if (sim.parameters().has(Fault.API_MISUSE)) {
      int operationLimit = sim.parameters().sizes().configuration().operationMaxLength();
      faulty = new FaultyClient(connect(reply -> {}), ++lastId, operationLimit, random);
    }
    wire = connect(reply -> session.onReply(reply));
    session =
        new ClientSession(
            new SessionOptions(
                name,
                null,
                lastId % 2 == 0,
                observerId,
                random.happens(0.9),
                sim.parameters().sessionTimeoutNs(),
                TIMINGS,
                sim.capacities()),
            wire,
            sim::nowNs,
            () -> newSessionId(name != null),
            workload,
            id -> separateSubscriber == null ? consumer.subscribe(id, wire) : null);
    former.forEach(ClientWire::close);
  }

  /** Opens the streams that this process's clients share, until a later session opens others. */
  private void openStreams() {
    channel = index + ":" + lastId + "/";
    shared = new ClientWire.Shared();
    timelines = new TimelineFilter.Newest();
    areInboxesSmall = random.happens(0.5);
    streams =
        new SharedStreams(
            reassembly -> new SimClientStreams(this, sim.parameters().sizes().streams()),
            sim.rejections(),
            areInboxesSmall ? SMALL_INBOXES : SharedStreams.Limits.DEFAULT,
            () -> PAUSE_SPEED * sim.nowNs());
  }

  private long newSessionId(boolean isNamed) {
    lastId++;
    sim.event(name(), "begins session #", lastId);
    if (isNamed) {
      sim.history().continues(lastId, workload.numbering());
    }
    return lastId;
  }

  private ClientWire connect(Consumer<Reply> receiver) {
    ClientWire opened =
        new ClientWire(
            RunParameters.CLUSTER_NAME,
            receiver,
            (handler, cluster) ->
                new ClientTransport(
                    streams,
                    tap(consumer.tap(workload.tap(handler))),
                    sim.rejections(),
                    cluster,
                    () -> {}),
            shared,
            timelines);
    wires.add(opened);
    return opened;
  }

  private AnswerHandler tap(AnswerHandler handler) {
    return (nodeId, status, id, number, sequence, buffer, offset, length) -> {
      if (faulty != null) {
        faulty.onMessage(status, id);
      }
      handler.onAnswer(nodeId, status, id, number, sequence, buffer, offset, length);
    };
  }

  /** Runs the production {@link Subscriber} beside the session. It sometimes stops polling. */
  private final class SeparateSubscriber implements Runnable {
    private final ClientWire port = connect(this::onReply);
    private final Subscription subscription = consumer.subscribe(++lastId, port);
    private final Subscriber subscriber =
        new Subscriber(
            subscription, RunParameters.CLUSTER_ID, port, TIMINGS.discoveryNs(), sim.nowNs());

    private long sleepsUntilNs;

    private void onReply(Reply reply) {
      subscriber.onReply(reply, sim.nowNs());
      while (subscription.hasUndelivered()) { // as for a caller that polls with a small limit
        subscription.deliver(2, sim.nowNs());
      }
    }

    @Override
    public void run() {
      if (!isStopped && sim.parameters().has(Fault.CLIENT_STALL) && random.happens(SLOW_READER)) {
        sleepsUntilNs = sim.nowNs() + random.about(MEAN_LATE_NS / 2);
      }
      if (sim.nowNs() >= sleepsUntilNs) {
        port.poll(POLL_LIMIT);
        subscriber.onTime(sim.nowNs());
      }
    }
  }

  @Override
  public Queue<Frame> arrived() {
    return arrived;
  }

  @Override
  public SendResult toNodes(Frame frame) {
    if (frame.clusterId() == FOREIGN_CLUSTER_ID) {
      throw new Violation("clients-never-guess", name() + " has chosen one of two clusters");
    }
    if (random.happens(BACK_PRESSURE)) {
      return SendResult.BACK_PRESSURED;
    }
    if (frame.is(SessionNameDecoder.TEMPLATE_ID) && isFaulty(DEATH_WHILE_NAMING)) {
      sendLate(List.of(frame), 1);
      crash(random.about(TIMINGS.openNs()));
      return SendResult.SENT;
    }
    if (frame.is(OfferDecoder.TEMPLATE_ID) || frame.is(OfferBatchDecoder.TEMPLATE_ID)) {
      sim.countBatch("offer batches", frame);
      lastOffers.add(frame);
      if (lastOffers.size() > Sizes.USUAL_WINDOW) {
        lastOffers.remove();
      }
    }
    if (frame.is(PauseDecoder.TEMPLATE_ID)) {
      sim.count("pauses");
    }
    boolean isOfSession =
        !frame.is(KeepAliveDecoder.TEMPLATE_ID)
            && !frame.is(PauseDecoder.TEMPLATE_ID)
            && !frame.is(FollowDecoder.TEMPLATE_ID);
    if (firstFrames.size() < FIRST_FRAMES && isOfSession) {
      firstFrames.add(frame);
    }
    sim.routes().sendIngress(nic, frame, false);
    return SendResult.SENT;
  }

  @Override
  public SendResult toObserver(Frame frame) {
    sim.routes().sendIngress(nic, frame, true);
    return SendResult.SENT;
  }

  private boolean isFaulty(double probability) {
    return !isStopped && sim.parameters().has(Fault.CLIENT_CRASH) && random.happens(probability);
  }

  /** Sends frames to each node with a probability. They usually arrive during the next session. */
  private void sendLate(List<Frame> frames, double probability) {
    for (int node = 0; node < sim.parameters().nodes(); node++) {
      if (random.happens(probability)) {
        long atNs = sim.nowNs() + random.about(MEAN_LATE_NS);
        sim.network().stray(endpoint, StreamType.INGRESS, node, frames, atNs);
      }
    }
  }

  /** What an old session still has in flight must not be applied after its name is reopened. */
  private void delayLastOffers() {
    if (session.namedSession() != null && isFaulty(0.5)) {
      lastOffers.forEach(frame -> sendLate(List.of(frame), 1));
    }
  }

  /** Closes the session. Duplicates of its first frames may reach a node afterwards. */
  public void close() {
    if (isUp && session.close()) {
      sendLate(List.copyOf(firstFrames), 0.3);
    }
  }

  public void crash(long downNs) {
    if (isUp) {
      isUp = false;
      visitors = null;
      delayLastOffers();
      nic.die(random, sim.nowNs());
      nextNs = sim.nowNs() + downNs;
      sim.event(name(), "crashes");
    }
  }

  void stall(long forNs) {
    nextNs = Math.max(nextNs, sim.nowNs() + forNs);
  }

  /** Restarts the client if it is down, and exempts it from the run's limit on operations. */
  public void keepOffering() {
    workload.removeLimit();
    nextNs = Math.min(nextNs, sim.nowNs() + sim.parameters().stepNs());
  }

  /** Makes this client offer several operations at its next step. */
  void burst() {
    workload.burst();
  }

  /** Sets whether this client keeps its session's window full. */
  public void flood(boolean value) {
    workload.flood(value);
  }

  /** Lets further clients share this process's streams, as the traders of a gateway do. */
  public void receiveVisitors() {
    visitors = new Visitors(sim, this::newId, this::connectAnother, random.split());
  }

  long newId() {
    return ++lastId;
  }

  /** Connects a further client to this process's streams. */
  ClientWire connectAnother(Consumer<Reply> receiver) {
    return new ClientWire(
        RunParameters.CLUSTER_NAME,
        receiver,
        (handler, cluster) ->
            new ClientTransport(streams, handler, sim.rejections(), cluster, () -> {}),
        shared,
        timelines);
  }

  /** Returns how long this process's own inboxes may delay the visitors that it has received. */
  public long inboxDelayNs() {
    return areInboxesSmall
        ? Math.min(MAX_INBOX_DELAY_NS, visitors.wantedOutputs() * SMALL_INBOX_NS_PER_OUTPUT)
        : 0;
  }

  /**
   * Returns what the visitors still wait for, or null. A crash of this process ends their visit.
   */
  public String awaitedByVisitors() {
    return visitors == null ? null : visitors.awaited();
  }

  /** See {@link Visitors#leastOutput}. */
  public long leastOutputOfVisitors() {
    return visitors == null ? Long.MAX_VALUE : visitors.leastOutput();
  }

  /** Makes a client that has stopped offer some more operations. */
  public void offerMore(int operations) {
    workload.offerMore(operations);
  }

  /** Gives the client's host another address, so that it gets nothing at the old one (N6). */
  public void changeAddress() {
    sim.event(name(), "has a new address");
    sim.reach(Situation.ADDRESS_CHANGED);
    channel += "+";
  }

  @Override
  public String responseChannel() {
    return channel;
  }

  /** Stops offering new operations, and restarts the client if it is down. */
  void heal() {
    isStopped = true;
    nextNs = Math.min(nextNs, sim.nowNs() + sim.parameters().stepNs());
  }

  /** Returns the time at which the latest answered operation was first offered. */
  public long lastAnsweredOfferNs() {
    return workload.lastAnsweredOfferNs();
  }

  /** Returns whether the cluster has opened the session. Its name may still be missing. */
  public boolean hasFoundCluster() {
    return isUp && !session.isDiscovering();
  }

  boolean isIdle() {
    return isUp && session.isOpen() && workload.isIdle() && consumer.isSettled();
  }

  @Override
  public boolean isListening(String responseChannel) {
    return isUp && responseChannel.equals(channel);
  }

  OutputConsumer subscriber() {
    return consumer;
  }

  public String name() {
    return "client-" + index;
  }

  @Override
  public int endpoint() {
    return endpoint;
  }

  long nextNs() {
    return nextNs;
  }

  @Override
  public String toString() {
    return name()
        + (isUp && session.isOpen() ? " open, " : " not open, ")
        + workload
        + ", "
        + consumer;
  }
}
