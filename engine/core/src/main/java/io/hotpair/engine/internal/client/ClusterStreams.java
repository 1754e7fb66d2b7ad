package io.hotpair.engine.internal.client;

import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.TimelineFilter;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.streams.ClientTransport;
import io.hotpair.transport.streams.SharedStreams;
import io.hotpair.transport.streams.SharedStreams.Users;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The streams on which a driver's clients reach their clusters. On a polled driver, all clients
 * with the same addresses share one set (G3). Otherwise each client gets its own. Thread-safe.
 */
public final class ClusterStreams {
  private static final int POLL_LIMIT = 1024;

  private record Addresses(List<ChannelSpec> destinations, String responseHost) {}

  private record Entry(Addresses addresses, SharedStreams streams, ClientWire.Shared common) {}

  private final List<Entry> shared = new ArrayList<>();
  private final TimelineFilter.Newest timelines;
  private final MediaDriverLauncher driver;
  private final boolean isSharing;

  public ClusterStreams(
      MediaDriverLauncher driver, boolean isSharing, TimelineFilter.Newest timelines) {
    this.timelines = timelines;
    this.driver = driver;
    this.isSharing = isSharing;
  }

  /** Where a client connects to, and what it does there. */
  public record Use(
      Topology topology, String responseHost, String clusterName, boolean isOffering) {}

  /**
   * Adds a client. Blocks briefly if its streams are not open yet.
   *
   * @param wakeUp is called whenever a message has arrived for the client.
   */
  public ClientWire connect(Use use, Consumer<Reply> receiver, Runnable wakeUp) {
    Function<Entry, ClientWire> join =
        entry ->
            new ClientWire(
                use.clusterName(),
                receiver,
                (handler, cluster) ->
                    new ClientTransport(
                        entry.streams(), handler, new FrameRejections(), cluster, wakeUp),
                entry.common(),
                timelines);
    return isSharing
        ? share(use, join)
        : join.apply(open(use, use.isOffering() ? Users.SESSION : Users.SUBSCRIBER));
  }

  private synchronized ClientWire share(Use use, Function<Entry, ClientWire> join) {
    shared.removeIf(entry -> entry.streams().isClosed());
    Addresses addresses = addressesOf(use);
    for (Entry entry : shared) {
      if (entry.addresses().equals(addresses)) {
        ClientWire wire = entry.streams().ifOpen(() -> join.apply(entry));
        if (wire != null) {
          return wire;
        }
      }
    }
    Entry opened = open(use, Users.MANY);
    shared.add(opened);
    return join.apply(opened);
  }

  private Entry open(Use use, Users users) {
    SharedStreams streams =
        SharedStreams.open(
            driver.aeron(), use.topology(), use.responseHost(), new FrameRejections(), users);
    return new Entry(addressesOf(use), streams, new ClientWire.Shared());
  }

  private static Addresses addressesOf(Use use) {
    return new Addresses(Channels.clientDestinations(use.topology()), use.responseHost());
  }

  /** Hands what has arrived on the shared streams to its recipients, and returns the amount. */
  public synchronized int poll() {
    int work = 0;
    for (int i = 0; i < shared.size(); i++) {
      work += shared.get(i).streams().poll(POLL_LIMIT);
    }
    return work;
  }
}
