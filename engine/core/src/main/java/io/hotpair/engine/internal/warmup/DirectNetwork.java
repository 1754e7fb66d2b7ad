package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.internal.wire.PeerFrame;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Connects nodes on one thread through method calls, so that all node code runs without Aeron.
 * Records and acks are delivered within the call that sends them. Control messages are queued until
 * {@link #deliver} is called, because a node is not reentrant. Each control message is encoded and
 * decoded as on a real network. Every node has incarnation 1.
 */
public final class DirectNetwork {
  /** The incarnation of every node. */
  public static final long INCARNATION = 1;

  private final List<Node> nodes = new ArrayList<>();
  private final Queue<PeerMessage> controlMessages = new ArrayDeque<>();
  private final Admissions watchdog;
  private final NanoClock clock;
  private final MutableDirectBuffer frame = new UnsafeBuffer(new byte[PeerFrame.MAX_LENGTH]);
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private long liveRecords;

  /** Stands in for the watchdog, and receives a primary's admission requests. */
  @FunctionalInterface
  public interface Admissions {
    /**
     * Handles a primary's request to add a node to the view.
     *
     * @param version the version of the view that the request is based on.
     */
    void onAdmitRequest(long version, int newcomerId);
  }

  /** Creates a network without nodes. */
  public DirectNetwork(Admissions watchdog, NanoClock clock) {
    this.watchdog = watchdog;
    this.clock = clock;
  }

  /**
   * Returns the output for a node that is about to be added.
   *
   * @param answers a supplier of the channel on which the node answers a client.
   */
  public PeerOutput output(int nodeId, Supplier<AnswerChannel> answers) {
    return new Output(nodeId, answers);
  }

  /** Adds a node. Nodes must be added in the order of their ids, starting at 0. */
  public void join(Node node) {
    nodes.add(node);
  }

  /** Delivers the queued control messages. */
  public void deliver() {
    for (PeerMessage message = controlMessages.poll();
        message != null;
        message = controlMessages.poll()) {
      if (message instanceof PeerMessage.AdmitRequest request) {
        watchdog.onAdmitRequest(request.version(), request.newcomer().nodeId());
      } else {
        nodes.get(message.toId()).peerInbox().on(framed(message));
      }
    }
  }

  private PeerMessage framed(PeerMessage message) {
    PeerFrame.encode(message, frame);
    int templateId = header.wrap(frame, 0).templateId();
    return PeerFrame.decode(templateId, frame, MessageHeaderDecoder.ENCODED_LENGTH);
  }

  /**
   * Returns how often a primary has tried to send a live record, including back-pressured attempts.
   */
  public long liveRecords() {
    return liveRecords;
  }

  private final class Output implements PeerOutput {
    private final int nodeId;
    private final Supplier<AnswerChannel> answers;

    Output(int nodeId, Supplier<AnswerChannel> answers) {
      this.nodeId = nodeId;
      this.answers = answers;
    }

    @Override
    public AnswerChannel openAnswers(int responseStreamId, String responseChannel) {
      return answers.get();
    }

    @Override
    public boolean ack(long epoch, long held, long committed) {
      long nowNs = clock.nanoTime();
      for (int i = 0; i < nodes.size(); i++) {
        if (i != nodeId) {
          nodes.get(i).peerInbox().onAck(nodeId, INCARNATION, epoch, held, committed, nowNs);
        }
      }
      return true;
    }

    @Override
    public boolean record(DirectBuffer buffer, int offset, int length) {
      liveRecords++;
      for (int i = 0; i < nodes.size(); i++) {
        if (i != nodeId && !nodes.get(i).peerInbox().onLiveRecord(buffer, offset, length)) {
          return false;
        }
      }
      return true;
    }

    @Override
    public boolean catchUp(
        int followerId,
        long followerIncarnation,
        long epoch,
        DirectBuffer buffer,
        int offset,
        int length) {
      return nodes.get(followerId).peerInbox().onCatchUpRecord(epoch, buffer, offset, length);
    }

    @Override
    public void send(PeerMessage message) {
      controlMessages.add(message);
    }

    @Override
    public void reportForced() {
      for (int i = 0; i < nodes.size(); i++) {
        if (i != nodeId) {
          nodes.get(i).peerInbox().onForced(nodeId, INCARNATION);
        }
      }
    }

    @Override
    public void drainRecords() {
      // Records are delivered synchronously, so none is ever in flight.
    }
  }
}
