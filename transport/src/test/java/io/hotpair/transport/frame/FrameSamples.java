package io.hotpair.transport.frame;

import io.hotpair.transport.sbe.AckEncoder;
import io.hotpair.transport.sbe.AdmitRequestEncoder;
import io.hotpair.transport.sbe.AlignReplyEncoder;
import io.hotpair.transport.sbe.AlignRequestEncoder;
import io.hotpair.transport.sbe.AnswerBatchEncoder;
import io.hotpair.transport.sbe.AnswerEncoder;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.sbe.AnsweredEncoder;
import io.hotpair.transport.sbe.CatchUpEncoder;
import io.hotpair.transport.sbe.CatchUpRequestEncoder;
import io.hotpair.transport.sbe.ConfirmEncoder;
import io.hotpair.transport.sbe.ForcedEncoder;
import io.hotpair.transport.sbe.HeartbeatEncoder;
import io.hotpair.transport.sbe.JoinEncoder;
import io.hotpair.transport.sbe.KeepAliveEncoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.sbe.OfferBatchEncoder;
import io.hotpair.transport.sbe.OfferEncoder;
import io.hotpair.transport.sbe.PositionQueryEncoder;
import io.hotpair.transport.sbe.PrepareEncoder;
import io.hotpair.transport.sbe.PromiseEncoder;
import io.hotpair.transport.sbe.RelayRequestEncoder;
import io.hotpair.transport.sbe.RelayedEncoder;
import io.hotpair.transport.sbe.SessionCheckEncoder;
import io.hotpair.transport.sbe.SessionCloseEncoder;
import io.hotpair.transport.sbe.SessionNameEncoder;
import io.hotpair.transport.sbe.SessionOpenEncoder;
import io.hotpair.transport.sbe.SiteReportEncoder;
import io.hotpair.transport.sbe.SnapshotChunkEncoder;
import io.hotpair.transport.sbe.SnapshotRequestEncoder;
import io.hotpair.transport.sbe.SpeaksEncoder;
import io.hotpair.transport.sbe.StreamAnsweredEncoder;
import io.hotpair.transport.sbe.ViewEncoder;
import io.hotpair.transport.sbe.WelcomeEncoder;
import io.hotpair.transport.sbe.WireRole;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** One well-formed frame of each message, by name. */
public final class FrameSamples {
  private static final int VERSION_OFFSET = 6;
  private static final int MORE = 5;
  private static final int SHORT_JOIN_BLOCK_LENGTH = 185;

  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final Map<String, byte[]> frames = new LinkedHashMap<>();

  public static Map<String, byte[]> all() {
    FrameSamples samples = new FrameSamples();
    samples.nodes();
    samples.joining();
    samples.requests();
    samples.clients();
    return samples.frames;
  }

  /**
   * The messages as release 0.5.0 sends them. It marks each with the oldest version from 6 on that
   * has its layout, and leaves a Join's last fields out if they are empty.
   */
  public static Map<String, byte[]> ofLastRelease() {
    Map<String, Integer> later =
        Map.of(
            "Pause",
            7,
            "Confirm",
            8,
            "PositionQuery",
            8,
            "Forced",
            9,
            "SiteReport",
            9,
            "StreamAnswered",
            10);
    Map<String, byte[]> frames = all();
    frames.put("Join", withBlockOf(SHORT_JOIN_BLOCK_LENGTH, frames.get("Join")));
    frames.put(
        "Heartbeat",
        withBlockOf(HeartbeatEncoder.appendedEncodingOffset(), frames.get("Heartbeat")));
    frames.put(
        "Answer", withBlockOf(AnswerEncoder.exactStatusEncodingOffset(), frames.get("Answer")));
    frames.put("View", withBlockOf(ViewEncoder.lossCodeEncodingOffset(), frames.get("View")));
    frames.forEach(
        (name, frame) -> frame[VERSION_OFFSET] = later.getOrDefault(name, 6).byteValue());
    return frames;
  }

  private static byte[] withBlockOf(int blockLength, byte[] frame) {
    int blockEnd = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
    int tailStart = MessageHeaderEncoder.ENCODED_LENGTH + new UnsafeBuffer(frame).getShort(0);
    UnsafeBuffer to = new UnsafeBuffer(Arrays.copyOf(frame, blockEnd + frame.length - tailStart));
    to.putBytes(blockEnd, frame, tailStart, frame.length - tailStart);
    to.putShort(0, (short) blockLength);
    return to.byteArray();
  }

  /**
   * Returns the message as a newer version might send it, with extra bytes in the block, in each
   * group entry and at the end.
   */
  public static byte[] ofNextVersion(String name, byte[] frame) {
    UnsafeBuffer from = new UnsafeBuffer(frame);
    int blockLength = from.getShort(0);
    int at = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
    UnsafeBuffer to = new UnsafeBuffer(new byte[frame.length + 1024]);
    to.putBytes(0, frame, 0, at);
    to.putShort(0, (short) (blockLength + MORE));
    to.putShort(VERSION_OFFSET, (short) (from.getShort(VERSION_OFFSET) + 1));
    int end = at + MORE;
    if (name.equals("Heartbeat") || name.equals("View")) {
      int entryLength = from.getShort(at);
      int entries = from.getShort(at + Short.BYTES);
      to.putShort(end, (short) (entryLength + MORE));
      to.putShort(end + Short.BYTES, (short) entries);
      at += 2 * Short.BYTES;
      end += 2 * Short.BYTES;
      for (int i = 0; i < entries; i++) {
        to.putBytes(end, frame, at, entryLength);
        at += entryLength;
        end += entryLength + MORE;
      }
    }
    to.putBytes(end, frame, at, frame.length - at);
    byte[] next = new byte[end + frame.length - at + MORE];
    to.getBytes(0, next);
    return next;
  }

  private void nodes() {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    HeartbeatEncoder heartbeat = new HeartbeatEncoder().wrapAndApplyHeader(buffer, 0, header);
    heartbeat.nodeId(1).role(WireRole.HOT).incarnation(2).version(3).epoch(4).lastEpoch(5);
    heartbeat.held(6).committed(7).applied(8).digestSequence(9).digest(10).timestampNs(11);
    heartbeat
        .hostTimeNs(14)
        .watchdogSilentNs(12)
        .peersCount(2)
        .next()
        .peerId(0)
        .silentNs(13)
        .next()
        .peerId(2);
    keep("Heartbeat", buffer, heartbeat.encodedLength());
    AckEncoder ack = new AckEncoder().wrapAndApplyHeader(buffer, 0, header);
    ack.nodeId(1).incarnation(2).epoch(3).held(4).committed(5);
    keep("Ack", buffer, ack.encodedLength());
    ViewEncoder view = new ViewEncoder().wrapAndApplyHeader(buffer, 0, header);
    view.targetId(1)
        .primaryId(0)
        .targetIncarnation(2)
        .version(3)
        .epoch(4)
        .timestampNs(5)
        .hostTimeNs(6);
    view.membersCount(2).next().memberId(0).incarnation(6).next().memberId(1).incarnation(7);
    keep("View", buffer, view.encodedLength());
  }

  private void joining() {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    JoinEncoder join = new JoinEncoder().wrapAndApplyHeader(buffer, 0, header);
    join.nodeId(1)
        .processId(2)
        .startedNs(0)
        .incarnation(0)
        .clusterId(3)
        .registerId(4)
        .opening(5)
        .ownVersion(6);
    join.lastEpoch(7).lastSequence(8).operationMaxLength(9).sessionWindow(10).digestInterval(11);
    join.fileSystem(12).inode(13).volumeId(14).flags((short) 1);
    join.clusterName("pair").machineId("m").bootId("").address("127.0.0.1").label("here");
    keep("Join", buffer, join.encodedLength());
    WelcomeEncoder welcome = new WelcomeEncoder().wrapAndApplyHeader(buffer, 0, header);
    welcome.targetId(1).processId(2).incarnation(0).clusterId(3).registerId(4);
    welcome.operationMaxLength(6).sessionWindow(7).digestInterval(8);
    keep("Welcome", buffer, welcome.reason("no place").encodedLength());
    PrepareEncoder prepare = new PrepareEncoder().wrapAndApplyHeader(buffer, 0, header);
    prepare
        .registerId(4)
        .clusterId(3)
        .speakerId(33)
        .oldestWire(4)
        .newestWire(5)
        .clusterName("pair");
    keep("Prepare", buffer, prepare.encodedLength());
    PromiseEncoder promise = new PromiseEncoder().wrapAndApplyHeader(buffer, 0, header);
    promise.nodeId(1).newcomerId(-1).newcomerIncarnation(0).processId(2).startedNs(0);
    promise.incarnation(5).clusterId(3).registerId(4).silentNs(6).opening(7);
    promise.operationMaxLength(8).sessionWindow(9).digestInterval(10);
    promise.putKept(new byte[] {1, 2, 3}, 0, 3);
    keep("Promise", buffer, promise.encodedLength());
    SpeaksEncoder speaks = new SpeaksEncoder().wrapAndApplyHeader(buffer, 0, header);
    speaks.speakerId(33).incarnation(0).oldestWire(4).newestWire(5);
    keep("Speaks", buffer, speaks.encodedLength());
    SiteReportEncoder site = new SiteReportEncoder().wrapAndApplyHeader(buffer, 0, header);
    site.nodeId(1).lastEpoch(3).lastSequence(9).timestampNs(5).roundTripNs(30);
    keep("SiteReport", buffer, site.encodedLength());
  }

  private void requests() {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    AdmitRequestEncoder admit = new AdmitRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
    admit.nodeId(0).newcomerId(1).incarnation(2).version(3).newcomerIncarnation(4);
    keep("AdmitRequest", buffer, admit.encodedLength());
    AlignRequestEncoder align = new AlignRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
    align.nodeId(1).targetId(0).incarnation(2).epoch(3).lastEpoch(4).lastSequence(5);
    keep("AlignRequest", buffer, align.encodedLength());
    AlignReplyEncoder reply = new AlignReplyEncoder().wrapAndApplyHeader(buffer, 0, header);
    reply.nodeId(0).targetId(1).targetIncarnation(2).epoch(3).askedEpoch(4).askedSequence(5);
    reply.prefixEpoch(6).prefixEnd(7).firstSequence(8);
    keep("AlignReply", buffer, reply.encodedLength());
    CatchUpRequestEncoder ask = new CatchUpRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
    ask.nodeId(1).targetId(0).incarnation(2).epoch(3).fromSequence(4).toSequence(5);
    keep("CatchUpRequest", buffer, ask.encodedLength());
    CatchUpEncoder catchUp = new CatchUpEncoder().wrapAndApplyHeader(buffer, 0, header);
    catchUp.nodeId(0).targetId(1).targetIncarnation(2).epoch(3);
    catchUp.putRecord(new byte[] {1, 2, 3}, 0, 3);
    keep("CatchUp", buffer, catchUp.encodedLength());
    SnapshotRequestEncoder want =
        new SnapshotRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
    want.nodeId(1)
        .targetId(0)
        .incarnation(2)
        .epoch(3)
        .snapshotSequence(4)
        .pieceOffset(5)
        .endOffset(6);
    keep("SnapshotRequest", buffer, want.encodedLength());
    SnapshotChunkEncoder chunk = new SnapshotChunkEncoder().wrapAndApplyHeader(buffer, 0, header);
    chunk.nodeId(0).targetId(1).targetIncarnation(2).epoch(3).snapshotSequence(4).snapshotEpoch(3);
    chunk.totalLength(100).pieceOffset(97).putPiece(new byte[] {7, 8, 9}, 0, 3);
    keep("SnapshotChunk", buffer, chunk.encodedLength());
  }

  private void clients() {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    SessionOpenEncoder open = new SessionOpenEncoder().wrapAndApplyHeader(buffer, 0, header);
    open.sessionId(1)
        .responseStreamId(2)
        .responseChannel("aeron:udp?endpoint=127.0.0.1:9")
        .clusterName("x");
    keep("SessionOpen", buffer, open.encodedLength());
    OfferEncoder offer = new OfferEncoder().wrapAndApplyHeader(buffer, 0, header);
    offer.sessionId(1).clientSequence(2).putOperation(new byte[] {4, 5}, 0, 2);
    keep("Offer", buffer, offer.encodedLength());
    byte[] inner = frames.get("Offer");
    RelayedEncoder relayed = new RelayedEncoder().wrapAndApplyHeader(buffer, 0, header);
    relayed.nodeId(1).targetId(0).putFrame(inner, 0, inner.length);
    keep("Relayed", buffer, relayed.encodedLength());
    RelayRequestEncoder request = new RelayRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
    keep(
        "RelayRequest", buffer, request.nodeId(0).sessionId(1).isWanted((short) 1).encodedLength());
    ForcedEncoder forced = new ForcedEncoder().wrapAndApplyHeader(buffer, 0, header);
    keep("Forced", buffer, forced.nodeId(1).incarnation(2).encodedLength());
    KeepAliveEncoder keepAlive = new KeepAliveEncoder().wrapAndApplyHeader(buffer, 0, header);
    keep("KeepAlive", buffer, keepAlive.sessionId(1).encodedLength());
    AnsweredEncoder answered = new AnsweredEncoder().wrapAndApplyHeader(buffer, 0, header);
    keep("Answered", buffer, answered.sessionId(1).clientSequence(2).nodeId(1).encodedLength());
    StreamAnsweredEncoder all = new StreamAnsweredEncoder().wrapAndApplyHeader(buffer, 0, header);
    keep("StreamAnswered", buffer, all.sessionId(1).sequence(2).nodeId(1).encodedLength());
    SessionNameEncoder name = new SessionNameEncoder().wrapAndApplyHeader(buffer, 0, header);
    keep("SessionName", buffer, name.sessionId(1).putRequest(new byte[] {6}, 0, 1).encodedLength());
    SessionCheckEncoder check = new SessionCheckEncoder().wrapAndApplyHeader(buffer, 0, header);
    keep(
        "SessionCheck",
        buffer,
        check.sessionId(1).responseStreamId(2).responseChannel("aeron:ipc").encodedLength());
    ConfirmEncoder confirm = new ConfirmEncoder().wrapAndApplyHeader(buffer, 0, header);
    confirm.followerId(1).number(2).numberEpoch(3).targetEpoch(4).targetSequence(5);
    keep("Confirm", buffer, confirm.encodedLength());
    PositionQueryEncoder asking = new PositionQueryEncoder().wrapAndApplyHeader(buffer, 0, header);
    asking
        .sessionId(1)
        .number(2)
        .atLeast(3)
        .again((short) 0)
        .owner(4)
        .putQuery(new byte[] {5}, 0, 1)
        .streamName("book");
    keep("PositionQuery", buffer, asking.encodedLength());
    SessionCloseEncoder close = new SessionCloseEncoder().wrapAndApplyHeader(buffer, 0, header);
    keep("SessionClose", buffer, close.sessionId(1).encodedLength());
    AnswerEncoder answer = new AnswerEncoder().wrapAndApplyHeader(buffer, 0, header);
    answer
        .nodeId(1)
        .status(AnswerStatus.OK)
        .exactStatus(AnswerStatus.OK)
        .sessionId(2)
        .clientSequence(3)
        .sequence(4);
    answer.putPayload(new byte[] {6}, 0, 1);
    keep("Answer", buffer, answer.encodedLength());

    OfferBatchEncoder offers = new OfferBatchEncoder().wrapAndApplyHeader(buffer, 0, header);
    offers.sessionId(1).clientSequence(2).putEntries(new byte[] {1, 0, 4}, 0, 3);
    keep("OfferBatch", buffer, offers.encodedLength());

    AnswerBatchEncoder answers = new AnswerBatchEncoder().wrapAndApplyHeader(buffer, 0, header);
    answers.nodeId(1).sessionId(2).clientSequence(3).sequence(4);
    answers.putEntries(new byte[] {1, 0, 0, 0, 6}, 0, 5);
    keep("AnswerBatch", buffer, answers.encodedLength());
  }

  private void keep(String name, MutableDirectBuffer buffer, int bodyLength) {
    byte[] frame = new byte[MessageHeaderEncoder.ENCODED_LENGTH + bodyLength];
    buffer.getBytes(0, frame);
    frames.put(name, frame);
  }
}
