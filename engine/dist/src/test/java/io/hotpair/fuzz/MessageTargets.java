package io.hotpair.fuzz;

import io.hotpair.engine.internal.watchdog.WatchdogTargets;
import io.hotpair.engine.internal.wire.PeerFrame;
import io.hotpair.engine.internal.wire.PromiseFrame;
import io.hotpair.engine.internal.wire.RegistrationRequestFrame;
import io.hotpair.engine.internal.wire.RegistrationResponseFrame;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.internal.wire.ViewFrame;
import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.NodeDetails;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.Promise;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.RegistrationResponse;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.SkipRow;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.state.NameReply;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.BatchReader;
import io.hotpair.journal.record.BatchWriter;
import io.hotpair.journal.record.OutputPackReader;
import io.hotpair.journal.record.OutputPackWriter;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.PackLayout;
import io.hotpair.journal.record.PackReader;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.NameResult;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.AnswerAdapter;
import io.hotpair.transport.message.AnswerHandler;
import io.hotpair.transport.message.CatchUpAdapter;
import io.hotpair.transport.message.CatchUpHandler;
import io.hotpair.transport.message.ControlAdapter;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.message.IngressAdapter;
import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.message.PositionQuery;
import io.hotpair.transport.sbe.AckEncoder;
import io.hotpair.transport.sbe.AnswerBatchEncoder;
import io.hotpair.transport.sbe.AnswerEncoder;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.sbe.AnsweredEncoder;
import io.hotpair.transport.sbe.CatchUpEncoder;
import io.hotpair.transport.sbe.ConfirmDecoder;
import io.hotpair.transport.sbe.ConfirmEncoder;
import io.hotpair.transport.sbe.FollowDecoder;
import io.hotpair.transport.sbe.FollowEncoder;
import io.hotpair.transport.sbe.ForcedEncoder;
import io.hotpair.transport.sbe.HeartbeatDecoder;
import io.hotpair.transport.sbe.HeartbeatEncoder;
import io.hotpair.transport.sbe.JoinDecoder;
import io.hotpair.transport.sbe.JoinEncoder;
import io.hotpair.transport.sbe.KeepAliveEncoder;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.sbe.OfferBatchEncoder;
import io.hotpair.transport.sbe.OfferEncoder;
import io.hotpair.transport.sbe.PauseEncoder;
import io.hotpair.transport.sbe.PositionQueryEncoder;
import io.hotpair.transport.sbe.PrepareDecoder;
import io.hotpair.transport.sbe.PrepareEncoder;
import io.hotpair.transport.sbe.PromiseDecoder;
import io.hotpair.transport.sbe.PromiseEncoder;
import io.hotpair.transport.sbe.QueryEncoder;
import io.hotpair.transport.sbe.RelayRequestEncoder;
import io.hotpair.transport.sbe.RelayedEncoder;
import io.hotpair.transport.sbe.SessionCheckEncoder;
import io.hotpair.transport.sbe.SessionCloseEncoder;
import io.hotpair.transport.sbe.SessionNameEncoder;
import io.hotpair.transport.sbe.SessionOpenEncoder;
import io.hotpair.transport.sbe.SiteReportDecoder;
import io.hotpair.transport.sbe.SiteReportEncoder;
import io.hotpair.transport.sbe.SnapshotChunkEncoder;
import io.hotpair.transport.sbe.SpeaksDecoder;
import io.hotpair.transport.sbe.SpeaksEncoder;
import io.hotpair.transport.sbe.ViewDecoder;
import io.hotpair.transport.sbe.ViewEncoder;
import io.hotpair.transport.sbe.WelcomeDecoder;
import io.hotpair.transport.sbe.WelcomeEncoder;
import io.hotpair.transport.sbe.WireRole;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The messages of the wire protocol, from the adapters to the objects that the engine decodes. */
public final class MessageTargets {
  public static final StorageIdentity HOME =
      new StorageIdentity("machine", "boot", "127.0.0.1", 1, 2, 3, false, "label");
  public static final StoredView KEPT =
      new StoredView(
          5,
          new View(4, 2, 0, List.of(new Member(0, 7), new Member(1, 8))),
          List.of(new Member(2, 6)),
          List.of(
              new ProcessRegistration(new Member(0, 7), HOME),
              new ProcessRegistration(new Member(3, 9), HOME)),
          -1,
          4,
          Timeline.ROOT,
          LastLoss.NONE,
          SiteState.STEADY);

  private static final int ROOM = 1_024;
  private static final String CHANNEL = "aeron:udp?endpoint=127.0.0.1:20000";
  private static final byte[] PAYLOAD = {1, 2, 3};
  private static final DirectBuffer NAME_REQUEST =
      new NameRequest(NameAction.OPEN, "gateway", 7, 1, 0).encode();
  private static final DirectBuffer NAME_REPLY =
      new NameReply(NameResult.REFUSED, 7, 1, 3, "why").encode();
  private static final ClusterId CLUSTER = new ClusterId((clusterId, source) -> {});

  private MessageTargets() {}

  /** Passes one message to an adapter. */
  public interface Delivery {
    void deliver(DirectBuffer message, Receiver receiver, FrameRejections rejections);
  }

  static List<Target> all() {
    return List.of(
        ofAdapter(
            "control",
            (message, receiver, rejections) ->
                new ControlAdapter(receiver, rejections, CLUSTER)
                    .onFrame(message, 0, message.capacity()),
            controlSeeds()),
        ofAdapter(
            "ingress",
            (message, receiver, rejections) ->
                new IngressAdapter(receiver, rejections, CLUSTER)
                    .onFrame(message, 0, message.capacity()),
            ingressSeeds()),
        ofAdapter(
            "answer",
            (message, receiver, rejections) ->
                new AnswerAdapter(receiver, rejections, CLUSTER)
                    .onFrame(message, 0, message.capacity()),
            List.of(
                encode(
                    new AnswerEncoder()::wrapAndApplyHeader,
                    AnswerEncoder::limit,
                    e -> e.exactStatus(AnswerStatus.OK).putPayload(PAYLOAD, 0, 3)),
                encode(
                    new AnswerBatchEncoder()::wrapAndApplyHeader,
                    AnswerBatchEncoder::limit,
                    e ->
                        e.clientSequence(1)
                            .putEntries(new byte[] {1, 0, 0, 0, 7, 0, 0, 1, 0}, 0, 9)),
                encode(
                    new AnswerEncoder()::wrapAndApplyHeader,
                    AnswerEncoder::limit,
                    e ->
                        e.exactStatus(AnswerStatus.SESSION_NAME)
                            .putPayload(NAME_REPLY, 0, NAME_REPLY.capacity())))),
        ofAdapter(
            "catch-up",
            (message, receiver, rejections) ->
                new CatchUpAdapter(receiver, rejections, CLUSTER)
                    .onFrame(message, 0, message.capacity()),
            List.of(
                encode(
                    new CatchUpEncoder()::wrapAndApplyHeader,
                    CatchUpEncoder::limit,
                    e -> e.putRecord(PAYLOAD, 0, 3)),
                encode(
                    new RelayedEncoder()::wrapAndApplyHeader,
                    RelayedEncoder::limit,
                    e -> e.putFrame(new byte[16], 0, 16)),
                encode(
                    new RelayRequestEncoder()::wrapAndApplyHeader,
                    RelayRequestEncoder::limit,
                    e -> e.sessionId(1)),
                encode(
                    new ForcedEncoder()::wrapAndApplyHeader,
                    ForcedEncoder::limit,
                    e -> e.incarnation(1)),
                encode(
                    new SnapshotChunkEncoder()::wrapAndApplyHeader,
                    SnapshotChunkEncoder::limit,
                    e -> e.totalLength(9).putPiece(PAYLOAD, 0, 3)))),
        new Target("record", MessageTargets::readRecord, List.of(outputRecord())),
        new Target(
            "output-pack", input -> readPack(new OutputPackReader(), input), List.of(outputPack())),
        new Target("record-batch", input -> readPack(new BatchReader(), input), List.of(batch())));
  }

  /** Each message must either reach the handler or be counted as rejected, exactly once. */
  public static Target ofAdapter(String name, Delivery delivery, List<byte[]> seeds) {
    Target.Decoder decoder =
        input -> {
          Receiver receiver = new Receiver();
          FrameRejections rejections = new FrameRejections();
          delivery.deliver(new UnsafeBuffer(input), receiver, rejections);
          if (rejections.total() == 0 && templateOf(input) == PauseEncoder.TEMPLATE_ID) {
            receiver.received++; // the ingress adapter handles this message itself
          }
          int messages = receiver.received > 1 && isBatch(input) ? 1 : receiver.received;
          if (messages + rejections.total() != 1) {
            throw new AssertionError(receiver.received + " messages received, " + rejections);
          }
          return messages == 1;
        };
    return new Target(name, decoder, seeds);
  }

  public static int templateOf(byte[] message) {
    return new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0).templateId();
  }

  private static boolean isBatch(byte[] message) {
    int template = templateOf(message);
    return template == OfferBatchEncoder.TEMPLATE_ID || template == AnswerBatchEncoder.TEMPLATE_ID;
  }

  /** Reads the input as it is, and again with a correct checksum. */
  private static boolean readRecord(byte[] input) {
    UnsafeBuffer buffer = new UnsafeBuffer(input);
    RecordFlyweight record = new RecordFlyweight();
    if (record.wrap(buffer, 0, input.length).verify() == RecordCheck.BAD_CHECKSUM) {
      new RecordWriter().wrap(buffer, 0, input.length).seal();
    }
    OutputRecord output = new OutputRecord();
    if (output.tryWrap(buffer, 0, input.length)) {
      output.buffer().boundsCheck(output.offset(), output.length());
    }
    if (record.verify() != RecordCheck.OK) {
      return false;
    }
    buffer.boundsCheck(record.payloadOffset(), record.payloadLength());
    return record.kind() != RecordKind.NULL_VAL;
  }

  /** The checksum is corrected first, because no mutation would get past it. */
  private static boolean readPack(PackReader pack, byte[] input) {
    UnsafeBuffer buffer = new UnsafeBuffer(input);
    if (pack.load(buffer, 0, input.length) == RecordCheck.BAD_CHECKSUM) {
      int checked = Short.BYTES + Integer.BYTES;
      CRC32C crc = new CRC32C();
      crc.update(input, checked, input.length - checked);
      buffer.putInt(Short.BYTES, (int) crc.getValue(), ByteOrder.LITTLE_ENDIAN);
      pack.load(buffer, 0, input.length);
    }
    boolean isAny = false;
    while (pack.next()) {
      isAny = true;
      boolean isValid =
          pack instanceof BatchReader
              ? new RecordFlyweight().wrap(pack.record(), 0, pack.recordLength()).verify()
                  == RecordCheck.OK
              : new OutputRecord().tryWrap(pack.record(), 0, pack.recordLength());
      if (!isValid) {
        throw new AssertionError("a pack yielded an invalid record");
      }
    }
    return isAny;
  }

  private static byte[] batch() {
    UnsafeBuffer record = new UnsafeBuffer(new byte[ROOM]);
    RecordWriter writer = new RecordWriter();
    BatchWriter batch = new BatchWriter();
    for (int n = 1; n <= 3; n++) {
      writer.encode(record, 0, RecordKind.OPERATION, n / 2, n, n);
      writer.stamp(1, n, n).seal();
      batch.add(new RecordFlyweight().wrap(record, 0, writer.length()));
    }
    return Target.copy(batch.seal(), 0, batch.length());
  }

  private static byte[] outputPack() {
    UnsafeBuffer record = new UnsafeBuffer(outputRecord());
    OutputPackWriter pack = new OutputPackWriter(PackLayout.MAX_LENGTH);
    pack.add(new OutputRecord().wrap(record, 0, record.capacity()));
    pack.add(new OutputRecord().wrap(record, 0, record.capacity()));
    return Target.copy(pack.seal(), 0, pack.length());
  }

  private static byte[] outputRecord() {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[RecordLayout.recordLength(48)]);
    RecordWriter writer = new RecordWriter();
    writer.encode(buffer, 0, RecordKind.OUTPUT, 1, 1, 48);
    writer.stamp(1, 1, 1).seal();
    return buffer.byteArray();
  }

  private static List<byte[]> controlSeeds() {
    ClusterConfiguration configuration = new ClusterConfiguration(512, 8, 100);
    RegistrationRequest request =
        new RegistrationRequest(
            0,
            1,
            2,
            7,
            4,
            5,
            6,
            4,
            Position.START,
            configuration,
            SpeaksFrame.OWN,
            HOME,
            false,
            Timeline.ROOT,
            NodeDetails.NONE);
    Promise promise = new Promise(request, 5, 1, KEPT, new Member(3, 9));
    RegistrationResponse welcome =
        new RegistrationResponse(7, 4, 5, configuration, "reason", Timeline.ROOT);
    Member from = new Member(1, 8);
    List<byte[]> seeds = new ArrayList<>();
    seeds.add(
        encode(new AckEncoder()::wrapAndApplyHeader, AckEncoder::limit, e -> e.nodeId(1).held(9)));
    seeds.add(
        encode(
            new SpeaksEncoder()::wrapAndApplyHeader,
            SpeaksEncoder::limit,
            e -> e.oldestWire(4).newestWire(4)));
    seeds.add(
        encode(
            new SiteReportEncoder()::wrapAndApplyHeader,
            SiteReportEncoder::limit,
            e -> e.nodeId(1).lastSequence(9)));
    seeds.add(
        encode(
            new PrepareEncoder()::wrapAndApplyHeader,
            PrepareEncoder::limit,
            e -> e.clusterName("pair")));
    seeds.add(
        encode(
            new HeartbeatEncoder()::wrapAndApplyHeader,
            HeartbeatEncoder::limit,
            e -> e.role(WireRole.HOT).peersCount(1).next().peerId(1)));
    seeds.add(
        encode(
            new ViewEncoder()::wrapAndApplyHeader,
            ViewEncoder::limit,
            e -> ViewFrame.encode(e, KEPT, from, 1, 2, 3)));
    seeds.add(
        encode(
            new JoinEncoder()::wrapAndApplyHeader,
            JoinEncoder::limit,
            e -> new RegistrationRequestFrame("pair", request).encode(e, ROOM)));
    seeds.add(
        encode(
            new WelcomeEncoder()::wrapAndApplyHeader,
            WelcomeEncoder::limit,
            e -> RegistrationResponseFrame.encode(e, ROOM, request, welcome)));
    seeds.add(
        encode(
            new PromiseEncoder()::wrapAndApplyHeader,
            PromiseEncoder::limit,
            e -> PromiseFrame.encode(e, ROOM, promise)));
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[PeerFrame.MAX_LENGTH]);
    for (PeerMessage message :
        List.of(
            new PeerMessage.AlignRequest(from, 0, 2, 1, 9, 0),
            new PeerMessage.AlignReply(0, from, 2, 1, 9, 1, 8, 1, SkipRow.ABSENT),
            new PeerMessage.CatchUpRequest(from, 0, 2, 1, 9),
            new PeerMessage.OutputsRequest(from, 0, 2, 1, 9),
            new PeerMessage.OutputsReply(0, from, 2, 1),
            new PeerMessage.Ready(1, 0, 2),
            new PeerMessage.Stopped(1, 0, 2, 9),
            new PeerMessage.SnapshotRequest(from, 0, 2, 9, 0, 100),
            new PeerMessage.AdmitRequest(from, 4, new Member(3, 9)))) {
      seeds.add(Target.copy(buffer, 0, PeerFrame.encode(message, buffer)));
    }
    return seeds;
  }

  /** Returns one valid message of each type that a client sends. */
  public static List<byte[]> ingressSeeds() {
    return List.of(
        encode(
            new SessionOpenEncoder()::wrapAndApplyHeader,
            SessionOpenEncoder::limit,
            e -> e.sessionId(1).responseChannel(CHANNEL).clusterName("pair")),
        encode(
            new OfferEncoder()::wrapAndApplyHeader,
            OfferEncoder::limit,
            e -> e.sessionId(1).clientSequence(1).putOperation(PAYLOAD, 0, 3)),
        encode(
            new OfferBatchEncoder()::wrapAndApplyHeader,
            OfferBatchEncoder::limit,
            e -> e.sessionId(1).clientSequence(1).putEntries(new byte[] {1, 0, 7, 0, 0}, 0, 5)),
        encode(
            new QueryEncoder()::wrapAndApplyHeader,
            QueryEncoder::limit,
            e -> e.sessionId(1).number(1).putQuery(PAYLOAD, 0, 3)),
        encode(
            new KeepAliveEncoder()::wrapAndApplyHeader,
            KeepAliveEncoder::limit,
            e -> e.sessionId(1)),
        encode(
            new AnsweredEncoder()::wrapAndApplyHeader,
            AnsweredEncoder::limit,
            e -> e.sessionId(1).clientSequence(1).nodeId(1)),
        encode(
            new FollowEncoder()::wrapAndApplyHeader,
            FollowEncoder::limit,
            e ->
                e.followerId(2)
                    .streamId(5)
                    .responseChannel(CHANNEL)
                    .streamName("")
                    .clusterName("pair")),
        encode(
            new SessionNameEncoder()::wrapAndApplyHeader,
            SessionNameEncoder::limit,
            e -> e.sessionId(1).putRequest(NAME_REQUEST, 0, NAME_REQUEST.capacity())),
        encode(
            new SessionCheckEncoder()::wrapAndApplyHeader,
            SessionCheckEncoder::limit,
            e -> e.sessionId(1).responseStreamId(2).responseChannel("aeron:ipc")),
        encode(
            new PauseEncoder()::wrapAndApplyHeader,
            PauseEncoder::limit,
            e -> e.recipientId(1).isPaused((short) 1)),
        encode(
            new ConfirmEncoder()::wrapAndApplyHeader,
            ConfirmEncoder::limit,
            e -> e.followerId(1).number(2).numberEpoch(3).targetEpoch(4).targetSequence(5)),
        encode(
            new PositionQueryEncoder()::wrapAndApplyHeader,
            PositionQueryEncoder::limit,
            e ->
                e.sessionId(1).number(2).atLeast(3).putQuery(new byte[3], 0, 3).streamName("book")),
        encode(
            new SessionCloseEncoder()::wrapAndApplyHeader,
            SessionCloseEncoder::limit,
            e -> e.sessionId(1)));
  }

  /** The generated encoders have this method, but no common interface. */
  private interface Wrap<E> {
    E wrapAndApplyHeader(MutableDirectBuffer buffer, int offset, MessageHeaderEncoder header);
  }

  private static <E> byte[] encode(Wrap<E> wrap, ToIntFunction<E> length, Consumer<E> fields) {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[2 * ROOM]);
    E encoder = wrap.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    fields.accept(encoder);
    return Target.copy(buffer, 0, length.applyAsInt(encoder));
  }

  /** Decodes each message to its end, as the engine's handlers do, and counts it. */
  public static final class Receiver
      implements ControlHandler, IngressHandler, AnswerHandler, CatchUpHandler {
    private int received;
    private OptionalLong followedOwner = OptionalLong.empty();

    /** The owner whose private outputs were subscribed to, if any. */
    public OptionalLong followedOwner() {
      return followedOwner;
    }

    /**
     * Counts a message. The caller passes the decoded values, because decoding them is the test.
     */
    private boolean take(Object... unused) {
      received++;
      return true;
    }

    @Override
    public void onHeartbeat(HeartbeatDecoder heartbeat) {
      WatchdogTargets.read(heartbeat);
      take(heartbeat.role());
    }

    @Override
    public void onAck(int nodeId, long incarnation, long epoch, long held, long committed) {
      take();
    }

    @Override
    public void onView(ViewDecoder view) {
      take(ViewFrame.decodeKept(view));
    }

    @Override
    public void onJoin(JoinDecoder join) {
      take(RegistrationRequestFrame.decode(join).isFor("pair"));
    }

    @Override
    public void onWelcome(WelcomeDecoder welcome) {
      take(RegistrationResponseFrame.decode(welcome));
    }

    @Override
    public void onPrepare(PrepareDecoder prepare) {
      take(prepare.clusterName());
    }

    @Override
    public void onPromise(PromiseDecoder promise) {
      take(PromiseFrame.decode(promise));
    }

    @Override
    public void onSiteReport(SiteReportDecoder report) {
      take(report.roundTripNs());
    }

    @Override
    public void onSpeaks(SpeaksDecoder speaks) {
      take(speaks.newestWire());
    }

    @Override
    public void onPeerMessage(int templateId, DirectBuffer buffer, int offset) {
      take(PeerFrame.decode(templateId, buffer, offset));
    }

    @Override
    public boolean onSessionOpen(long sessionId, int responseStreamId, String responseChannel) {
      return take();
    }

    @Override
    public boolean onOffer(
        long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
      return take(Target.copy(buffer, offset, length));
    }

    @Override
    public boolean onQuery(
        long sessionId,
        long number,
        long atLeast,
        boolean isAgain,
        DirectBuffer buffer,
        int offset,
        int length) {
      return take(Target.copy(buffer, offset, length));
    }

    @Override
    public boolean onKeepAlive(long sessionId) {
      return take();
    }

    @Override
    public boolean onStreamAnswered(long sessionId, long sequence, int nodeId) {
      return take();
    }

    @Override
    public boolean onAnswered(long sessionId, long clientSequence, int nodeId) {
      return take();
    }

    @Override
    public boolean onSessionName(long sessionId, DirectBuffer buffer, int offset, int length) {
      return take(NameRequest.decode(buffer, offset, length));
    }

    @Override
    public boolean onSessionCheck(long sessionId, int streamId, String channel) {
      return take(channel);
    }

    @Override
    public boolean onSessionClose(long sessionId) {
      return take();
    }

    @Override
    public boolean onFollow(FollowDecoder follow) {
      String channel = follow.responseChannel();
      if (follow.streamName().isEmpty()) {
        followedOwner = OptionalLong.of(follow.streamId());
      }
      return take(channel, follow.clusterName());
    }

    @Override
    public boolean onPositionQuery(PositionQuery query, boolean isForbidden, DirectBuffer bytes) {
      Target.copy(bytes, 0, bytes.capacity());
      return take(query.stream());
    }

    @Override
    public boolean onConfirm(ConfirmDecoder confirm) {
      return take(confirm.targetSequence());
    }

    @Override
    public boolean onForbidden(FollowDecoder follow, String why) {
      return take(follow.responseChannel());
    }

    @Override
    public void onAnswer(
        int nodeId,
        AnswerStatus status,
        long sessionId,
        long clientSequence,
        long sequence,
        DirectBuffer payload,
        int offset,
        int length) {
      take(
          Target.copy(payload, offset, length),
          status == AnswerStatus.SESSION_NAME ? NameReply.decode(payload, offset, length) : null);
    }

    @Override
    public boolean onRelayed(
        int nodeId, int targetId, long sessionId, DirectBuffer buffer, int offset, int length) {
      return take(Target.copy(buffer, offset, length));
    }

    @Override
    public void onForced(int nodeId, long incarnation) {
      take(incarnation);
    }

    @Override
    public void onRelayRequest(int nodeId, long sessionId, boolean isWanted) {
      take(sessionId);
    }

    @Override
    public boolean onCatchUp(
        int nodeId,
        int targetId,
        long targetIncarnation,
        long epoch,
        DirectBuffer buffer,
        int offset,
        int length) {
      return take(Target.copy(buffer, offset, length));
    }

    @Override
    public void onSnapshotChunk(
        int nodeId,
        int targetId,
        long targetIncarnation,
        long epoch,
        long snapshotSequence,
        long snapshotEpoch,
        long totalLength,
        long pieceOffset,
        DirectBuffer buffer,
        int offset,
        int length) {
      take(Target.copy(buffer, offset, length));
    }
  }
}
