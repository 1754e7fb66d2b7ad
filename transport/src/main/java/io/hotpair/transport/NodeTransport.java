package io.hotpair.transport;

import io.aeron.Aeron;

/**
 * All that a node sends and hears. Everything is opened at the start, as if the node were primary
 * and follower at once: promotion opens nothing. Only clients may be left unheard for a while.
 *
 * <p>Threads: each publisher and each poll method belongs to one thread, not necessarily the same.
 */
public final class NodeTransport implements NodeStreams, AutoCloseable {
  private final Aeron aeron;
  private final int nodeId;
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

  private NodeTransport(
      Aeron aeron,
      Topology topology,
      int nodeId,
      NodeHandlers handlers,
      FrameRejections rejections,
      ClusterId cluster,
      Speakers speakers,
      Opener opener) {
    this.aeron = aeron;
    this.cluster = cluster;
    this.nodeId = nodeId;
    ingressPort = topology.ingressPort(nodeId);
    peerPorts = topology.peerPorts(nodeId);
    observerPorts = topology.observerPorts(nodeId);
    this.opener = opener;
    channels = new Channels(topology);
    controlAdapter = new ControlAdapter(handlers.control(), rejections, cluster);
    recordAdapter = new RecordAdapter(handlers.records(), rejections, cluster);
    catchUpAdapter = new CatchUpAdapter(handlers.catchUp(), rejections, cluster);
    ingressAdapter = new IngressAdapter(handlers.ingress(), rejections, cluster, speakers);
    controlFeeds = opener.subscriptions(channels.subscriptions(StreamKind.CONTROL, nodeId));
    recordFeeds =
        opener.subscriptions(
            channels.subscriptions(StreamKind.RECORDS, nodeId), recordAdapter.reassembly());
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
    control =
        new ControlPublisher(
            opener.publication(channels.publication(StreamKind.CONTROL, nodeId)), cluster);
    acks =
        new ControlPublisher(
            opener.publication(channels.publication(StreamKind.CONTROL, nodeId)), cluster);
    records =
        new RecordPublisher(
            opener.publication(channels.publication(StreamKind.RECORDS, nodeId)), cluster);
    catchUps =
        new CatchUpPublisher(
            opener.publication(channels.publication(StreamKind.CATCH_UP, nodeId)), cluster);
  }

  /**
   * Opens all of it, for a group whose processes are all launched without a cluster's id.
   *
   * @param aeron to open it with.
   * @param topology of the group.
   * @param nodeId of this node; must be in the topology.
   * @param handlers that hear what comes.
   * @param rejections that counts refused frames.
   * @return it, open; peers are heard once they are there.
   * @throws TransportException that names the channel and what to do.
   */
  public static NodeTransport launch(
      Aeron aeron,
      Topology topology,
      int nodeId,
      NodeHandlers handlers,
      FrameRejections rejections) {
    return launch(aeron, topology, nodeId, handlers, rejections, ClusterId.common());
  }

  /**
   * Opens all of it.
   *
   * @param aeron to open it with.
   * @param topology of the group.
   * @param nodeId of this node; must be in the topology.
   * @param handlers that hear what comes.
   * @param rejections that counts refused frames.
   * @param cluster of the node; while it is not known, only a Welcome is heard.
   * @return it, open; peers are heard once they are there.
   * @throws TransportException that names the channel and what to do.
   */
  public static NodeTransport launch(
      Aeron aeron,
      Topology topology,
      int nodeId,
      NodeHandlers handlers,
      FrameRejections rejections,
      ClusterId cluster) {
    return launch(aeron, topology, nodeId, handlers, rejections, cluster, null);
  }

  /**
   * The same where clients may have keys of their own.
   *
   * @param aeron to open it with.
   * @param topology of the group.
   * @param nodeId of this node; must be in the topology.
   * @param handlers that hear what comes.
   * @param rejections that counts refused frames.
   * @param cluster of the node; while it is not known, only a Welcome is heard.
   * @param speakers {@link MediaDriverLauncher#speakers} of the node's driver.
   * @return it, open; peers are heard once they are there.
   * @throws TransportException that names the channel and what to do.
   */
  public static NodeTransport launch(
      Aeron aeron,
      Topology topology,
      int nodeId,
      NodeHandlers handlers,
      FrameRejections rejections,
      ClusterId cluster,
      Speakers speakers) {
    topology.requireNode(nodeId);
    Opener opener = new Opener(aeron);
    try {
      return new NodeTransport(
          aeron, topology, nodeId, handlers, rejections, cluster, speakers, opener);
    } catch (RuntimeException e) {
      opener.closeAll();
      throw e;
    }
  }

  /**
   * Sends control messages.
   *
   * @return the publisher; one thread.
   */
  @Override
  public ControlPublisher control() {
    return control;
  }

  /**
   * A second sender of control messages, so that acks can be sent by another thread than
   * heartbeats.
   *
   * @return the publisher; one thread.
   */
  @Override
  public ControlPublisher acks() {
    return acks;
  }

  /**
   * Sends live records.
   *
   * @return the publisher; one thread.
   */
  @Override
  public RecordPublisher records() {
    return records;
  }

  /**
   * Sends records out of the journal.
   *
   * @return the publisher; one thread.
   */
  @Override
  public CatchUpPublisher catchUps() {
    return catchUps;
  }

  /**
   * Begins to open the way to a client. Never blocks; any thread that may use the Aeron client.
   *
   * @param responseChannel that the client gave.
   * @param responseStreamId that the client gave.
   * @return the publisher, connecting; or failed, if the channel makes no sense.
   */
  @Override
  public AnswerPublisher openAnswers(String responseChannel, int responseStreamId) {
    try {
      return new AnswerPublisher(
          aeron, nodeId, channels.answerPublication(responseChannel, responseStreamId), cluster);
    } catch (TransportException e) {
      return AnswerPublisher.failed(nodeId, e.getMessage());
    }
  }

  /**
   * Hands control messages to the handler.
   *
   * @param limitEach most frames to take from each other process.
   * @return how many were taken.
   */
  public int pollControl(int limitEach) {
    return controlFeeds.poll(controlAdapter, limitEach);
  }

  /**
   * Hands live records to the handler.
   *
   * @param limitEach most fragments to take from each other node.
   * @return how many were taken.
   */
  @Override
  public int pollRecords(int limitEach) {
    recordAdapter.reassembly().tidy();
    return recordFeeds.controlledPoll(recordAdapter, limitEach);
  }

  /**
   * Hands catch-up records to the handler.
   *
   * @param limitEach most fragments to take from each other node.
   * @return how many were taken.
   */
  public int pollCatchUp(int limitEach) {
    catchUpAdapter.reassembly().tidy();
    return catchUpFeeds.controlledPoll(catchUpAdapter, limitEach);
  }

  /**
   * Where clients are heard.
   *
   * @return the port of this node.
   */
  public int ingressPort() {
    return ingressPort;
  }

  /**
   * Where the other nodes' control messages are heard, and nothing else.
   *
   * @return ports; none if others share them.
   */
  public int[] peerPorts() {
    return peerPorts.clone();
  }

  /**
   * Where observers are heard, and nobody else.
   *
   * @return ports.
   */
  public int[] observerPorts() {
    return observerPorts.clone();
  }

  /**
   * Hears clients, or hears them no more; it does at the start. Who hears them again joins their
   * streams where they are then. Waits for nothing. The thread of {@link #pollIngress}.
   *
   * @param isHeard whether they are to be heard.
   */
  public void hearClients(boolean isHeard) {
    if (isHeard) {
      ingress.open();
    } else {
      ingress.close();
    }
  }

  /**
   * Hands clients' messages to the handler.
   *
   * @param limit most fragments to take.
   * @return how many were taken; 0 while clients are not heard.
   * @throws TransportException if they could not be heard again, with the channel and what to do.
   */
  public int pollIngress(int limit) {
    ingressAdapter.reassembly().tidy();
    return ingress.controlledPoll(ingressAdapter, limit);
  }

  /** Closes every publication and subscription except answers. */
  @Override
  public void close() {
    ingress.close();
    opener.closeAll();
  }
}
