package io.hotpair.transport.socket;

import io.aeron.CommonContext;
import io.aeron.driver.NameResolver;
import io.hotpair.transport.channel.HostEndpoints;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Sends a socket's datagrams to each of its destinations. Use it only on the sender thread. It
 * allocates only when an address changes.
 *
 * <p>Aeron's own list is not used, for two reasons. After a send error for one host, it repeats the
 * datagram for ever, which stops the stream for all hosts (N1). And it resolves a name again only
 * after 5 s of silence, which never comes if another cluster has inherited the old address.
 */
final class Destinations {
  /** Longer than the interval between the status messages of an idle receiver. */
  static final long SILENCE_NS = IdleSignals.INTERVAL_NS + TimeUnit.MILLISECONDS.toNanos(500);

  /**
   * A failing destination is skipped for up to this long, because each attempt costs an exception.
   */
  static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

  /** How long a destination stays off the shared socket after its own socket was full. */
  static final long SLOW_NS = TimeUnit.SECONDS.toNanos(1);

  /** Longer than name servers disagree after a change, because of their caches. */
  static final long OVERLAP_NS = TimeUnit.MINUTES.toNanos(1);

  /** The methods return the number of bytes sent, which is 0 if the socket's buffer is full. */
  interface Sockets {
    /** Uses the socket on which the receivers' replies are read. */
    int sendShared(ByteBuffer datagram, InetSocketAddress to) throws IOException;

    /**
     * Uses a socket whose buffer holds only the datagrams for the destination with this index.
     * Former addresses share the index -1.
     */
    int sendSeparately(int index, ByteBuffer datagram, InetSocketAddress to) throws IOException;
  }

  private static final class Destination {
    /** The host's name, or null if the host is given as an address. */
    private final String name;

    private final InetSocketAddress address;
    private long heardNs;
    private boolean isFailing;
    private long failingSinceNs;
    private long retryNs;
    private long slowUntilNs;
    private final long sinceNs;

    /** The name's previous address, which also gets the datagrams, or null. */
    private Destination former;

    private Destination(String name, InetSocketAddress address, long nowNs) {
      this.name = name;
      this.address = address;
      sinceNs = nowNs;
      heardNs = nowNs - SILENCE_NS;
      slowUntilNs = nowNs;
    }

    private boolean isSilent(long nowNs) {
      return nowNs - heardNs >= SILENCE_NS;
    }
  }

  private final List<Destination> destinations = new ArrayList<>();
  private final Sockets sockets;
  private final NameResolver resolver;
  private final PathWarnings warnings;

  /** The resolver must not block for a name that it has resolved before. */
  Destinations(Sockets sockets, NameResolver resolver, PathWarnings warnings) {
    this.sockets = sockets;
    this.resolver = resolver;
    this.warnings = warnings;
  }

  /** Adds a destination of the form host:port. */
  void add(String endpoint, InetSocketAddress address, long nowNs) {
    String host = endpoint.substring(0, endpoint.lastIndexOf(':'));
    destinations.add(new Destination(HostEndpoints.isLiteral(host) ? null : host, address, nowNs));
  }

  /** Returns false if no destination has room. A send error counts as a lost datagram. */
  boolean send(ByteBuffer datagram, long nowNs) {
    int start = datagram.position();
    boolean isSent = destinations.isEmpty();
    for (int i = 0; i < destinations.size(); i++) {
      for (Destination to = destinations.get(i); to != null; to = to.former) {
        isSent |= sendTo(to, datagram, nowNs);
        datagram.position(start);
      }
    }
    return isSent;
  }

  private boolean sendTo(Destination to, ByteBuffer datagram, long nowNs) {
    if (to.address.isUnresolved() || (to.isFailing && nowNs - to.retryNs < 0)) {
      return true;
    }
    try {
      int bytes = write(to, datagram, nowNs);
      to.isFailing = false;
      return bytes > 0;
    } catch (PortUnreachableException e) {
      return false; // about an earlier datagram to a client that has exited
    } catch (IOException e) {
      to.failingSinceNs = to.isFailing ? to.failingSinceNs : nowNs;
      to.isFailing = true;
      to.retryNs = nowNs + Math.min(MAX_PAUSE_NS, nowNs - to.failingSinceNs);
      warnings.onSendFailed(to.address, e);
      return true;
    }
  }

  /**
   * Datagrams that wait for a throttled or dead host can fill the shared socket's buffer. Only data
   * may avoid that socket, because a receiver replies to the source of the setup frame.
   */
  private int write(Destination to, ByteBuffer datagram, long nowNs) throws IOException {
    if ((destinations.size() == 1 && destinations.get(0).former == null)
        || !DatagramKind.isData(DatagramKind.at(datagram, datagram.position()))) {
      return sockets.sendShared(datagram, to.address);
    }
    int bytes = nowNs - to.slowUntilNs < 0 ? 0 : sockets.sendShared(datagram, to.address);
    if (bytes == 0) {
      bytes = sockets.sendSeparately(destinations.indexOf(to), datagram, to.address);
      to.slowUntilNs = bytes == 0 ? nowNs + SLOW_NS : to.slowUntilNs;
    }
    return bytes;
  }

  void onStatusMessage(InetSocketAddress source, long nowNs) {
    for (int i = 0; i < destinations.size(); i++) {
      for (Destination to = destinations.get(i); to != null; to = to.former) {
        if (to.address.equals(source)) {
          to.heardNs = nowNs;
        }
      }
    }
  }

  /** Moves each destination to the address that its name has now. */
  void followNames(long nowNs) {
    for (int i = 0; i < destinations.size(); i++) {
      if (destinations.get(i).name != null) {
        destinations.set(i, follow(destinations.get(i), nowNs));
      }
    }
  }

  /**
   * A wrong or stale answer of the name server must not cut a working path. An old address that
   * still replies is therefore given up only for a new one that has lasted, and replies too.
   */
  private Destination follow(Destination known, long nowNs) {
    boolean hasLasted = nowNs - known.sinceNs >= OVERLAP_NS;
    if (known.former != null
        && !known.isSilent(nowNs)
        && (hasLasted || known.former.isSilent(nowNs))) {
      known.former = null;
    }
    InetAddress address = resolver.resolve(known.name, CommonContext.ENDPOINT_PARAM_NAME, true);
    if (address == null || address.equals(known.address.getAddress())) {
      return known;
    }
    var moved =
        new Destination(known.name, new InetSocketAddress(address, known.address.getPort()), nowNs);
    Destination replying = known.isSilent(nowNs) ? known.former : known;
    if (known.former != null && known.former.address.equals(moved.address)) {
      moved.heardNs = known.former.heardNs;
    }
    known.former = null;
    moved.former = replying == null || replying.address.equals(moved.address) ? null : replying;
    return moved;
  }
}
