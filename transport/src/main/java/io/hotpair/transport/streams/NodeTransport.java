package io.hotpair.transport.streams;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.AddressedSink;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.PublicationSink;
import io.hotpair.transport.message.CatchUpAdapter;
import io.hotpair.transport.message.CatchUpPublisher;
import io.hotpair.transport.message.ControlAdapter;
import io.hotpair.transport.message.ControlPublisher;
import io.hotpair.transport.message.IngressAdapter;
import io.hotpair.transport.message.Recipients;
import io.hotpair.transport.message.RecordAdapter;
import io.hotpair.transport.message.RecordPublisher;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Owns the publications and subscriptions of a node. The streams for both the primary and the
 * standby role are opened at startup, so a promotion opens nothing. Only the ingress subscription
 * may be closed temporarily.
 *
 * <p>Each publisher and each poll method must be used by a single thread. They need not all use the
 * same thread, except for the two control publishers.
 */
public final class NodeTransport implements NodeStreams, AutoCloseable {
  /** The maximum number of bytes per poll of the clients: about a thousand batched orders. */
  private static final int POLL_BYTES = 32 << 10;

  private final int nodeId;
  private final int feedPort;
  private final int ingressPort;
  private final int[] peerPorts;
  private final int[] observerPorts;
  private final ClusterId cluster;
  private final Channels channels;
  private final Opener opener;
  private final ControlPublisher control;
  private final ControlPublisher acks;
  private final RecordPublisher records;
  private final CatchUpPublisher catchUps;
  private final ControlAdapter controlAdapter;
  private final RecordAdapter recordAdapter;
  private final CatchUpAdapter catchUpAdapter;
  private final IngressAdapter ingressAdapter;
  private final SubscriptionGroup controlFeeds;
  private final SubscriptionGroup recordFeeds;
  private final SubscriptionGroup catchUpFeeds;
  private final IngressSubscription ingress;
  private final Recipients recipients = new Recipients(SystemNanoClock.INSTANCE);
  private final AnswerStreams answers;
  private final AnswerStreams outputs;

  /**
   * Opens a node's streams. Peers connect whenever they start.
   *
   * @param nodeId this node's id, which must be in the topology.
   * @param rejections counts the invalid frames.
   * @param cluster the node's cluster id. Until the id is known, the node receives only the
   *     messages needed to learn it, such as Welcome.
   * @throws TransportException if a channel cannot be opened. The message names the channel and the
   *     remedy.
   */
  public NodeTransport(
      MediaDriverLauncher driver,
      Topology topology,
      int nodeId,
      NodeHandlers handlers,
      FrameRejections rejections,
      ClusterId cluster) {
    topology.requireNode(nodeId);
    Aeron aeron = driver.aeron();
    answers = new AnswerStreams(driver, cluster, nodeId);
    outputs = new AnswerStreams(driver, cluster, nodeId);
    this.cluster = cluster;
    this.nodeId = nodeId;
    feedPort = topology.feedPort(nodeId);
    ingressPort = topology.ingressPort(nodeId);
    peerPorts = topology.peerPorts(nodeId);
    observerPorts = topology.observerPorts(nodeId);
    opener = new Opener(aeron);
    channels = new Channels(topology);
    controlAdapter = new ControlAdapter(handlers.control(), rejections, cluster);
    recordAdapter = new RecordAdapter(handlers.records(), rejections, cluster);
    catchUpAdapter = new CatchUpAdapter(handlers.catchUp(), rejections, cluster);
    ingressAdapter =
        new IngressAdapter(handlers.ingress(), rejections, cluster, driver.speakers(), recipients);
    try {
      controlFeeds = opener.subscriptions(channels.subscriptions(StreamKind.CONTROL, nodeId));
      recordFeeds =
          opener.subscriptions(
              channels.subscriptions(StreamKind.RECORDS, nodeId),
              recordAdapter.reassembly(),
              image -> TermToucher.start(driver, image));
      catchUpFeeds =
          opener.subscriptions(
              channels.subscriptions(StreamKind.CATCH_UP, nodeId), catchUpAdapter.reassembly());
      ChannelSpec clients = channels.ingressSubscription(nodeId);
      ingress =
          new IngressSubscription(
              aeron,
              clients,
              ingressAdapter.reassembly(),
              opener.subscription(clients, ingressAdapter.reassembly()));
      FrameSink toAll = publication(StreamKind.CONTROL);
      FrameSink optional = opener.publication(channels.optionalControlPublication(nodeId), cluster);
      control = new ControlPublisher(toAll, topology.hasSites() ? optional : toAll);
      acks = new ControlPublisher(optional);
      ExclusivePublication live =
          opener.publication(channels.publication(StreamKind.RECORDS, nodeId));
      TermToucher.start(driver, live);
      records = new RecordPublisher(new PublicationSink(live, cluster));
      catchUps = openCatchUps();
    } catch (RuntimeException e) {
      opener.closeAll();
      throw e;
    }
  }

  private CatchUpPublisher openCatchUps() {
    Map<Integer, FrameSink> sinks = new TreeMap<>();
    channels
        .catchUpPublications(nodeId)
        .forEach((to, spec) -> sinks.put(to, opener.publication(spec, cluster)));
    return sinks.isEmpty()
        ? new CatchUpPublisher(publication(StreamKind.CATCH_UP))
        : new CatchUpPublisher(new AddressedSink(sinks));
  }

  private FrameSink publication(StreamKind kind) {
    return opener.publication(channels.publication(kind, nodeId), cluster);
  }

  /** Returns the publisher for control messages. */
  @Override
  public ControlPublisher control() {
    return control;
  }

  /** Returns a second control publisher, for acks. The inactive site declines its stream (X4). */
  @Override
  public ControlPublisher acks() {
    return acks;
  }

  /** Returns the publisher for live records. */
  @Override
  public RecordPublisher records() {
    return records;
  }

  /** Returns the publisher for records from the journal. */
  @Override
  public CatchUpPublisher catchUps() {
    return catchUps;
  }

  /**
   * Returns a publisher on the stream to a client's address, and starts opening that stream if
   * there is none. Never blocks. Thread-safe.
   *
   * @return a publisher that is still connecting, or a failed publisher if the channel is invalid.
   */
  @Override
  public AnswerPublisher openAnswers(String responseChannel, int responseStreamId) {
    return open(answers, responseChannel, responseStreamId);
  }

  @Override
  public AnswerPublisher openOutputs(String responseChannel, int responseStreamId) {
    return open(outputs, responseChannel, responseStreamId);
  }

  private AnswerPublisher open(
      AnswerStreams streams, String responseChannel, int responseStreamId) {
    try {
      ChannelSpec address = channels.answerPublication(responseChannel, responseStreamId);
      return new AnswerPublisher(streams, address, nodeId, recipients);
    } catch (TransportException e) {
      return AnswerPublisher.failed(nodeId, e.getMessage());
    }
  }

  /**
   * Passes control messages to the handler, and returns the number of frames read.
   *
   * @param limitEach the maximum number of frames to read from each other process.
   */
  public int pollControl(int limitEach) {
    return controlFeeds.poll(controlAdapter, limitEach);
  }

  /**
   * Passes live records to the handler, and returns the number of fragments read.
   *
   * @param limitEach the maximum number of fragments to read from each other node.
   */
  @Override
  public int pollRecords(int limitEach) {
    recordAdapter.limitBytes(2 * POLL_BYTES);
    return recordFeeds.controlledPoll(recordAdapter, limitEach);
  }

  /**
   * Passes catch-up messages to the handler, and returns the number of fragments read.
   *
   * @param limitEach the maximum number of fragments to read from each other node.
   */
  public int pollCatchUp(int limitEach) {
    return catchUpFeeds.controlledPoll(catchUpAdapter, limitEach);
  }

  /** Returns the port on which this node receives all other processes, in unicast mode. */
  public int feedPort() {
    return feedPort;
  }

  /** Returns the port on which this node receives client messages. */
  public int ingressPort() {
    return ingressPort;
  }

  /**
   * Returns the ports that carry only the other nodes' control messages. The array is empty if
   * other traffic shares those ports.
   */
  public int[] peerPorts() {
    return peerPorts.clone();
  }

  /** Returns the ports that carry only messages from observers. */
  public int[] observerPorts() {
    return observerPorts.clone();
  }

  /**
   * Opens or closes the ingress subscription, without blocking. The subscription is open at
   * startup. After reopening, the node joins each client's stream at its current position. Call
   * this on the thread that calls {@link #pollIngress}.
   *
   * @param isHeard true to receive client messages.
   */
  public void hearClients(boolean isHeard) {
    if (isHeard) {
      ingress.open();
    } else {
      ingress.close();
    }
  }

  /** Returns whether this node knows its cluster. Until then, it drops all client messages. */
  public boolean hasCluster() {
    return cluster.isKnown();
  }

  /**
   * Passes up to {@code limit} fragments of client messages to the handler.
   *
   * @return the number of fragments read, which is 0 while the ingress subscription is closed.
   * @throws TransportException if the subscription could not be reopened. The message names the
   *     channel and the remedy.
   */
  public int pollIngress(int limit) {
    ingressAdapter.limitBytes(POLL_BYTES);
    return ingress.controlledPoll(ingressAdapter, limit);
  }

  /** Closes every publication and subscription except the answer streams. */
  @Override
  public void close() {
    ingress.close();
    opener.closeAll();
  }
}
