package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.SkipRow;
import io.hotpair.engine.kernel.node.membership.Durability;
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
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.BatchReader;
import io.hotpair.journal.record.BatchWriter;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.EpochStartEncoder;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.writer.ChronicleJournal;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A single-threaded primary with a real journal. The test controls its clocks, clients and peers. A
 * new instance on the same directory simulates a restart.
 */
public final class LonePrimary implements AutoCloseable {
  public static final int RING_SIZE = 1024;
  static final int MAX_SESSIONS = 4;
  public static final long SESSION_TIMEOUT_NS = 30_000_000_000L;
  public static final long TURN_NS = 50_000;
  public static final long SECOND_ANSWER_NS = 2_000_000;
  public static final long INCARNATION = 1;
  static final SkipRow NO_SKIPS = new SkipRow(0, 0, 0, 0, 0, 0, 0, 0);

  /** These stages are reported after their work, so the journal and the network add their time. */
  private static final Set<StageObserver.Stage> IN_BULK =
      Set.of(
          StageObserver.Stage.JOURNALED, StageObserver.Stage.SENT, StageObserver.Stage.COMMITTED);

  /** The messages sent to clients, each as status, session id and client sequence. */
  public final List<String> sent = new ArrayList<>();

  /** The reasons that were sent with refused sessions. */
  final List<String> refusals = new ArrayList<>();

  /** The sequences of the records that were sent on the live stream. */
  public final List<Long> live = new ArrayList<>();

  /** The number of operations in each batch that was sent to the standbys. */
  public final List<Integer> batches = new ArrayList<>();

  /** The names of the {@link NodeEvents} methods that were called. */
  final Set<String> events = new HashSet<>();

  /** Why the link is stopped, or null. */
  String linkStop;

  /** The size of {@link #live} at the last flush. */
  int flushed;

  /** The part of {@link #sent} that the apply stage has asked the network to transmit. */
  public List<String> transmitted = List.of();

  /** Whether the channels to the clients are back-pressured. */
  public boolean areClientsFull;

  /** Whether the live stream is back-pressured. */
  public boolean isNetworkFull;

  /** How long a record takes at each stage that {@link StageObserver} names. */
  public long stageNs;

  public final Node node;

  /** The host's clock, which may be wrong. */
  public long hostNs = 1_767_225_600_000_000_000L;

  /** How far the host's clock advances on every read. */
  public long hostReadingNs;

  /** How far the monotonic clock advances on every read, once the journal is replayed. */
  long readingAfterReplayNs;

  /** The number of entries that were appended to the journal. */
  public int appends;

  StageObserver observer = StageObserver.NONE;

  private final ChronicleJournal journal;
  private long readingNs;
  public long nowNs = 5_000_000_000L;
  private View view;

  public LonePrimary(Path directory, ReplicatedService service) {
    this(directory, service, SnapshotTransfers.NONE);
  }

  LonePrimary(Path directory, ReplicatedService service, SnapshotTransfers transfers) {
    this(directory, service, transfers, List.of(new Member(0, INCARNATION)));
  }

  /** Starts with a view that has the given members. */
  public LonePrimary(
      Path directory,
      ReplicatedService service,
      SnapshotTransfers transfers,
      List<Member> members) {
    this(directory, service, transfers, members, 0);
  }

  /** Starts with a clock that advances by {@code readingNs} on every read. */
  public LonePrimary(
      Path directory,
      ReplicatedService service,
      SnapshotTransfers transfers,
      List<Member> members,
      long readingNs) {
    this(directory, service, transfers, Durability.MAPPED, NodeSetup.SCRATCH, readingNs);
    lead(journal.epochs().lastEpoch() + 1, members);
  }

  /** Creates a node that has no view yet. */
  LonePrimary(
      Path directory,
      ReplicatedService service,
      SnapshotTransfers transfers,
      Durability durability,
      NodeSetup setup,
      long readingNs) {
    this.readingNs = readingNs;
    PipelineSettings settings =
        new PipelineSettings(
            RING_SIZE,
            1 << 16,
            new ClusterConfiguration(512, 16, 64),
            MAX_SESSIONS,
            SESSION_TIMEOUT_NS,
            durability,
            new PipelineSettings.Waits(50_000_000, 0, SECOND_ANSWER_NS, TURN_NS, 6 * TURN_NS));
    journal = openJournal(directory);
    node =
        new Node(
            new NodeSettings(0, ProtocolSettings.DEFAULT.withoutSettling(), settings),
            service,
            new NodePorts(
                slowJournal(),
                transfers,
                Silent.except(PeerOutput.class, this::send),
                Silent.except(NodeEvents.class, this::onEvent),
                new NodeClocks(() -> hostNs += hostReadingNs, () -> nowNs += this.readingNs)),
            setup);
    node.onRegistered(INCARNATION);
  }

  static ChronicleJournal openJournal(Path directory) {
    return ChronicleJournal.open(
        new ChronicleJournal.Context()
            .directory(directory)
            .clusterName("test")
            .nodeId(0)
            .blockBytes(1 << 20));
  }

  /** Delivers the first view, in which this node is the primary. */
  void lead(long epoch, List<Member> members) {
    adopt(new View(epoch, epoch, 0, members));
    pass(4 * TURN_NS);
  }

  /** Does the work of the journal's fsync thread. */
  void fsync() {
    node.fsyncs().publish(node.fsyncs().fsync());
  }

  private Object onEvent(String event, Object... parts) {
    events.add(event);
    readingNs += event.equals("onReplayed") ? readingAfterReplayNs : 0;
    if (event.startsWith("onLinkStop")) {
      linkStop = event.equals("onLinkStopped") ? (String) parts[1] : null;
    }
    if (event.equals("onDivergence")) {
      throw new IllegalStateException("another state than node " + parts[3]);
    }
    StageObserver slow =
        (stage, sessionId, clientSequence, sequence) -> {
          nowNs += IN_BULK.contains(stage) ? 0 : stageNs;
          observer.on(stage, sessionId, clientSequence, sequence);
        };
    LongConsumer nobody = ns -> {};
    return switch (event) {
      case "stages" -> slow;
      case "waits" -> nobody;
      case "stageTimes" -> StageTimes.NONE;
      default -> null;
    };
  }

  private Object send(String message, Object... parts) {
    if (message.equals("openAnswers")) {
      return new StrictChannel();
    }
    if (message.equals("catchUp")) {
      nowNs += stageNs;
      return true;
    }
    if (message.equals("flushAnswers")) {
      transmitted = List.copyOf(sent);
    }
    if (message.equals("flush")) {
      flushed = live.size();
    }
    if (!message.equals("record")) {
      return null;
    }
    if (!isNetworkFull) {
      onLive((DirectBuffer) parts[0], (int) parts[2]);
    }
    return !isNetworkFull;
  }

  private void onLive(DirectBuffer frame, int length) {
    nowNs += stageNs;
    BatchReader batch = new BatchReader();
    if (batch.load(frame, 0, length) == RecordCheck.OK) {
      batches.add(batch.remaining());
      while (batch.next()) {
        live.add(batch.sequence());
      }
    } else {
      RecordFlyweight record = new RecordFlyweight().wrap(frame, 0, length);
      assertEquals(RecordCheck.OK, record.verify());
      live.add(record.sequence());
    }
  }

  /** Returns a view of the journal in which each append takes {@link #stageNs}. */
  private Journal slowJournal() {
    return (Journal)
        Proxy.newProxyInstance(
            Journal.class.getClassLoader(),
            new Class<?>[] {Journal.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("append")) {
                nowNs += stageNs;
                appends++;
              }
              try {
                return method.invoke(journal, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  /** Delivers a view from the watchdog. */
  void adopt(View next) {
    view = next;
    if (node.isNewerView(0, INCARNATION, next.version(), nowNs)) {
      node.onView(next);
    }
  }

  /** Delivers a view that consists of this node and another member. */
  public void adoptWith(Member other) {
    adopt(view.nextWith(List.of(new Member(0, INCARNATION), other)));
  }

  /** Switches over to another member, whose journal has all of this node's records. */
  public void follow(Member other) {
    follow(other, journal.lastSequence());
  }

  /** Switches over to another member, whose journal matches up to {@code lastShared}. */
  void follow(Member other, long lastShared) {
    long epoch = view.epoch() + 1;
    adopt(new View(view.version() + 1, epoch, other.nodeId(), view.members()));
    node.peerInbox().on(new PeerMessage.Ready(other.nodeId(), 0, epoch));
    nowNs += 1_000_000; // the old primary continues for this long
    node.onDuty(nowNs);
    alignWith(other, lastShared);
  }

  /** Delivers the reply of the view's primary, whose journal matches up to {@code lastShared}. */
  void alignWith(Member other, long lastShared) {
    long epoch = view.epoch();
    long lastEpoch = journal.epochs().lastEpoch();
    node.peerInbox()
        .on(
            new PeerMessage.AlignReply(
                other.nodeId(),
                new Member(0, INCARNATION),
                epoch,
                lastEpoch,
                journal.lastSequence(),
                lastEpoch,
                lastShared,
                1,
                NO_SKIPS));
  }

  /** Delivers the other primary's EpochStart record. */
  public void hearEpochStart() {
    UnsafeBuffer payload = new UnsafeBuffer(new byte[EpochStartEncoder.BLOCK_LENGTH]);
    new EpochStartEncoder()
        .wrap(payload, 0)
        .version(view.version())
        .previousEpoch(journal.epochs().lastEpoch());
    RecordFlyweight record = encode(RecordKind.EPOCH_START, 0, 0, payload, 0);
    node.peerInbox().onLiveRecord(record.buffer(), 0, record.length());
    node.onDuty(nowNs);
  }

  /** Delivers the other primary's batch of a link's outputs, which contain their numbers. */
  void hearLinkOutputs(long sessionId, long from, long to, long outputEpoch) {
    UnsafeBuffer payload = new UnsafeBuffer(new byte[2 * Long.BYTES]);
    payload.putLong(Long.BYTES, outputEpoch);
    BatchWriter batch = new BatchWriter();
    for (long number = from; number <= to; number++) {
      payload.putLong(0, number);
      assertTrue(
          batch.add(encode(RecordKind.OPERATION, sessionId, number, payload, batch.count())));
    }
    node.peerInbox().onLiveRecord(batch.seal(), 0, batch.length());
    node.onDuty(nowNs);
  }

  /** Encodes the journal's next record, or the one that is {@code ahead} records after it. */
  private RecordFlyweight encode(
      RecordKind kind, long sessionId, long number, DirectBuffer payload, int ahead) {
    UnsafeBuffer record = new UnsafeBuffer(new byte[256]);
    RecordWriter writer = new RecordWriter();
    int length = writer.encode(record, 0, kind, sessionId, number, payload, 0, payload.capacity());
    writer.stamp(view.epoch(), journal.lastSequence() + 1 + ahead, hostNs).seal();
    return new RecordFlyweight().wrap(record, 0, length);
  }

  /** Finishes the pending work, and returns whether the thread may then idle. */
  boolean mayRest() {
    node.onDuty(nowNs);
    return node.onDuty(nowNs) == 0;
  }

  /** Switches back to this node from a running primary, which has stopped sequencing. */
  void leadAgain() {
    Member other = view.members().get(1);
    long epoch = view.epoch() + 1;
    adopt(new View(view.version() + 1, epoch, 0, view.members()));
    long last = journal.lastSequence();
    node.peerInbox().on(new PeerMessage.Stopped(other.nodeId(), 0, epoch, last));
    node.onDuty(nowNs);
  }

  /** Makes this node the only member, in a new epoch. */
  public void leadAlone() {
    List<Member> alone = List.of(new Member(0, INCARNATION));
    adopt(new View(view.version() + 1, view.epoch() + 1, 0, alone));
  }

  /** Delivers a heartbeat from a caught-up peer that supports the given rules version. */
  public void hear(Member peer, int hotpairRules) {
    long epoch = view.epoch();
    node.peerInbox()
        .onAck(peer.nodeId(), peer.incarnation(), epoch, journal.lastSequence(), 0, nowNs);
    node.protocol().peers().onBeat(peer.nodeId(), peer.incarnation(), nowNs, view.version());
    node.protocol().peers().onApplied(peer.nodeId(), peer.incarnation(), journal.lastSequence(), 0);
    node.protocol().peers().onRules(peer.nodeId(), peer.incarnation(), hotpairRules, 1);
    node.isNewerView(0, INCARNATION, view.version(), nowNs); // also a heartbeat from the watchdog
  }

  /** Delivers a client message. */
  public void hear(Consumer<Ingress> message) {
    node.intake()
        .poll(
            limit -> {
              message.accept(node.ingress());
              return 1;
            },
            1);
  }

  public void open(long sessionId) {
    hear(ingress -> ingress.sessions().onSessionOpen(sessionId, 7, "aeron:ipc"));
  }

  public void offer(long sessionId, long clientSequence, DirectBuffer operation) {
    hear(ingress ->
        ingress
            .operations()
            .onOffer(
                ClientPath.DIRECT, sessionId, clientSequence, operation, 0, operation.capacity()));
  }

  /** Advances time over four duty cycles. */
  public void pass(long ns) {
    for (int i = 0; i < 4; i++) {
      nowNs += ns / 4;
      hostNs += ns / 4;
      node.onDuty(nowNs);
      node.apply();
    }
  }

  /** Returns the kinds of the records in the journal, in order. */
  public List<RecordKind> kinds() {
    return records(RecordFlyweight::kind);
  }

  /** Returns one property of each record in the journal, in order. */
  public <T> List<T> records(Function<RecordFlyweight, T> property) {
    List<T> values = new ArrayList<>();
    RecordFlyweight record = new RecordFlyweight();
    try (JournalCursor cursor = journal.cursor(1)) {
      while (values.size() < journal.lastSequence() && cursor.next()) {
        record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        values.add(property.apply(record));
      }
    }
    return values;
  }

  @Override
  public void close() {
    node.close();
    journal.close();
  }

  /** Enforces the same maximum payload length as the real transport. */
  private final class StrictChannel implements AnswerChannel {
    private static final int MAX_PAYLOAD_LENGTH = 1 << 20;

    @Override
    public Result send(
        Status status,
        long sessionId,
        long clientSequence,
        long sequence,
        DirectBuffer buffer,
        int offset,
        int length) {
      if (length > MAX_PAYLOAD_LENGTH) {
        throw new IllegalArgumentException("payload of " + length + " bytes");
      }
      if (areClientsFull) {
        return Result.BACK_PRESSURED;
      }
      sent.add(status + " " + sessionId + "." + clientSequence);
      if (status == Status.SESSION_REFUSED) {
        refusals.add(buffer.getStringWithoutLengthUtf8(offset, length));
      }
      return Result.SENT;
    }

    @Override
    public void close() {}
  }
}
