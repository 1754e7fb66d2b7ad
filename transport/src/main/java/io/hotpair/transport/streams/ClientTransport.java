package io.hotpair.transport.streams;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.exceptions.TimeoutException;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.AnswerAdapter;
import io.hotpair.transport.message.AnswerHandler;
import io.hotpair.transport.message.IngressPublisher;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.AgentInvoker;

/** Owns the publications and subscriptions of a client. Not thread-safe. */
public final class ClientTransport implements ClientStreams {
  private static final long RESOLVE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

  private final Opener opener;
  private final Channels channels;
  private final ChannelSpec ingressSpec;
  private final ClusterId cluster;
  private final AnswerAdapter adapter;
  private final Subscription subscription;
  private final SubscriptionGroup answers;
  private final String responseChannel;
  private final int responseStreamId;
  private IngressPublisher ingress;

  private ClientTransport(
      Aeron aeron,
      Topology topology,
      String responseHost,
      AnswerAdapter adapter,
      ClusterId cluster,
      boolean isOffering) {
    opener = new Opener(aeron);
    this.cluster = cluster;
    channels = new Channels(topology);
    this.adapter = adapter;
    try {
      subscription =
          opener.subscription(
              channels.answerSubscription(responseHost, aeron.nextCorrelationId()),
              adapter.reassembly());
      answers = new SubscriptionGroup(subscription);
      responseStreamId = subscription.streamId();
      responseChannel =
          topology.mode() == Topology.Mode.IPC
              ? "aeron:ipc"
              : "aeron:udp?endpoint=" + resolvedEndpoint(aeron, subscription);
      ChannelSpec spec = channels.ingressPublication();
      ingressSpec = isOffering ? spec : spec.withTerms(DriverSettings.FOLLOWER_TERM_LENGTH);
      ingress = new IngressPublisher(opener.publication(ingressSpec, cluster));
    } catch (RuntimeException e) {
      opener.closeAll();
      throw e;
    }
  }

  /**
   * Reopens the ingress stream if its terms are too short for operations of the given length. In
   * that case {@link #ingress} returns a new publisher, which is not connected yet.
   *
   * @param length the operation length in bytes, up to {@link Topology#MAX_PAYLOAD_LENGTH}.
   */
  @Override
  public void carryOperations(int length) {
    if (length > ingress.maxLength()) {
      ingress.close();
      ingress = new IngressPublisher(opener.publication(ingressSpec.carrying(length), cluster));
    }
  }

  /**
   * Opens a client's streams. Blocks briefly.
   *
   * @param responseHost a local address to which the nodes can send answers.
   * @param rejections counts the invalid frames.
   * @param cluster the client's cluster id. Until the id is known, the handler receives the answers
   *     of all clusters. Afterwards it receives only SESSION_OPENED from other clusters.
   * @throws TransportException if a channel cannot be opened. The message names the channel and the
   *     remedy.
   */
  public static ClientTransport launch(
      Aeron aeron,
      Topology topology,
      String responseHost,
      AnswerHandler handler,
      FrameRejections rejections,
      ClusterId cluster) {
    AnswerAdapter adapter = new AnswerAdapter(handler, rejections, cluster);
    return new ClientTransport(aeron, topology, responseHost, adapter, cluster, true);
  }

  /**
   * Opens a subscriber's streams. A subscriber sends no operations, so it needs less memory than a
   * client.
   *
   * @param responseHost a local address to which the nodes can send outputs.
   * @param handler receives the outputs.
   * @param rejections counts the invalid frames.
   * @param cluster the subscriber's cluster id, which may still be unknown.
   * @throws TransportException if a channel cannot be opened. The message names the channel and the
   *     remedy.
   */
  public static ClientTransport launchFollower(
      Aeron aeron,
      Topology topology,
      String responseHost,
      AnswerHandler handler,
      FrameRejections rejections,
      ClusterId cluster) {
    AnswerAdapter adapter = new AnswerAdapter(handler, rejections, cluster);
    return new ClientTransport(aeron, topology, responseHost, adapter, cluster, false);
  }

  /** Returns the publisher that sends to all nodes. */
  @Override
  public IngressPublisher ingress() {
    return ingress;
  }

  /**
   * Opens a stream to one observer. Observers do not receive the stream that goes to all nodes.
   *
   * @param length the length of the longest query in bytes.
   * @return a publisher that may still be connecting. Closing this transport closes the publisher.
   * @throws TransportException if there is no such observer.
   */
  @Override
  public IngressPublisher toObserver(int observerId, int length) {
    ChannelSpec spec = channels.observerPublication(observerId).carrying(length);
    return new IngressPublisher(opener.publication(spec, cluster));
  }

  /**
   * Returns the response channel to send in SessionOpen. It includes the port that the operating
   * system chose.
   */
  @Override
  public String responseChannel() {
    return responseChannel;
  }

  /** Returns the response stream id to send in SessionOpen. */
  @Override
  public int responseStreamId() {
    return responseStreamId;
  }

  /**
   * Returns the cluster id of the current answer. Call this from {@link AnswerHandler#onAnswer}.
   */
  @Override
  public long answeringCluster() {
    return adapter.clusterId();
  }

  /**
   * Returns the address and port of the node that sent the current answer. Call this from {@link
   * AnswerHandler#onAnswer}.
   */
  @Override
  public String answeringSource() {
    return adapter.source();
  }

  /**
   * Passes up to {@code limit} fragments to the answer handler, and returns the number of fragments
   * read.
   */
  @Override
  public int poll(int limit) {
    return answers.controlledPoll(adapter, limit);
  }

  /** Returns whether a node receives this client, but no node reaches the response address. */
  @Override
  public boolean isOneWay() {
    return ingress.isConnected() && subscription.hasNoImages();
  }

  @Override
  public void close() {
    opener.closeAll();
  }

  private static String resolvedEndpoint(Aeron aeron, Subscription subscription) {
    long deadlineNs = System.nanoTime() + RESOLVE_TIMEOUT_NS;
    AgentInvoker driver = aeron.context().driverAgentInvoker();
    AgentInvoker client = aeron.conductorAgentInvoker();
    String endpoint = subscription.resolvedEndpoint();
    while (endpoint == null) {
      if (System.nanoTime() - deadlineNs > 0) {
        throw new TransportException(
            "the media driver gave no port for "
                + subscription.channel()
                + "; check the response host",
            new TimeoutException("no local address"));
      }
      if (driver != null) {
        driver.invoke();
      }
      if (client != null) {
        client.invoke();
      }
      Thread.yield();
      endpoint = subscription.resolvedEndpoint();
    }
    return endpoint;
  }
}
