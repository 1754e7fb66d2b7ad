package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.internal.wire.PeerFrame;
import io.hotpair.engine.internal.wire.ViewFrame;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.protocol.Member;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.message.IngressPublisher;
import io.hotpair.transport.streams.NodeStreams;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the pipeline's messages to peers and clients, and sends them over the transport. Used on
 * the sequencing thread.
 */
public final class TransportPeerOutput implements PeerOutput {
  private static final int FRAGMENT_LIMIT = 64;

  private final int nodeId;
  private final MutableDirectBuffer frame = new UnsafeBuffer(new byte[PeerFrame.MAX_LENGTH]);
  private final UnsafeBuffer relayedBytes = new UnsafeBuffer(0, 0);
  private final Runnable driver;
  private final Runnable sender;
  private ReplicaProtocol protocol;
  private NodeStreams transport;

  /**
   * Creates the output.
   *
   * @param driver an action that runs one duty cycle of the media driver, provided that this thread
   *     is responsible for the driver.
   * @param sender an action that makes the media driver send, on the apply thread.
   */
  public TransportPeerOutput(int nodeId, Runnable driver, Runnable sender) {
    this.nodeId = nodeId;
    this.driver = driver;
    this.sender = sender;
  }

  public void open(NodeStreams opened, ReplicaProtocol ofNode) {
    transport = opened;
    protocol = ofNode;
  }

  @Override
  public AnswerChannel openAnswers(int streamId, String channel) {
    return new ClientChannel(transport.openAnswers(channel, streamId), protocol.sites());
  }

  @Override
  public AnswerChannel openOutputs(int streamId, String channel) {
    return new ClientChannel(transport.openOutputs(channel, streamId), protocol.sites());
  }

  @Override
  public boolean ack(long epoch, long held, long committed) {
    return transport.acks().ack(nodeId, protocol.incarnation(), epoch, held, committed);
  }

  @Override
  public boolean record(DirectBuffer buffer, int offset, int length) {
    return transport.records().offer(buffer, offset, length) != SendResult.BACK_PRESSURED;
  }

  @Override
  public int recordDatagramLength() {
    return transport.records().maxPayloadLength();
  }

  @Override
  public void probe(long token, boolean isFullSize) {
    transport.records().probe(token, isFullSize);
  }

  @Override
  public boolean catchUp(
      int followerId,
      long followerIncarnation,
      long epoch,
      DirectBuffer buffer,
      int offset,
      int length) {
    return transport
            .catchUps()
            .offer(nodeId, followerId, followerIncarnation, epoch, buffer, offset, length)
        == SendResult.SENT;
  }

  @Override
  public long transferWindow() {
    return transport.catchUps().window();
  }

  @Override
  public void send(PeerMessage message) {
    transport.control().send(frame, PeerFrame.encode(message, frame));
  }

  @Override
  public void passOn(StoredView view, Member to) {
    StoredView relayed = ViewFrame.fit(view, transport.control().maxBodyLength());
    ViewFrame.encode(transport.control().beginView(), relayed, to, ViewFrame.RELAYED, 0, 0);
    transport.control().send();
  }

  @Override
  public void flush() {
    driver.run();
  }

  @Override
  public void reportForced() {
    transport.catchUps().forced(nodeId, protocol.incarnation());
  }

  @Override
  public void flushAnswers() {
    sender.run();
  }

  @Override
  public boolean snapshotPiece(Member follower, long epoch, SnapshotChunk chunk) {
    return transport
            .catchUps()
            .offerChunk(
                nodeId,
                follower.nodeId(),
                follower.incarnation(),
                epoch,
                chunk.sequence(),
                chunk.epoch(),
                chunk.totalLength(),
                chunk.offset(),
                chunk.bytes(),
                chunk.bytes().capacity())
        == SendResult.SENT;
  }

  @Override
  public boolean relayOperation(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    return relay().offer(sessionId, clientSequence, buffer, offset, length) == SendResult.SENT;
  }

  @Override
  public boolean relayQuery(
      long sessionId, long number, DirectBuffer buffer, int offset, int length) {
    relayedBytes.wrap(buffer, offset, length);
    // Marked as a repeat, so that every member answers: the client may reach only this one.
    return relay().query(sessionId, number, IngressHandler.SEQUENCED, true, relayedBytes, length)
        == SendResult.SENT;
  }

  @Override
  public boolean relaySessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    return relay().sessionOpen(sessionId, responseStreamId, responseChannel) == SendResult.SENT;
  }

  @Override
  public boolean relaySessionName(long sessionId, DirectBuffer buffer, int offset, int length) {
    relayedBytes.wrap(buffer, offset, length);
    return relay().sessionName(sessionId, relayedBytes) == SendResult.SENT;
  }

  @Override
  public boolean relayKeepAlive(long sessionId) {
    return relay().keepAlive(sessionId) == SendResult.SENT;
  }

  @Override
  public boolean relaySessionClose(long sessionId) {
    return relay().sessionClose(sessionId) == SendResult.SENT;
  }

  private IngressPublisher relay() {
    return transport.catchUps().relay(nodeId, protocol.view().primaryId());
  }

  @Override
  public void requestRelay(long sessionId, boolean isWanted) {
    transport.catchUps().requestRelay(nodeId, sessionId, isWanted);
  }

  @Override
  public void drainRecords() {
    // This loop is bounded by the current contents of the log buffers, because the old primary has
    // stopped sending or is ignored.
    while (transport.pollRecords(FRAGMENT_LIMIT) > 0) {
      Thread.onSpinWait();
    }
  }
}
