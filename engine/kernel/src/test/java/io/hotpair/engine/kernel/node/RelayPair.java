package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.PeerTable;
import io.hotpair.engine.kernel.node.membership.ProtocolSettings;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.NodeSettings;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ports.PipelineSettings;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ports.StageTimes;
import io.hotpair.engine.kernel.node.sessions.ClientPath;
import io.hotpair.engine.kernel.node.sessions.Ingress;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.writer.ChronicleJournal;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A primary (node 0) and a hot standby (node 1) in simulated time, and the paths to them. */
public final class RelayPair implements AutoCloseable {
  public static final long STEP_NS = 500_000;
  public static final int RING_SIZE = 256;
  public static final int MAX_SESSIONS = 64;
  public static final long SESSION_TIMEOUT_NS = 3_000_000_000L;
  public static final String CHANNEL = "aeron:udp?endpoint=10.0.0.7:4000";

  private static final PipelineSettings SETTINGS =
      new PipelineSettings(
          RING_SIZE,
          1 << 16,
          new ClusterConfiguration(512, 16, 64),
          MAX_SESSIONS,
          SESSION_TIMEOUT_NS,
          Durability.MAPPED,
          new PipelineSettings.Waits(50_000_000, 0, 0, 50_000));
  private static final List<Member> MEMBERS = List.of(new Member(0, 1), new Member(1, 1));

  public final ScriptedService service = new ScriptedService();
  public final Node primary;
  public final Node standby;

  /** What the standby has sent to clients: status, session and client sequence. */
  public final List<String> answers = new ArrayList<>();

  /** The broken path that the primary reports, or null. */
  public String notice;

  /** How many messages the standby has relayed. */
  public int relayed;

  /** The primary receives nothing from clients. */
  public boolean isCut;

  public boolean isPrimaryStalled;
  public boolean isRelayFull;
  public boolean isRelayLosing;
  public boolean isRelayDelayed;
  public long nowNs = 5_000_000_000L;

  private final List<ChronicleJournal> journals = new ArrayList<>();
  private final Queue<BooleanSupplier> toStandby = new ArrayDeque<>();
  private final Queue<BooleanSupplier> relayStream = new ArrayDeque<>();

  public RelayPair(Path directory) {
    primary = node(0, directory, service);
    standby = node(1, directory, new ScriptedService());
    View view = new View(1, 1, 0, MEMBERS);
    PeerTable peers = primary.protocol().peers();
    peers.expect(List.of(0, 1));
    peers.onHeard(1, 1, nowNs);
    peers.onBeat(1, 1, 1, view.version());
    peers.onRules(1, 1, ReplicatedState.RULES, 1);
    primary.onView(view);
    standby.onView(view);
    pass(100 * STEP_NS);
  }

  private Node node(int id, Path directory, ScriptedService ownService) {
    ChronicleJournal journal =
        ChronicleJournal.open(
            new ChronicleJournal.Context()
                .directory(directory.resolve("node-" + id))
                .clusterName("test")
                .nodeId(id)
                .blockBytes(1 << 20));
    journals.add(journal);
    Node node =
        new Node(
            new NodeSettings(id, ProtocolSettings.DEFAULT.withoutSettling(), SETTINGS),
            ownService,
            new NodePorts(
                journal,
                SnapshotTransfers.NONE,
                Silent.except(PeerOutput.class, id == 0 ? this::fromPrimary : this::fromStandby),
                Silent.except(NodeEvents.class, this::onEvent),
                new NodeClocks(() -> nowNs, () -> nowNs)),
            NodeSetup.SCRATCH);
    node.onRegistered(1);
    return node;
  }

  private Object onEvent(String event, Object... parts) {
    switch (event) {
      case "stages" -> {
        return StageObserver.NONE;
      }
      case "stageTimes" -> {
        return StageTimes.NONE;
      }
      case "waits" -> {
        return (LongConsumer) ns -> {};
      }
      case "onClientPathBroken" -> notice = Arrays.toString(parts);
      case "onClientPathsRestored" -> notice = null;
      default -> {
        // not about the relay
      }
    }
    return null;
  }

  private Object fromPrimary(String message, Object... parts) {
    switch (message) {
      case "openAnswers" -> {
        return channel(new ArrayList<>());
      }
      case "record" -> {
        UnsafeBuffer record = copy(parts, 0);
        toStandby.add(() -> standby.peerInbox().onLiveRecord(record, 0, record.capacity()));
      }
      case "send" -> later(() -> standby.peerInbox().on((PeerMessage) parts[0]));
      case "requestRelay" ->
          later(() -> standby.relay().onRequest(0, (long) parts[0], (boolean) parts[1]));
      default -> {
        return null;
      }
    }
    return true;
  }

  private void later(Runnable onStandby) {
    toStandby.add(() -> {
      onStandby.run();
      return true;
    });
  }

  private Object fromStandby(String message, Object... parts) {
    if (message.equals("openAnswers")) {
      return channel(answers);
    }
    if (message.equals("send")) {
      primary.peerInbox().on((PeerMessage) parts[0]);
    }
    if (!message.startsWith("relay") || isRelayFull) {
      return null;
    }
    relayed++;
    if (!isRelayLosing) {
      BooleanSupplier delivery = delivery(message, parts);
      relayStream.add(
          () -> !isRelayDelayed && primary.relayInbox().onRelayed(1, (long) parts[0], delivery));
    }
    return true;
  }

  private BooleanSupplier delivery(String message, Object... parts) {
    Ingress ingress = primary.ingress();
    long id = (long) parts[0];
    UnsafeBuffer bytes = parts.length == 5 ? copy(parts, 2) : null;
    return switch (message) {
      case "relayOperation" ->
          () ->
              ingress
                  .operations()
                  .onOffer(ClientPath.RELAYED, id, (long) parts[1], bytes, 0, bytes.capacity());
      case "relayQuery" ->
          () ->
              ingress
                  .queries()
                  .onSequencedQuery(id, (long) parts[1], true, bytes, 0, bytes.capacity());
      case "relaySessionOpen" ->
          () -> ingress.sessions().onSessionOpen(id, (int) parts[1], (String) parts[2]);
      case "relaySessionName" -> {
        UnsafeBuffer request = copy(parts, 1);
        yield () -> ingress.sessions().onSessionName(id, request, 0, request.capacity());
      }
      case "relayKeepAlive" ->
          () -> {
            ingress.sessions().onKeepAlive(id);
            return true;
          };
      case "relaySessionClose" -> () -> ingress.sessions().onSessionClose(id);
      default -> throw new AssertionError(message);
    };
  }

  /** Copies the arguments buffer, offset and length. */
  private static UnsafeBuffer copy(Object[] parts, int first) {
    byte[] bytes = new byte[(int) parts[first + 2]];
    ((DirectBuffer) parts[first]).getBytes((int) parts[first + 1], bytes);
    return new UnsafeBuffer(bytes);
  }

  private static AnswerChannel channel(List<String> sent) {
    return Silent.except(
        AnswerChannel.class,
        (method, parts) -> {
          if (method.equals("send")) {
            boolean hasClientSequence = parts[0] != AnswerChannel.Status.SESSION_NAME;
            sent.add(parts[0] + " " + parts[1] + (hasClientSequence ? "." + parts[2] : ""));
          }
          return AnswerChannel.Result.SENT;
        });
  }

  /** A client sends a message to both nodes. */
  public void send(Consumer<Ingress> message) {
    if (!isCut) {
      message.accept(primary.ingress());
    }
    message.accept(standby.ingress());
  }

  public void open(long sessionId) {
    send(ingress -> ingress.sessions().onSessionOpen(sessionId, 7, CHANNEL));
  }

  public void openName(long sessionId, String name, long generation) {
    DirectBuffer request =
        new NameRequest(NameAction.OPEN, name, generation, sessionId, 0).encode();
    send(ingress -> ingress.sessions().onSessionName(sessionId, request, 0, request.capacity()));
  }

  public void offer(long sessionId, long clientSequence) {
    UnsafeBuffer operation = ScriptedService.operation(0, 0);
    send(ingress ->
        ingress
            .operations()
            .onOffer(
                ClientPath.DIRECT, sessionId, clientSequence, operation, 0, operation.capacity()));
  }

  public void pass(long ns) {
    for (long left = ns; left > 0; left -= STEP_NS) {
      step();
    }
  }

  /** One duty cycle of each node, in the order of production. Each sends a heartbeat. */
  public void step() {
    nowNs += STEP_NS;
    if (!isPrimaryStalled) {
      if (standby.hasValidAppendPosition()) {
        primary.peerInbox().onAck(1, 1, 1, journals.get(1).lastSequence(), 0, nowNs);
      }
      cycle(primary, relayStream);
      standby.peerInbox().onAck(0, 1, 1, journals.get(0).lastSequence(), 0, nowNs);
    }
    cycle(standby, toStandby);
  }

  private void cycle(Node node, Queue<BooleanSupplier> arrived) {
    while (!arrived.isEmpty() && arrived.peek().getAsBoolean()) {
      arrived.remove();
    }
    node.onDuty(nowNs);
    node.intake().poll(limit -> 0, 1);
    node.onDuty(nowNs);
    node.apply();
  }

  @Override
  public void close() {
    primary.close();
    standby.close();
    journals.forEach(ChronicleJournal::close);
  }
}
