package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.session.AnswerChannel;
import io.hotpair.engine.internal.snapshot.SnapshotDepot;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.ChronicleJournal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.RecordFlyweight;
import io.hotpair.journal.RecordWriter;
import io.hotpair.journal.sbe.EpochStartEncoder;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A primary on a journal of its own, whose clocks, clients and peers a test plays. One thread; it
 * can be restarted on the same journal.
 */
final class LonePrimary implements AutoCloseable {
  static final int RING_SIZE = 1024;
  static final int MAX_SESSIONS = 4;
  static final long SESSION_TIMEOUT_NS = 30_000_000_000L;
  static final long TURN_NS = 50_000;
  static final long SECOND_ANSWER_NS = 2_000_000;
  static final long INCARNATION = 1;

  private static final PipelineSettings SETTINGS =
      new PipelineSettings(
          RING_SIZE,
          1 << 16,
          new Terms(512, 16, 64),
          MAX_SESSIONS,
          SESSION_TIMEOUT_NS,
          Durability.MAPPED,
          new PipelineSettings.Waits(50_000_000, 0, SECOND_ANSWER_NS, TURN_NS));

  /** What clients were sent: status, session, client sequence. */
  final List<String> sent = new ArrayList<>();

  /** Sequences of the records that other members were sent live. */
  final List<Long> live = new ArrayList<>();

  /** How many of them had been sent when something was last put on its way at once. */
  int flushed;

  /** Whether the network takes no more records. */
  boolean isNetworkFull;

  /** How long a record takes at each stage that {@link StageObserver} names. */
  long stageNs;

  final Node node;

  /** The host's clock, which may be wrong. */
  long hostNs = 1_767_225_600_000_000_000L;

  private final ChronicleJournal journal;
  long nowNs = 5_000_000_000L;
  private View view;

  LonePrimary(Path directory, ReplicatedService service) {
    this(directory, service, SnapshotDepot.NONE);
  }

  LonePrimary(Path directory, ReplicatedService service, SnapshotDepot depot) {
    this(directory, service, depot, List.of(new Member(0, INCARNATION)));
  }

  /** It need not be alone from the beginning. */
  LonePrimary(
      Path directory, ReplicatedService service, SnapshotDepot depot, List<Member> members) {
    this(directory, service, depot, members, 0);
  }

  /** So much time passes whenever it looks at the clock. */
  LonePrimary(
      Path directory,
      ReplicatedService service,
      SnapshotDepot depot,
      List<Member> members,
      long readingNs) {
    journal =
        ChronicleJournal.open(
            new ChronicleJournal.Context()
                .directory(directory)
                .clusterName("test")
                .nodeId(0)
                .blockBytes(1 << 20));
    node =
        new Node(
            new NodeSettings(0, ProtocolSettings.DEFAULT.withoutSettling(), SETTINGS),
            journal,
            depot,
            service,
            Silent.except(PeerOutput.class, this::send),
            Silent.except(NodeEvents.class, this::onEvent),
            new NodeClocks(() -> hostNs, () -> nowNs += readingNs));
    node.letIn(INCARNATION);
    long epoch = journal.epochs().lastEpoch() + 1;
    adopt(new View(epoch, epoch, 0, members));
    pass(4 * TURN_NS);
  }

  private Object onEvent(String event, Object... parts) {
    if (event.equals("onDivergence")) {
      throw new IllegalStateException("another state than node " + parts[3]);
    }
    StageObserver slow = (stage, sessionId, clientSequence, sequence) -> nowNs += stageNs;
    LongConsumer nobody = ns -> {};
    return event.equals("stages") ? slow : event.equals("waits") ? nobody : null;
  }

  private Object send(String message, Object... parts) {
    if (message.equals("openAnswers")) {
      return new StrictChannel();
    }
    if (message.equals("catchUp")) {
      nowNs += stageNs;
      return true;
    }
    if (message.equals("flush")) {
      flushed = live.size();
    }
    if (!message.equals("record")) {
      return null;
    }
    if (!isNetworkFull) {
      live.add(new RecordFlyweight().wrap((DirectBuffer) parts[0], 0, (int) parts[2]).sequence());
    }
    return !isNetworkFull;
  }

  /** Takes a view from the watchdog. */
  void adopt(View next) {
    view = next;
    if (node.isViewNews(0, INCARNATION, next.version(), nowNs)) {
      node.onView(next);
    }
  }

  /** The view with another member beside this node. */
  void adoptWith(Member other) {
    adopt(view.nextWith(List.of(new Member(0, INCARNATION), other)));
  }

  /** Another member becomes the primary, whose journal begins as this node's does. */
  void follow(Member other) {
    follow(other, journal.lastSequence());
  }

  /** Another member becomes the primary, and has the same records up to one. */
  void follow(Member other, long lastShared) {
    long epoch = view.epoch() + 1;
    adopt(new View(view.version() + 1, epoch, other.nodeId(), view.members()));
    node.on(new PeerMessage.Ready(other.nodeId(), 0, epoch));
    nowNs += 1_000_000; // it goes on for so long
    node.onDuty(nowNs);
    long lastEpoch = journal.epochs().lastEpoch();
    node.on(
        new PeerMessage.AlignReply(
            other.nodeId(),
            new Member(0, INCARNATION),
            epoch,
            lastEpoch,
            journal.lastSequence(),
            lastEpoch,
            lastShared,
            1));
  }

  /** The first record of the other primary arrives. */
  void hearEpochStart() {
    UnsafeBuffer payload = new UnsafeBuffer(new byte[EpochStartEncoder.BLOCK_LENGTH]);
    new EpochStartEncoder()
        .wrap(payload, 0)
        .version(view.version())
        .previousEpoch(journal.epochs().lastEpoch());
    UnsafeBuffer record = new UnsafeBuffer(new byte[256]);
    RecordWriter writer = new RecordWriter();
    int length =
        writer.encode(record, 0, RecordKind.EPOCH_START, 0, 0, payload, 0, payload.capacity());
    writer.stamp(view.epoch(), journal.lastSequence() + 1, hostNs).seal();
    node.onLiveRecord(record, 0, length);
    node.onDuty(nowNs);
  }

  /** Whether its thread may rest once it has done all there is to do at the moment. */
  boolean mayRest() {
    node.onDuty(nowNs);
    return node.onDuty(nowNs) == 0;
  }

  /** This node becomes the primary again, in the place of one that lives and has stopped. */
  void leadAgain() {
    Member other = view.members().get(1);
    long epoch = view.epoch() + 1;
    adopt(new View(view.version() + 1, epoch, 0, view.members()));
    long last = journal.lastSequence();
    node.on(new PeerMessage.Stopped(other.nodeId(), 0, epoch, last));
    node.onDuty(nowNs);
  }

  /** This node carries on alone, in a new epoch. */
  void leadAlone() {
    List<Member> alone = List.of(new Member(0, INCARNATION));
    adopt(new View(view.version() + 1, view.epoch() + 1, 0, alone));
  }

  /** A peer says that it holds all there is, and which rules it can apply. */
  void hear(Member peer, int hotpairRules) {
    long epoch = view.epoch();
    node.onAck(peer.nodeId(), peer.incarnation(), epoch, journal.lastSequence(), 0, nowNs);
    node.protocol().peers().onBeat(peer.nodeId(), peer.incarnation(), nowNs, view.version());
    node.protocol().peers().onRules(peer.nodeId(), peer.incarnation(), hotpairRules, 1);
    node.isViewNews(0, INCARNATION, view.version(), nowNs); // the watchdog is heard as well
  }

  /** What a client says arrives. */
  void hear(Consumer<IngressFeed> message) {
    node.pollIngress(
        limit -> {
          message.accept(node.ingress());
          return 1;
        },
        1);
  }

  void open(long sessionId) {
    hear(ingress -> ingress.onSessionOpen(sessionId, 7, "aeron:ipc"));
  }

  void offer(long sessionId, long clientSequence, DirectBuffer operation) {
    hear(ingress -> ingress.onOffer(sessionId, clientSequence, operation, 0, operation.capacity()));
  }

  /** Time passes, in some turns. */
  void pass(long ns) {
    for (int i = 0; i < 4; i++) {
      nowNs += ns / 4;
      hostNs += ns / 4;
      node.onDuty(nowNs);
      node.apply();
    }
  }

  /** Kinds of the records in the journal, in order. */
  List<RecordKind> kinds() {
    List<RecordKind> kinds = new ArrayList<>();
    RecordFlyweight record = new RecordFlyweight();
    try (JournalCursor cursor = journal.cursor(1)) {
      while (kinds.size() < journal.lastSequence() && cursor.next()) {
        record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        kinds.add(record.kind());
      }
    }
    return kinds;
  }

  @Override
  public void close() {
    node.close();
    journal.close();
  }

  /** Takes no longer payload than the network does. */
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
      sent.add(status + " " + sessionId + "." + clientSequence);
      return Result.SENT;
    }

    @Override
    public void close() {}
  }
}
