package io.hotpair.engine.internal.rehearsal;

import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.PeerOutput;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.session.AnswerChannel;
import io.hotpair.engine.internal.wire.PeerFrame;
import io.hotpair.journal.JournalCursor;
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
 * A network that is a method call, between nodes of one thread: all of their code, none of Aeron's.
 * Records and acks arrive within the call that sends them; what is rare waits for {@link #deliver},
 * as nodes are not made to be called back while they speak, and has its frame. Every node is in
 * incarnation 1.
 */
public final class DirectNetwork {
  /** Of every node. */
  public static final long INCARNATION = 1;

  private final List<Node> nodes = new ArrayList<>();
  private final Queue<PeerMessage> rareMessages = new ArrayDeque<>();
  private final Admissions watchdog;
  private final NanoClock clock;
  private final MutableDirectBuffer frame = new UnsafeBuffer(new byte[PeerFrame.MAX_LENGTH]);
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private long liveRecords;

  /** Where a primary's requests to add a newcomer go. */
  @FunctionalInterface
  public interface Admissions {
    /** A primary asks, in a version of the view, that a node be added. */
    void onAdmitRequest(long version, int newcomerId);
  }

  /** Has no nodes yet; the watchdog is asked to add newcomers. */
  public DirectNetwork(Admissions watchdog, NanoClock clock) {
    this.watchdog = watchdog;
    this.clock = clock;
  }

  /** The way out of a node that is about to join, with what gives the way to a client. */
  public PeerOutput output(int nodeId, Supplier<AnswerChannel> answers) {
    return new Output(nodeId, answers);
  }

  /** Adds a node that was made with the output of the next node id. */
  public void join(Node node) {
    nodes.add(node);
  }

  /** Hands over what was said and is rare. */
  public void deliver() {
    for (PeerMessage message = rareMessages.poll();
        message != null;
        message = rareMessages.poll()) {
      if (message instanceof PeerMessage.AdmitRequest request) {
        watchdog.onAdmitRequest(request.version(), request.newcomer().nodeId());
      } else {
        nodes.get(message.toId()).on(framed(message));
      }
    }
  }

  private PeerMessage framed(PeerMessage message) {
    PeerFrame.encode(message, frame);
    int templateId = header.wrap(frame, 0).templateId();
    return PeerFrame.decode(templateId, frame, MessageHeaderDecoder.ENCODED_LENGTH);
  }

  /** Times that a primary sent a record live, those that found no room too. */
  public long liveRecords() {
    return liveRecords;
  }

  /** What one node says. */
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
          nodes.get(i).onAck(nodeId, INCARNATION, epoch, held, committed, nowNs);
        }
      }
      return true;
    }

    @Override
    public boolean record(DirectBuffer buffer, int offset, int length) {
      liveRecords++;
      for (int i = 0; i < nodes.size(); i++) {
        if (i != nodeId && !nodes.get(i).onLiveRecord(buffer, offset, length)) {
          return false;
        }
      }
      return true;
    }

    @Override
    public boolean catchUp(
        int followerId, long followerIncarnation, long epoch, JournalCursor record) {
      return nodes
          .get(followerId)
          .onCatchUpRecord(epoch, record.buffer(), record.offset(), record.length());
    }

    @Override
    public void send(PeerMessage message) {
      rareMessages.add(message);
    }

    @Override
    public void drainRecords() {
      // Records are never on their way.
    }
  }
}
