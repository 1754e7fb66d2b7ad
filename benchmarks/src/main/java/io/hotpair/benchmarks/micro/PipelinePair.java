package io.hotpair.benchmarks.micro;

import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.warmup.DirectNetwork;
import io.hotpair.engine.internal.warmup.QuietEvents;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.NodeSetup;
import io.hotpair.engine.kernel.node.membership.ProtocolSettings;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.NodeSettings;
import io.hotpair.engine.kernel.node.ports.PipelineSettings;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.node.sessions.ClientPath;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Runs one or two complete nodes in one process, with method calls in place of the network. It
 * exercises all of a node's code and none of Aeron's. A single thread drives all nodes.
 */
public final class PipelinePair implements AutoCloseable {
  static final long SESSION = 1;
  static final String CHANNEL = "aeron:ipc";

  private static final long TIMEOUT_NS = 10_000_000_000L;

  /** Acks are not delayed for batching, because there are no datagrams that they could share. */
  private static final PipelineSettings SETTINGS = PipelineSettings.DEFAULT.withAckHoldNs(0);

  private final List<Node> nodes = new ArrayList<>();
  private final DirectNetwork network =
      // All nodes are members from the start, so there are no admission requests.
      new DirectNetwork((version, newcomerId) -> {}, SystemNanoClock.INSTANCE);
  private final Long2LongHashMap lastOutputs = new Long2LongHashMap(-1);
  private long opened;
  private long answers;
  private long clientSequence;

  /**
   * Creates the nodes, installs a view that contains all of them, and opens a session.
   *
   * @param journals one journal per node, which the caller must close
   */
  public PipelinePair(List<Journal> journals, Supplier<ReplicatedService> services) {
    this(journals, services, id -> NodeSetup.SCRATCH);
  }

  /** Like the public constructor, but with a setup for each node id. */
  PipelinePair(
      List<Journal> journals, Supplier<ReplicatedService> services, IntFunction<NodeSetup> setups) {
    List<Member> members = new ArrayList<>();
    for (int id = 0; id < journals.size(); id++) {
      members.add(new Member(id, 1));
      nodes.add(
          new Node(
              new NodeSettings(id, ProtocolSettings.DEFAULT, SETTINGS),
              services.get(),
              new NodePorts(
                  journals.get(id),
                  SnapshotTransfers.NONE,
                  network.output(id, CountingChannel::new),
                  new QuietEvents(),
                  new NodeClocks(new HostClocks(id), SystemNanoClock.INSTANCE)),
              setups.apply(id)));
      nodes.get(id).onRegistered(1);
      network.join(nodes.get(id));
    }
    View view = new View(1, 1, 0, members);
    for (int id = 0; id < nodes.size(); id++) {
      if (nodes.get(id).isNewerView(id, 1, 1, System.nanoTime())) {
        nodes.get(id).onView(view);
      }
    }
    long deadlineNs = System.nanoTime() + TIMEOUT_NS;
    while (opened < nodes.size()) {
      duty(); // The nodes need the current time before they can handle a client.
      nodes.forEach(node -> node.ingress().sessions().onSessionOpen(SESSION, 1, CHANNEL));
      if (System.nanoTime() - deadlineNs > 0) {
        throw new IllegalStateException("no session was opened: " + opened);
      }
    }
    answers = 0;
  }

  /** Offers an operation to all nodes. Returns false under back pressure. */
  public boolean offer(DirectBuffer buffer, int offset, int length) {
    for (int i = 0; i < nodes.size(); i++) {
      if (!nodes
          .get(i)
          .ingress()
          .operations()
          .onOffer(ClientPath.DIRECT, SESSION, clientSequence + 1, buffer, offset, length)) {
        return false;
      }
    }
    clientSequence++;
    return true;
  }

  /** Offers an operation, and drives the nodes until all of them have answered it. */
  void roundTrip(DirectBuffer operation, int length) {
    while (!offer(operation, 0, length)) {
      duty();
    }
    awaitAnswers(clientSequence * nodes.size());
  }

  /** Runs one duty cycle for every thread of every node. */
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

  /** Drives the nodes until {@link #answers} reaches the expected count. */
  public void awaitAnswers(long expected) {
    long deadlineNs = System.nanoTime() + TIMEOUT_NS;
    while (answers < expected) {
      duty();
      if (System.nanoTime() - deadlineNs > 0) {
        throw new IllegalStateException(answers + " answers of " + expected);
      }
    }
  }

  /** Returns the total number of answers that all nodes have sent. */
  public long answers() {
    return answers;
  }

  /**
   * Returns the number of the last output that was sent to a subscriber. The result is -1 until a
   * node has reported the stream's position to that subscriber.
   */
  long lastOutputTo(long subscriberId) {
    return lastOutputs.get(subscriberId);
  }

  /**
   * Returns how often the primary has tried to send a live record, including attempts that were
   * back-pressured.
   */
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
      } else if (status == Status.OUTPUT || status == Status.OUTPUT_PACK) {
        lastOutputs.put(sessionId, operation);
      } else if (status == Status.OUTPUTS_UP_TO) {
        lastOutputs.put(sessionId, Math.max(0, lastOutputTo(sessionId)));
      } else if (status.isAboutOutputs()) {
        throw new IllegalStateException("a subscription has ended: " + status);
      } else {
        answers++;
      }
      return Result.SENT;
    }

    @Override
    public void close() {
      // There is nothing to close.
    }
  }
}
