package io.hotpair.benchmarks.micro;

import io.hotpair.benchmarks.system.Recipients;
import io.hotpair.benchmarks.system.TradingDay;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.warmup.DirectNetwork;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.node.NodeSetup;
import io.hotpair.engine.kernel.node.membership.PeerTable;
import io.hotpair.engine.kernel.outputs.FollowRequest;
import io.hotpair.engine.kernel.outputs.LaggingFeeds;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.orderbook.OrderBookService;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs the headline workload through a {@link PipelinePair} with real journals. Both nodes log the
 * order book's outputs. The hot standby, which answers first, also sends them to the owner and to a
 * subscriber. Not thread-safe.
 */
final class HeadlinePipeline implements AutoCloseable {
  private static final int NODES = 2;
  private static final int PRIMARY = 0;
  private static final int STANDBY = 1;
  private static final long OWNER_ID = PipelinePair.SESSION;
  private static final long SUBSCRIBER_ID = 2;
  private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

  private final List<TemporaryJournal> journals = temporaryJournals();
  private final List<TemporaryJournal> outputLogs = temporaryJournals();
  private final List<LaggingFeeds> feeds =
      Stream.generate(() -> new LaggingFeeds(() -> {}, HeadlinePipeline::fail))
          .limit(NODES)
          .toList();
  private final List<FollowRequest> subscriptions =
      List.of(
          request(OWNER_ID, Recipients.OWNER, ""), request(SUBSCRIBER_ID, 0, Recipients.STREAM));
  private final UnsafeBuffer operation =
      new UnsafeBuffer(new byte[OperationSource.MAX_OPERATION_LENGTH]);
  private final OperationSource orders;
  private final PipelinePair pair;
  private long keepAliveNs;

  /** Starts the nodes, and waits until both subscriptions are served. */
  HeadlinePipeline(TradingDay day) {
    orders = day.repeated();
    pair =
        new PipelinePair(
            List.of(journals.get(0).journal(), journals.get(1).journal()),
            OrderBookService::new,
            id ->
                new NodeSetup(
                    false,
                    List.of(),
                    null,
                    new NodeSetup.OutputPorts(
                        outputLogs.get(id)::journal, feeds.get(id), LinkHolds.NONE)));
    long deadlineNs = System.nanoTime() + TIMEOUT_NS;
    RuleVersions latest = pair.node(STANDBY).applicable();
    announce(latest);
    subscribe();
    while (!pair.node(STANDBY).rulesInForce().equals(latest)
        || ownerOutputs() < 0
        || subscriberOutputs() < 0) {
      pair.duty();
      feeds.get(STANDBY).work();
      if (System.nanoTime() - deadlineNs > 0) {
        fail(
            "outputs were not enabled within 60 s. The rules in force are "
                + pair.node(STANDBY).rulesInForce());
      }
    }
  }

  /**
   * Lets the primary activate the rules version that outputs need. A real primary learns these
   * facts from its settings and from the standby's heartbeats.
   */
  private void announce(RuleVersions latest) {
    PeerTable peers = pair.node(PRIMARY).protocol().peers();
    peers.expect(List.of(PRIMARY, STANDBY));
    pair.node(PRIMARY).peerInbox().onHeard(STANDBY, DirectNetwork.INCARNATION, System.nanoTime());
    peers.onRules(STANDBY, DirectNetwork.INCARNATION, latest.hotpair(), latest.service());
  }

  private static List<TemporaryJournal> temporaryJournals() {
    return List.of(new TemporaryJournal(0), new TemporaryJournal(1));
  }

  private static FollowRequest request(long id, long owner, String stream) {
    return new FollowRequest(id, 1, 1, owner, stream, 0, 0, (int) id, PipelinePair.CHANNEL);
  }

  private static void fail(String reason) {
    throw new IllegalStateException(reason);
  }

  private void subscribe() {
    keepAliveNs = System.nanoTime() + KEEP_ALIVE_NS;
    subscriptions.forEach(pair.node(STANDBY).outputs()::onFollow);
  }

  /** Offers the next order, and drives the nodes until both have answered it. */
  void trade() {
    pair.roundTrip(operation, orders.next(operation, 0));
  }

  /** Renews the subscriptions once a second, which allocates. Call this between orders. */
  void keepAlive() {
    if (System.nanoTime() - keepAliveNs > 0) {
      subscribe();
    }
  }

  /** Returns the number of outputs that were sent to the owner. */
  long ownerOutputs() {
    return pair.lastOutputTo(OWNER_ID);
  }

  /** Returns the number of outputs that were sent to the subscriber. */
  long subscriberOutputs() {
    return pair.lastOutputTo(SUBSCRIBER_ID);
  }

  @Override
  public void close() {
    feeds.forEach(LaggingFeeds::close);
    pair.close();
    journals.forEach(TemporaryJournal::close);
    outputLogs.forEach(TemporaryJournal::close);
  }
}
