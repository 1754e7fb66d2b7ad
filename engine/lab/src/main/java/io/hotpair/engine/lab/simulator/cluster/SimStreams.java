package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.cluster.SimRoutes.Need;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.FrameEdits;
import io.hotpair.engine.lab.simulator.network.SimSink;
import io.hotpair.engine.lab.simulator.network.StreamType;
import io.hotpair.transport.frame.AddressedSink;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.AnswerBatcher;
import io.hotpair.transport.message.AnswerSender;
import io.hotpair.transport.message.AnswerWriter;
import io.hotpair.transport.message.CatchUpAdapter;
import io.hotpair.transport.message.CatchUpPublisher;
import io.hotpair.transport.message.ControlAdapter;
import io.hotpair.transport.message.ControlPublisher;
import io.hotpair.transport.message.FrameReceiver;
import io.hotpair.transport.message.IngressAdapter;
import io.hotpair.transport.message.Recipients;
import io.hotpair.transport.message.RecordAdapter;
import io.hotpair.transport.message.RecordPublisher;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.sbe.ConfirmDecoder;
import io.hotpair.transport.sbe.ForcedDecoder;
import io.hotpair.transport.streams.NodeHandlers;
import io.hotpair.transport.streams.NodeStreams;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;

/**
 * The simulated streams of one node process, which replace the production {@code NodeTransport}. As
 * with multicast, every other node receives every frame, and discards the frames that are not
 * addressed to it. With sites, which need unicast, catch-up goes only to its receiver. The process
 * may crash at each send.
 */
public final class SimStreams implements NodeStreams {
  private static final long CONNECT_NS = 2_000_000;

  private final SimRun sim;
  private final SimNode node;
  private final ClusterId cluster;
  private final ControlPublisher control;
  private final ControlPublisher acks;
  private final RecordPublisher records;
  private final CatchUpPublisher catchUps;
  private final Map<StreamType, FrameReceiver> receivers = new EnumMap<>(StreamType.class);
  private final Predicate<Frame> receiver = this::receive;
  private final Map<String, SharedBatcher> batchers = new HashMap<>();
  private final Recipients recipients;
  private boolean isReceivingClients = true;
  private long lastSentInBatch;

  SimStreams(SimRun sim, SimNode node, ClusterId cluster, NodeHandlers handlers) {
    this.sim = sim;
    this.node = node;
    this.cluster = cluster;
    control =
        new ControlPublisher(
            sink(StreamType.CONTROL, frame -> sendControl(frame, Need.REQUIRED)),
            sink(StreamType.CONTROL, frame -> sendControl(frame, Need.OPTIONAL)));
    acks = new ControlPublisher(sink(StreamType.ACKS, this::sendData));
    records = new RecordPublisher(sink(StreamType.RECORDS, this::sendData));
    catchUps = new CatchUpPublisher(catchUpSink());
    FrameRejections rejections = sim.rejections();
    FrameReceiver ofControl =
        FrameReceiver.of(new ControlAdapter(handlers.control(), rejections, cluster));
    receivers.put(StreamType.CONTROL, ofControl);
    receivers.put(StreamType.ACKS, ofControl);
    receivers.put(
        StreamType.RECORDS,
        new FrameReceiver(new RecordAdapter(handlers.records(), rejections, cluster)));
    receivers.put(
        StreamType.CATCH_UP,
        new FrameReceiver(new CatchUpAdapter(handlers.catchUp(), rejections, cluster)));
    recipients = new Recipients(() -> ClientProcess.PAUSE_SPEED * node.localNs());
    var ingress = new IngressAdapter(handlers.ingress(), rejections, cluster, null, recipients);
    receivers.put(StreamType.INGRESS, new FrameReceiver(ingress));
  }

  private FrameSink catchUpSink() {
    if (!sim.parameters().sites().exist()) {
      return sink(StreamType.CATCH_UP, this::sendData);
    }
    Map<Integer, SimSink> sinks = new TreeMap<>();
    for (SimNode other : sim.processes()) {
      int id = other.id();
      Consumer<Frame> route =
          frame -> sim.routes().sendToNode(node.nic(), id, frame, node.localNs());
      if (id != node.id()) {
        sinks.put(id, sink(StreamType.CATCH_UP, frame -> sendData(frame, route)));
      }
    }
    return new AddressedSink(sinks);
  }

  private SimSink sink(StreamType stream, Function<Frame, SendResult> network) {
    return new SimSink(stream, sim.parameters().sizes().streams(), cluster, network);
  }

  /** Delivers at most {@code limit} frames that have arrived, and returns how many. */
  int poll(StreamType stream, int limit) {
    return sim.network().poll(node.endpoint(), stream, limit, node.localNs(), receiver);
  }

  /**
   * Sets whether the node receives frames from clients. While this is off, client frames are lost.
   */
  void receiveClients(boolean isReceiving) {
    isReceivingClients = isReceiving;
  }

  private boolean receive(Frame sent) {
    if ((sent.stream() == StreamType.INGRESS && !isReceivingClients)
        || sim.closedSessions().isTooLate(node, sent)) {
      return true;
    }
    Frame frame = sim.injector().arriving(node, sent);
    if (frame.stream() == StreamType.CATCH_UP && frame.is(ForcedDecoder.TEMPLATE_ID)) {
      node.durabilityChecks().onReport(frame);
    }
    boolean isTaken = receivers.get(frame.stream()).receive(frame.clusterId(), frame.buffer());
    if (frame.is(ConfirmDecoder.TEMPLATE_ID) && frame.clusterId() == cluster.get()) {
      sim.outgoingLink().ifPresent(link -> link.onConfirmation(node, frame));
    }
    return isTaken;
  }

  private SendResult sendControl(Frame original, Need need) {
    node.points().pass();
    node.durabilityChecks().onSending(original);
    Frame frame = sim.injector().leaving(node, original);
    if (frame != null) {
      sim.routes().sendToNodes(node.nic(), node.id(), frame, need, node.localNs());
      sim.routes().sendToWatchdogs(node.nic(), frame, need, node.localNs());
    }
    return SendResult.SENT;
  }

  private SendResult sendData(Frame frame) {
    return sendData(frame, whole -> sim.faults().splits().send(node, whole));
  }

  private SendResult sendData(Frame frame, Consumer<Frame> route) {
    if (frame.stream() != StreamType.ACKS && !sim.injector().isSending(node)) {
      return SendResult.BACK_PRESSURED;
    }
    node.points().pass();
    if (sim.faults().isBackPressured(node.id()) || isRefusedInsideRun(frame)) {
      return SendResult.BACK_PRESSURED;
    }
    node.durabilityChecks().onSending(frame);
    sim.countBatch(
        frame.stream() == StreamType.CATCH_UP ? "catch-up batches" : "record batches", frame);
    route.accept(frame);
    return SendResult.SENT;
  }

  /**
   * Even a healthy publication refuses a frame at the end of a term. That matters most between two
   * parts of a run, where chance would seldom put it.
   */
  private boolean isRefusedInsideRun(Frame frame) {
    if (frame.stream() != StreamType.RECORDS) {
      return false;
    }
    boolean isRefused =
        Mix.of(sim.seed(), lastSentInBatch) % 2 == 0
            && BatchSplits.isInsideRun(node, lastSentInBatch);
    lastSentInBatch = isRefused ? 0 : FrameEdits.lastInBatch(frame);
    if (isRefused) {
      sim.reach(Situation.BACK_PRESSURE_INSIDE_BATCH);
    }
    return isRefused;
  }

  @Override
  public ControlPublisher control() {
    return control;
  }

  @Override
  public ControlPublisher acks() {
    return acks;
  }

  @Override
  public RecordPublisher records() {
    return records;
  }

  @Override
  public CatchUpPublisher catchUps() {
    return catchUps;
  }

  @Override
  public AnswerSender openAnswers(String responseChannel, int responseStreamId) {
    return new Answers(responseChannel);
  }

  @Override
  public int pollRecords(int limitEach) {
    node.points().pass();
    return poll(StreamType.RECORDS, limitEach);
  }

  /** The recipients at one address share a batch, as they do on a real stream. */
  private static final class SharedBatcher {
    private final AnswerBatcher batcher;
    private int users;

    SharedBatcher(AnswerBatcher batcher) {
      this.batcher = batcher;
    }
  }

  /** The stream to one client, which takes a moment to connect. */
  private final class Answers implements AnswerSender {
    private final String channel;
    private final AnswerReceiver client;
    private final long connectedNs = sim.nowNs() + CONNECT_NS;
    private final SharedBatcher shared;
    private final AnswerWriter writer;
    private boolean isClosed;

    Answers(String channel) {
      this.channel = channel;
      client = sim.receiver(channel);
      shared =
          batchers.computeIfAbsent(
              channel,
              key ->
                  new SharedBatcher(
                      new AnswerBatcher(node.id(), sink(StreamType.ANSWERS, this::send))));
      shared.users++;
      writer = new AnswerWriter(shared.batcher, recipients);
    }

    @Override
    public SendResult publish(
        AnswerStatus status,
        long sessionId,
        long clientSequence,
        long sequence,
        DirectBuffer payload,
        int offset,
        int length) {
      node.points().pass();
      if (sim.checks().isAbandoned(node)) {
        return SendResult.NOT_CONNECTED;
      }
      boolean isAnswer = status == AnswerStatus.OK || status == AnswerStatus.REPEAT;
      if (isAnswer
          || status == AnswerStatus.SKIPPED
          || (status == AnswerStatus.NO_ANSWER && sequence > 0)) {
        byte[] bytes = new byte[length];
        payload.getBytes(offset, bytes);
        sim.history().onAnswer(node.name(), sessionId, clientSequence, sequence, bytes);
      }
      if (!client.isListening(channel)
          || node.localNs() < connectedNs
          || sim.network().isLosing(node.endpoint(), client.endpoint())) {
        return SendResult.NOT_CONNECTED;
      }
      if (sim.faults().isBackPressured(node.id())) {
        return SendResult.BACK_PRESSURED;
      }
      return writer.publish(status, sessionId, clientSequence, sequence, payload, offset, length);
    }

    @Override
    public SendResult flush() {
      node.points().pass();
      if (sim.checks().isAbandoned(node)) {
        return SendResult.NOT_CONNECTED;
      }
      return sim.faults().isBackPressured(node.id()) ? SendResult.BACK_PRESSURED : writer.flush();
    }

    @Override
    public int datagramPayloadLength() {
      return sim.parameters().sizes().streams().datagramLength();
    }

    private SendResult send(Frame original) {
      // As in Aeron, the window is half a term. Without it, outputs could delay answers for any
      // time.
      long unread = sim.network().unreadBytes(node.nic(), client.endpoint(), StreamType.ANSWERS);
      if (unread >= sim.parameters().sizes().streams().termLength() / 2) {
        return SendResult.BACK_PRESSURED;
      }
      Frame frame = sim.injector().leaving(node, original);
      if (frame != null) {
        sim.countBatch("answer batches", frame);
        sim.network().send(node.nic(), client.endpoint(), frame, node.localNs());
      }
      return SendResult.SENT;
    }

    @Override
    public void close() {
      writer.close();
      if (!isClosed && --shared.users == 0) {
        batchers.remove(channel);
      }
      isClosed = true;
    }
  }
}
