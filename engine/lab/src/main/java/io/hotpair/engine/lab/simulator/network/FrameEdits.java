package io.hotpair.engine.lab.simulator.network;

import io.hotpair.engine.internal.wire.PeerFrame;
import io.hotpair.engine.internal.wire.PromiseFrame;
import io.hotpair.engine.internal.wire.ViewFrame;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.PositionRequest;
import io.hotpair.engine.kernel.model.Promise;
import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.record.BatchReader;
import io.hotpair.journal.record.BatchWriter;
import io.hotpair.journal.record.OutputPackReader;
import io.hotpair.journal.record.OutputPackWriter;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.PackLayout;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.transport.message.RecordPublisher;
import io.hotpair.transport.sbe.AckDecoder;
import io.hotpair.transport.sbe.AckEncoder;
import io.hotpair.transport.sbe.AdmitRequestDecoder;
import io.hotpair.transport.sbe.AlignReplyDecoder;
import io.hotpair.transport.sbe.AnswerDecoder;
import io.hotpair.transport.sbe.AnswerEncoder;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.sbe.CatchUpDecoder;
import io.hotpair.transport.sbe.ConfirmEncoder;
import io.hotpair.transport.sbe.FollowDecoder;
import io.hotpair.transport.sbe.FollowEncoder;
import io.hotpair.transport.sbe.HeartbeatDecoder;
import io.hotpair.transport.sbe.HeartbeatEncoder;
import io.hotpair.transport.sbe.JoinEncoder;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.sbe.PromiseDecoder;
import io.hotpair.transport.sbe.PromiseEncoder;
import io.hotpair.transport.sbe.QueryDecoder;
import io.hotpair.transport.sbe.QueryEncoder;
import io.hotpair.transport.sbe.SessionNameDecoder;
import io.hotpair.transport.sbe.ViewDecoder;
import io.hotpair.transport.sbe.ViewEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Helpers with which injected bugs decode a frame, change it and encode it again. Each method edits
 * one kind of message, and returns frames of any other kind unchanged.
 */
public final class FrameEdits {
  private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
  private static final int MAX_BODY_LENGTH = SimSink.MAX_PAYLOAD_LENGTH - BODY;
  private static final Set<Integer> PEER_TEMPLATES =
      Set.of(AlignReplyDecoder.TEMPLATE_ID, AdmitRequestDecoder.TEMPLATE_ID);

  private FrameEdits() {}

  /** A node's append position, as reported in an ack or in a heartbeat that serves as an ack. */
  public record Ack(int fromId, long incarnation, long epoch, long held) {}

  /** A view from a watchdog, and the process to which it is addressed. */
  public record SentView(StoredView kept, Member target) {}

  public static Frame ack(Frame frame, UnaryOperator<Ack> edit) {
    if (frame.is(AckDecoder.TEMPLATE_ID)) {
      AckDecoder sent = new AckDecoder().wrapAndApplyHeader(frame.buffer(), 0, header());
      Ack ack = edit.apply(new Ack(sent.nodeId(), sent.incarnation(), sent.epoch(), sent.held()));
      Frame copy = frame.copy();
      new AckEncoder()
          .wrap(copy.buffer(), BODY)
          .incarnation(ack.incarnation())
          .epoch(ack.epoch())
          .held(ack.held());
      return copy;
    }
    return heartbeat(
        frame,
        (sent, copy) -> {
          if (sent.epoch() > 0 && sent.epoch() == sent.lastEpoch()) {
            Ack ack =
                edit.apply(new Ack(sent.nodeId(), sent.incarnation(), sent.epoch(), sent.held()));
            copy.incarnation(ack.incarnation())
                .epoch(ack.epoch())
                .lastEpoch(ack.epoch())
                .held(ack.held());
          }
        });
  }

  /** Edits a link's request for outputs. */
  public static Frame linkFollow(Frame frame, BiConsumer<FollowDecoder, FollowEncoder> edit) {
    if (!frame.is(FollowDecoder.TEMPLATE_ID)) {
      return frame;
    }
    Frame copy = frame.copy();
    FollowDecoder sent = new FollowDecoder().wrapAndApplyHeader(frame.buffer(), 0, header());
    if (sent.startedNs() == LinkHolds.CONFIRMING) {
      edit.accept(sent, new FollowEncoder().wrap(copy.buffer(), BODY));
    }
    return copy;
  }

  public static Frame confirm(Frame frame, Consumer<ConfirmEncoder> edit) {
    if (!frame.is(ConfirmEncoder.TEMPLATE_ID)) {
      return frame;
    }
    Frame copy = frame.copy();
    edit.accept(new ConfirmEncoder().wrap(copy.buffer(), BODY));
    return copy;
  }

  public static Frame heartbeat(Frame frame, BiConsumer<HeartbeatDecoder, HeartbeatEncoder> edit) {
    if (!frame.is(HeartbeatDecoder.TEMPLATE_ID)) {
      return frame;
    }
    Frame copy = frame.copy();
    edit.accept(
        new HeartbeatDecoder().wrapAndApplyHeader(frame.buffer(), 0, header()),
        new HeartbeatEncoder().wrap(copy.buffer(), BODY));
    return copy;
  }

  /** Sets the sender's wall clock in a heartbeat or a view. */
  public static Frame hostTime(Frame frame, long hostTimeNs) {
    if (!frame.is(ViewDecoder.TEMPLATE_ID)) {
      return heartbeat(frame, (sent, copy) -> copy.hostTimeNs(hostTimeNs));
    }
    Frame copy = frame.copy();
    new ViewEncoder().wrap(copy.buffer(), BODY).hostTimeNs(hostTimeNs);
    return copy;
  }

  public static Frame view(Frame frame, UnaryOperator<SentView> edit) {
    if (!frame.is(ViewDecoder.TEMPLATE_ID)) {
      return frame;
    }
    ViewDecoder sent = new ViewDecoder().wrapAndApplyHeader(frame.buffer(), 0, header());
    if (sent.edition() == ViewFrame.RELAYED) {
      return frame;
    }
    Member target = new Member(sent.targetId(), sent.targetIncarnation());
    SentView view = edit.apply(new SentView(ViewFrame.decodeKept(sent), target));
    ViewEncoder encoder = new ViewEncoder().wrapAndApplyHeader(scratch(), 0, newHeader());
    ViewFrame.encode(
        encoder, view.kept(), view.target(), sent.edition(), sent.timestampNs(), sent.hostTimeNs());
    return frame.with(encoder.buffer(), BODY + encoder.encodedLength());
  }

  /**
   * Edits an alignment reply or an admission request. If {@code edit} returns null, this method
   * returns null, which drops the frame.
   */
  public static <M extends PeerMessage> Frame peer(
      Frame frame, Class<M> type, UnaryOperator<M> edit) {
    if (!PEER_TEMPLATES.contains(frame.templateId())) {
      return frame;
    }
    PeerMessage sent = PeerFrame.decode(frame.templateId(), frame.buffer(), BODY);
    PeerMessage message = type.isInstance(sent) ? edit.apply(type.cast(sent)) : sent;
    MutableDirectBuffer buffer = scratch();
    return message == null ? null : frame.with(buffer, PeerFrame.encode(message, buffer));
  }

  public static Frame join(Frame frame, Consumer<JoinEncoder> edit) {
    if (!frame.is(JoinEncoder.TEMPLATE_ID)) {
      return frame;
    }
    Frame copy = frame.copy();
    edit.accept(new JoinEncoder().wrap(copy.buffer(), BODY));
    return copy;
  }

  /** Edits the view that a promise contains. */
  public static Frame promise(Frame frame, Function<Promise, StoredView> edit) {
    if (!frame.is(PromiseDecoder.TEMPLATE_ID)) {
      return frame;
    }
    Promise sent = decodePromise(frame);
    PromiseEncoder encoder = new PromiseEncoder().wrapAndApplyHeader(scratch(), 0, newHeader());
    PromiseFrame.encode(
        encoder,
        MAX_BODY_LENGTH,
        new Promise(
            sent.request(), sent.registerId(), sent.silentNs(), edit.apply(sent), sent.newcomer()));
    return frame.with(encoder.buffer(), BODY + encoder.encodedLength());
  }

  public static Promise decodePromise(Frame frame) {
    return PromiseFrame.decode(
        new PromiseDecoder().wrapAndApplyHeader(frame.buffer(), 0, header()));
  }

  /** Changes the output's number in the answer to a query that has asked for a position. */
  public static Frame queryPosition(Frame frame, LongUnaryOperator edit) {
    if (!frame.is(AnswerDecoder.TEMPLATE_ID)) {
      return frame;
    }
    AnswerDecoder answer = new AnswerDecoder().wrapAndApplyHeader(frame.buffer(), 0, header());
    if (answer.status() != AnswerStatus.QUERY_POSITION) {
      return frame;
    }
    Frame copy = frame.copy();
    int at = BODY + answer.sbeDecodedLength() - PositionRequest.POSITION_LENGTH;
    copy.buffer().putLong(at, edit.applyAsLong(frame.buffer().getLong(at)));
    return copy;
  }

  public static Frame query(Frame frame, BiConsumer<QueryDecoder, QueryEncoder> edit) {
    if (!frame.is(QueryDecoder.TEMPLATE_ID)) {
      return frame;
    }
    Frame copy = frame.copy();
    edit.accept(
        new QueryDecoder().wrapAndApplyHeader(frame.buffer(), 0, header()),
        new QueryEncoder().wrap(copy.buffer(), BODY));
    return copy;
  }

  /**
   * Returns a copy of the frame in which {@code edit} has changed the record. Applies to live
   * records and to catch-up records for a joining replica.
   */
  public static Frame record(Frame frame, Consumer<UnsafeBuffer> edit) {
    return hasRecords(frame) && !frame.hasPack()
        ? payload(frame, frame.recordOffset(), edit)
        : frame;
  }

  private static boolean hasRecords(Frame frame) {
    return frame.stream() == StreamType.RECORDS
        ? frame.buffer().getLong(0) != RecordPublisher.PROBE_MARKER
        : frame.is(CatchUpDecoder.TEMPLATE_ID);
  }

  /** Returns the append position that an ack or a heartbeat reports, or 0 for any other frame. */
  public static long held(Frame frame) {
    if (frame.is(AckDecoder.TEMPLATE_ID)) {
      return new AckDecoder().wrapAndApplyHeader(frame.buffer(), 0, header()).held();
    }
    return frame.is(HeartbeatDecoder.TEMPLATE_ID)
        ? new HeartbeatDecoder().wrapAndApplyHeader(frame.buffer(), 0, header()).held()
        : 0;
  }

  /** Returns the last sequence in a live or catch-up frame, or 0 for a frame without records. */
  public static long lastRecord(Frame frame) {
    if (!hasRecords(frame)) {
      return 0;
    }
    int offset = frame.recordOffset();
    if (RecordFlyweight.isOutput(frame.buffer(), offset, frame.length() - offset)) {
      return 0;
    }
    if (!frame.hasPack()) {
      return new RecordFlyweight().wrap(frame.buffer(), offset, frame.length() - offset).sequence();
    }
    BatchReader batch = new BatchReader();
    batch.load(frame.buffer(), offset, frame.length() - offset);
    long last = 0;
    while (batch.next()) {
      last = batch.sequence();
    }
    return last;
  }

  /** Returns the sequences in a live frame whose next record belongs to the same run. */
  public static List<Long> insideRuns(Frame frame) {
    List<Long> inside = new ArrayList<>();
    if (frame.stream() == StreamType.RECORDS && frame.hasPack()) {
      BatchReader batch = new BatchReader();
      batch.load(frame.buffer(), 0, frame.length());
      while (batch.next()) {
        batch.extendToRun(Integer.MAX_VALUE, Integer.MAX_VALUE);
        for (int i = 0; SessionIds.isRemote(batch.sessionId()) && i < batch.count() - 1; i++) {
          inside.add(batch.sequence() + i);
        }
      }
    }
    return inside;
  }

  /** Returns the last sequence in a live frame's batch, or 0 for any other frame. */
  public static long lastInBatch(Frame frame) {
    long last = 0;
    if (frame.stream() == StreamType.RECORDS && frame.hasPack()) {
      BatchReader batch = new BatchReader();
      batch.load(frame.buffer(), 0, frame.length());
      while (batch.next()) {
        last = batch.sequence();
      }
    }
    return last;
  }

  /** Returns a live frame with some consecutive records of a live frame's batch. */
  public static Frame batchPart(Frame frame, LongPredicate isKept) {
    BatchReader sent = new BatchReader();
    sent.load(frame.buffer(), 0, frame.length());
    BatchWriter part = new BatchWriter();
    part.growTo(PackLayout.MAX_LENGTH);
    while (sent.next()) {
      if (isKept.test(sent.sequence())) {
        part.add(sent);
      }
    }
    return frame.with(part.seal(), part.length());
  }

  /** Returns a copy of an output frame in which {@code edit} has changed each output's record. */
  public static Frame output(Frame frame, Consumer<UnsafeBuffer> edit) {
    int offset = BODY + AnswerDecoder.BLOCK_LENGTH + AnswerDecoder.payloadHeaderLength();
    if (!isAnswer(frame, AnswerStatus.OUTPUT_PACK)) {
      return frame;
    }
    OutputPackReader sent = new OutputPackReader();
    sent.load(frame.buffer(), offset, frame.length() - offset);
    OutputPackWriter pack = new OutputPackWriter(PackLayout.MAX_LENGTH);
    while (sent.next()) {
      UnsafeBuffer record = new UnsafeBuffer(new byte[sent.recordLength()]);
      record.putBytes(0, sent.record(), 0, record.capacity());
      edit.accept(record);
      pack.add(new OutputRecord().wrap(record, 0, record.capacity()));
    }
    UnsafeBuffer edited = new UnsafeBuffer(new byte[offset + pack.length()]);
    edited.putBytes(0, frame.buffer(), 0, offset);
    new AnswerEncoder().wrap(edited, BODY).putPayload(pack.seal(), 0, pack.length());
    return frame.with(edited, edited.capacity());
  }

  /** Returns a copy of a SessionName frame in which {@code edit} has changed the request. */
  public static Frame nameRequest(Frame frame, Consumer<UnsafeBuffer> edit) {
    int offset = BODY + SessionNameDecoder.BLOCK_LENGTH + SessionNameDecoder.requestHeaderLength();
    return frame.is(SessionNameDecoder.TEMPLATE_ID) ? payload(frame, offset, edit) : frame;
  }

  public static boolean isAnswer(Frame frame, AnswerStatus status) {
    return frame.is(AnswerDecoder.TEMPLATE_ID)
        && new AnswerDecoder().wrapAndApplyHeader(frame.buffer(), 0, header()).status() == status;
  }

  private static Frame payload(Frame frame, int offset, Consumer<UnsafeBuffer> edit) {
    Frame copy = frame.copy();
    edit.accept(new UnsafeBuffer(copy.buffer(), offset, copy.length() - offset));
    return copy;
  }

  private static MessageHeaderDecoder header() {
    return new MessageHeaderDecoder();
  }

  private static MessageHeaderEncoder newHeader() {
    return new MessageHeaderEncoder();
  }

  private static MutableDirectBuffer scratch() {
    return new UnsafeBuffer(new byte[SimSink.MAX_PAYLOAD_LENGTH]);
  }
}
