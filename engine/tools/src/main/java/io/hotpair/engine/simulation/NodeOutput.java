package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.node.PeerOutput;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.session.AnswerChannel;
import io.hotpair.engine.internal.snapshot.SnapshotPiece;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.JournalCursor;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A node's way to the others. Each call is a point at which the node may die. */
final class NodeOutput implements PeerOutput {
  private final World world;
  private final SimNode node;

  NodeOutput(World world, SimNode node) {
    this.world = world;
    this.node = node;
  }

  private boolean isFull() {
    node.points().pass();
    return world.faults().isBackPressured(node.id());
  }

  private void send(StreamType type, int peer, Message message) {
    world.sendToNode(node.station(), type, peer, message, node.localNs());
  }

  private void tellWatchdog(Message message) {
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

  void claim(Message.Claimed claimed) {
    tellWatchdog(claimed);
  }

  void promise(Promise promise) {
    tellWatchdog(new Message.Promised(promise));
  }

  /** Only where builds differ: elsewhere it would change nothing but what is drawn next. */
  void speaks(Message.Speaks speaks) {
    if (world.swarm().has(Fault.MIXED_WIRE)) {
      tellWatchdog(speaks);
    }
  }

  void heartbeat(Message.Heartbeat heartbeat) {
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
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    sendToPeers(StreamType.RECORDS, new Message.LiveRecord(bytes));
    return true;
  }

  @Override
  public boolean catchUp(
      int followerId, long followerIncarnation, long epoch, JournalCursor record) {
    if (!world.sabotage().isSending(node) || isFull()) {
      return false;
    }
    byte[] bytes = new byte[record.length()];
    record.buffer().getBytes(record.offset(), bytes);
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
    byte[] bytes = new byte[piece.bytes().capacity()];
    piece.bytes().getBytes(0, bytes);
    SnapshotPiece copy =
        new SnapshotPiece(
            piece.sequence(),
            piece.epoch(),
            piece.totalLength(),
            piece.offset(),
            new UnsafeBuffer(bytes));
    send(
        StreamType.CATCH_UP,
        follower.nodeId(),
        new Message.OfSnapshot(follower.incarnation(), epoch, copy));
    return true;
  }

  @Override
  public AnswerChannel openAnswers(int responseStreamId, String responseChannel) {
    return new SimAnswerChannel(world, node, responseChannel);
  }

  @Override
  public void drainRecords() {
    while (node.poll(StreamType.RECORDS, Integer.MAX_VALUE) > 0) {
      node.points().pass();
    }
  }
}
