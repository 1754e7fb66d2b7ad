package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.PeerOutput;
import io.hotpair.engine.internal.node.ReplicaProtocol;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.session.AnswerChannel;
import io.hotpair.engine.internal.snapshot.SnapshotPiece;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.EpochTable;
import io.hotpair.journal.JournalCursor;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A node's way to the others. Each call is a point at which the node may die. */
final class NodeOutput implements PeerOutput {
  private static final long CONNECT_NS = 2_000_000;

  private final World world;
  private final SimNode node;
  private final long beatIntervalNs;
  private long beatDueNs = Long.MIN_VALUE;
  private long beats;

  NodeOutput(World world, SimNode node) {
    this.world = world;
    this.node = node;
    beatIntervalNs = world.swarm().watchdogTimings().heartbeatIntervalNs();
  }

  private static byte[] copy(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    return bytes;
  }

  private boolean isFull() {
    node.points().pass();
    return world.faults().isBackPressured(node.id());
  }

  private void send(StreamType type, int peer, Message message) {
    world.sendToNode(node.station(), type, peer, message, node.localNs());
  }

  void tellWatchdog(Message message) {
    for (SimWatchdog watchdog : world.watchdogs()) {
      if (world.builds().hear(node.station(), watchdog.endpoint())) {
        world
            .network()
            .send(node.station(), StreamType.CONTROL, watchdog.endpoint(), message, node.localNs());
      }
    }
  }

  private void sendToPeers(StreamType type, Message message) {
    for (int peer = 0; peer < world.followers(); peer++) {
      if (peer != node.id()) {
        send(type, peer, message);
      }
    }
  }

  /** Only where builds differ: elsewhere it would change nothing but what is drawn next. */
  void speaks(Message.Speaks speaks) {
    if (world.swarm().has(Fault.MIXED_WIRE)) {
      tellWatchdog(speaks);
    }
  }

  /** Sends a heartbeat, with what a production node's say, if one is due. */
  void beat(long nowNs) {
    if (nowNs < beatDueNs) {
      return;
    }
    beatDueNs = nowNs + beatIntervalNs;
    Node pipeline = node.pipeline();
    ReplicaProtocol protocol = pipeline.protocol();
    EpochTable epochs = node.journal().epochs();
    long committed = protocol.committed();
    long forced = Math.min(committed, node.disk().forced());
    NodeReport report =
        new NodeReport()
            .from(node.id(), protocol.role(), node.incarnation())
            .beat(++beats, nowNs)
            .adopted(protocol.view().version(), pipeline.isHolding() ? protocol.view().epoch() : 0)
            .journal(epochs.lastEpoch(), node.journal().lastSequence())
            .progress(committed, pipeline.applied())
            .follows(node.entry().registerId(), node.disk().ownVersion())
            .forced(epochs.epochOf(committed), epochs.epochOf(forced), forced);
    for (int peer = 0; peer < world.swarm().nodes(); peer++) {
      if (peer != node.id()) {
        report.addPeer(peer, protocol.peers().silentNs(peer, nowNs), protocol.peers().beat(peer));
      }
    }
    node.points().pass();
    long digestSequence = pipeline.digests().lastSequence();
    long digest = pipeline.digests().digest(digestSequence);
    Message heartbeat =
        new Message.Heartbeat(
            report, digestSequence, digest, pipeline.applicable(), node.clocks().hostTimeNs());
    sendToPeers(StreamType.CONTROL, heartbeat);
    tellWatchdog(heartbeat);
  }

  @Override
  public boolean ack(long epoch, long held, long committed) {
    if (isFull()) {
      return false;
    }
    sendToPeers(
        StreamType.ACKS, new Message.Ack(node.id(), node.incarnation(), epoch, held, committed));
    return true;
  }

  @Override
  public boolean record(DirectBuffer buffer, int offset, int length) {
    if (!world.sabotage().isSending(node) || isFull()) {
      return false;
    }
    sendToPeers(StreamType.RECORDS, new Message.LiveRecord(copy(buffer, offset, length)));
    return true;
  }

  @Override
  public boolean catchUp(
      int followerId, long followerIncarnation, long epoch, JournalCursor record) {
    if (!world.sabotage().isSending(node) || isFull()) {
      return false;
    }
    byte[] bytes = copy(record.buffer(), record.offset(), record.length());
    send(
        StreamType.CATCH_UP,
        followerId,
        new Message.CatchUpRecord(followerIncarnation, epoch, bytes));
    return true;
  }

  @Override
  public void send(PeerMessage original) {
    node.points().pass();
    PeerMessage message = world.sabotage().leaving(node, original);
    if (message == null) {
      return;
    }
    if (message.toId() == PeerMessage.WATCHDOG) {
      tellWatchdog(new Message.OfPeer(message));
    } else {
      send(StreamType.CONTROL, message.toId(), new Message.OfPeer(message));
    }
  }

  @Override
  public void passOn(KeptView view, Member to) {
    send(StreamType.CONTROL, to.nodeId(), new Message.ViewPassedOn(view, to.incarnation()));
  }

  @Override
  public boolean snapshotPiece(Member follower, long epoch, SnapshotPiece piece) {
    if (isFull()) {
      return false;
    }
    UnsafeBuffer bytes = new UnsafeBuffer(copy(piece.bytes(), 0, piece.bytes().capacity()));
    SnapshotPiece copy =
        new SnapshotPiece(
            piece.sequence(), piece.epoch(), piece.totalLength(), piece.offset(), bytes);
    send(
        StreamType.CATCH_UP,
        follower.nodeId(),
        new Message.OfSnapshot(follower.incarnation(), epoch, copy));
    return true;
  }

  @Override
  public AnswerChannel openAnswers(int responseStreamId, String responseChannel) {
    return new Answers(responseChannel);
  }

  @Override
  public void drainRecords() {
    while (node.poll(StreamType.RECORDS, Integer.MAX_VALUE) > 0) {
      node.points().pass();
    }
  }

  /** The way to one client, which takes a moment to connect. */
  private final class Answers implements AnswerChannel {
    private final String channel;
    private final SimClient client;
    private final long connectedNs = world.nowNs() + CONNECT_NS;

    Answers(String channel) {
      this.channel = channel;
      client = world.client(channel);
    }

    @Override
    public Result send(
        Status status,
        long sessionId,
        long clientSequence,
        long sequence,
        DirectBuffer buffer,
        int offset,
        int length) {
      node.points().pass();
      byte[] bytes = copy(buffer, offset, length);
      boolean isAnswer = status == Status.OK || status == Status.REPEAT;
      if (isAnswer || (status == Status.NO_ANSWER && sequence > 0)) {
        world.history().onAnswer(node.name(), sessionId, clientSequence, sequence, bytes);
      }
      if (!client.channel().equals(channel)
          || node.localNs() < connectedNs
          || world.network().isLosing(node.endpoint(), client.endpoint())) {
        return Result.NOT_CONNECTED;
      }
      if (world.faults().isBackPressured(node.id())) {
        return Result.BACK_PRESSURED;
      }
      if (status != Status.REPEAT || !world.sabotage().breaks(Break.FORGET_THE_REPLY_CACHE)) {
        boolean isTwice =
            status == Status.OUTPUT && world.sabotage().breaks(Break.GIVE_AN_OUTPUTS_NUMBER_TWICE);
        byte[] said = isTwice ? NodeBreaks.numberedTwice(bytes) : bytes;
        Message.Answer answer =
            new Message.Answer(node.id(), status, sessionId, clientSequence, sequence, said);
        world
            .network()
            .send(node.station(), StreamType.ANSWERS, client.endpoint(), answer, node.localNs());
      }
      return Result.SENT;
    }

    @Override
    public void close() {
      // nothing is held
    }
  }
}
