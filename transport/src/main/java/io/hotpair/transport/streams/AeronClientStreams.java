package io.hotpair.transport.streams;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.SocketsReopenedEvent;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.Uninterrupted;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.PublicationSink;
import io.hotpair.transport.frame.Reassembly;
import java.io.File;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/** Owns the Aeron publications and the subscription of one or more clients. Not thread-safe. */
final class AeronClientStreams implements ClientStreams {
  private static final long RESOLVE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
  private static final long MIN_FREE_BYTES = 96 << 20;
  private static final long NOT_ONE_WAY = Long.MIN_VALUE;

  /** A node that cannot serve a client reports the reason sooner than this. */
  private static final long ONE_WAY_NS = TimeUnit.SECONDS.toNanos(4);

  private static final String UDP = "aeron:udp?endpoint=";

  private final Aeron aeron;
  private final Opener opener;
  private final Channels channels;
  private final ErrorHandler errorHandler;
  private final int responseStreamId;

  /** Null if the address cannot change. A link shares its address with its node (I1). */
  private final @Nullable AnswerAddress address;

  private Subscription subscription;
  private volatile String responseChannel;
  private long oneWaySinceNs = NOT_ONE_WAY;
  private final Outbound ingress;
  private final Map<Integer, Outbound> observers = new HashMap<>();

  /** A publication that is replaced if a client needs longer terms, or has a new address. */
  private final class Outbound {
    private ChannelSpec spec;
    private ExclusivePublication publication;

    Outbound(ChannelSpec spec) {
      this.spec = spec;
      publication = opener.publication(spec);
    }

    void carry(int length) {
      if (DriverSettings.termLength(length) > publication.termBufferLength()) {
        spec = spec.carrying(length);
        publication = Uninterrupted.call(this::openNext);
      }
    }

    private ExclusivePublication openNext() {
      ExclusivePublication next = opener.publication(spec);
      opener.close(publication);
      return next;
    }
  }

  /** Opens the streams, and blocks briefly. */
  AeronClientStreams(
      Aeron aeron,
      Topology topology,
      String responseHost,
      Reassembly reassembly,
      SharedStreams.Users users) {
    this.aeron = aeron;
    boolean isFixed = topology.mode() == Topology.Mode.IPC || users == SharedStreams.Users.LINK;
    address = isFixed ? null : new AnswerAddress(topology, responseHost);
    opener = new Opener(aeron);
    channels = new Channels(topology);
    errorHandler = aeron.context().subscriberErrorHandler();
    try {
      ChannelSpec answers = channels.answerSubscription(responseHost, aeron.nextCorrelationId());
      boolean isWide =
          users == SharedStreams.Users.MANY
              && topology.mode() != Topology.Mode.IPC
              && isMemoryAmple(aeron);
      responseStreamId = isWide ? DriverSettings.WIDE_ANSWER_STREAM : answers.streamId();
      subscription = opener.subscription(answers.withStreamId(responseStreamId), reassembly);
      responseChannel =
          topology.mode() == Topology.Mode.IPC
              ? "aeron:ipc"
              : UDP + resolvedEndpoint(aeron, subscription);
      int shortTerms = DriverSettings.FOLLOWER_TERM_LENGTH;
      ingress =
          new Outbound(
              switch (users) {
                case SUBSCRIBER -> channels.ingressPublication().withTerms(shortTerms);
                case LINK -> channels.linkPublication().withTerms(shortTerms);
                case SESSION, MANY -> channels.ingressPublication();
              });
    } catch (RuntimeException e) {
      opener.closeAll();
      throw e;
    }
  }

  /**
   * A client has no budget, and a write to a page without memory would crash it. The other drivers'
   * unwritten buffers count as free, so a small file system must be nearly empty.
   */
  private static boolean isMemoryAmple(Aeron aeron) {
    File directory = aeron.context().aeronDirectory();
    long free = directory.getUsableSpace();
    return free >= DriverSettings.ROOMY_BYTES
        || free >= Math.max(MIN_FREE_BYTES, directory.getTotalSpace() / 8 * 7);
  }

  @Override
  public FrameSink ingress(ClusterId cluster) {
    return sink(ingress, cluster);
  }

  @Override
  public FrameSink toObserver(int observerId, int length, ClusterId cluster) {
    Outbound observer =
        observers.computeIfAbsent(
            observerId,
            id ->
                Uninterrupted.call(
                    () -> new Outbound(channels.observerPublication(id).carrying(length))));
    observer.carry(length);
    return sink(observer, cluster);
  }

  private static FrameSink sink(Outbound stream, ClusterId cluster) {
    return new PublicationSink(() -> stream.publication, cluster);
  }

  @Override
  public void carryOperations(int length) {
    ingress.carry(length);
  }

  @Override
  public String responseChannel() {
    return responseChannel;
  }

  @Override
  public int responseStreamId() {
    return responseStreamId;
  }

  @Override
  public int poll(Reassembly handler, int limit) {
    handler.tidy();
    boolean isUnanswered = subscription.hasNoImages();
    if (!isUnanswered || !ingress.publication.isConnected()) {
      oneWaySinceNs = NOT_ONE_WAY;
    } else if (oneWaySinceNs == NOT_ONE_WAY) {
      oneWaySinceNs = System.nanoTime();
    }
    if (isUnanswered && address != null && address.isLookDue()) {
      address
          .successorOf(responseChannel.substring(UDP.length()))
          .ifPresent(host -> moveTo(host, handler));
    }
    return subscription.controlledPoll(handler, limit);
  }

  /** Nodes send their status messages to where a stream has begun, so all streams begin again. */
  private void moveTo(String host, Reassembly reassembly) {
    try {
      responseChannel = Uninterrupted.call(() -> reopen(host, reassembly));
      report(
          "This client's address has changed. It keeps its sessions, and now listens on "
              + host
              + ".");
    } catch (TransportException e) {
      report(
          "This client's address has changed, but it " + e.getMessage() + ". It will try again.");
    }
  }

  private String reopen(String host, Reassembly reassembly) {
    ChannelSpec answers = channels.answerSubscription(host, 0).withStreamId(responseStreamId);
    Subscription next = opener.subscription(answers, reassembly);
    try {
      String channel = UDP + resolvedEndpoint(aeron, next);
      ingress.publication = ingress.openNext();
      observers.values().forEach(observer -> observer.publication = observer.openNext());
      opener.close(subscription);
      subscription = next;
      return channel;
    } catch (TransportException e) {
      opener.close(next);
      throw e;
    }
  }

  private void report(String text) {
    aeron.context().errorHandler().onError(new SocketsReopenedEvent(text));
  }

  @Override
  public void onError(RuntimeException error) {
    errorHandler.onError(error);
  }

  @Override
  public boolean isOneWay() {
    return oneWaySinceNs != NOT_ONE_WAY && System.nanoTime() - oneWaySinceNs >= ONE_WAY_NS;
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
