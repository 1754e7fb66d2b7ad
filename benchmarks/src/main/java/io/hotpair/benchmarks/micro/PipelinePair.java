package io.hotpair.benchmarks.micro;

import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.NodeClocks;
import io.hotpair.engine.internal.node.NodeSettings;
import io.hotpair.engine.internal.node.PipelineSettings;
import io.hotpair.engine.internal.node.ProtocolSettings;
import io.hotpair.engine.internal.rehearsal.DirectNetwork;
import io.hotpair.engine.internal.rehearsal.QuietEvents;
import io.hotpair.engine.internal.session.AnswerChannel;
import io.hotpair.engine.internal.snapshot.SnapshotDepot;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;

/**
 * One or two whole nodes in one process with a network that is a method call: all of a node's code,
 * none of Aeron's. One thread drives all of it.
 */
public final class PipelinePair implements AutoCloseable {
  private static final long SESSION = 1;
  private static final long TIMEOUT_NS = 10_000_000_000L;

  /** Here no ack is a datagram that others could share, so none is held. */
  private static final PipelineSettings SETTINGS = PipelineSettings.DEFAULT.withAckHoldNs(0);

  private final List<Node> nodes = new ArrayList<>();
  private final DirectNetwork network =
      // All are members from the start, so nobody asks.
      new DirectNetwork((version, newcomerId) -> {}, SystemNanoClock.INSTANCE);
  private long opened;
  private long answers;
  private long clientSequence;

  /**
   * Puts the nodes together, makes them members of one view and opens a session. There is a journal
   * for each node, closed by whoever opened it.
   */
  public PipelinePair(List<Journal> journals, Supplier<ReplicatedService> services) {
    List<Member> members = new ArrayList<>();
    for (int id = 0; id < journals.size(); id++) {
      members.add(new Member(id, 1));
      nodes.add(
          new Node(
              new NodeSettings(id, ProtocolSettings.DEFAULT, SETTINGS),
              journals.get(id),
              SnapshotDepot.NONE,
              services.get(),
              network.output(id, CountingChannel::new),
              new QuietEvents(),
              new NodeClocks(new HostClocks(id), SystemNanoClock.INSTANCE)));
      nodes.get(id).letIn(1);
      network.join(nodes.get(id));
    }
    View view = new View(1, 1, 0, members);
    for (int id = 0; id < nodes.size(); id++) {
      if (nodes.get(id).isViewNews(id, 1, 1, System.nanoTime())) {
        nodes.get(id).onView(view);
      }
    }
    long deadlineNs = System.nanoTime() + TIMEOUT_NS;
    while (opened < nodes.size()) {
      duty(); // the nodes know the time before they hear a client
      nodes.forEach(node -> node.ingress().onSessionOpen(SESSION, 1, "aeron:ipc"));
      if (System.nanoTime() - deadlineNs > 0) {
        throw new IllegalStateException("no session was opened: " + opened);
      }
    }
    answers = 0;
  }

  /** Offers an operation to all nodes; false if there is no room now. */
  public boolean offer(DirectBuffer buffer, int offset, int length) {
    for (int i = 0; i < nodes.size(); i++) {
      if (!nodes.get(i).ingress().onOffer(SESSION, clientSequence + 1, buffer, offset, length)) {
        return false;
      }
    }
    clientSequence++;
    return true;
  }

  /** One duty cycle of every thread of every node. */
  public void duty() {
    network.deliver();
    long nowNs = System.nanoTime();
    for (int i = 0; i < nodes.size(); i++) {
      nodes.get(i).onDuty(nowNs);
    }
    for (int i = 0; i < nodes.size(); i++) {
      nodes.get(i).apply();
    }
  }

  /** Drives the nodes until they have given so many answers together since the start. */
  public void awaitAnswers(long expected) {
    long deadlineNs = System.nanoTime() + TIMEOUT_NS;
    while (answers < expected) {
      duty();
      if (System.nanoTime() - deadlineNs > 0) {
        throw new IllegalStateException(answers + " answers of " + expected);
      }
    }
  }

  /** Answers of all nodes to operations since the start. */
  public long answers() {
    return answers;
  }

  /** Times that the primary sent a record live since the start, those that found no room too. */
  public long liveRecords() {
    return network.liveRecords();
  }

  public Node node(int nodeId) {
    return nodes.get(nodeId);
  }

  @Override
  public void close() {
    nodes.forEach(Node::close);
  }

  private final class CountingChannel implements AnswerChannel {
    @Override
    public Result send(
        Status status,
        long sessionId,
        long operation,
        long sequence,
        DirectBuffer buffer,
        int offset,
        int length) {
      if (status == Status.SESSION_OPENED) {
        opened++;
      } else {
        answers++;
      }
      return Result.SENT;
    }

    @Override
    public void close() {
      // There is nothing behind it.
    }
  }
}
