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
 *
 * <p>An optional destination may decline the stream ({@link DeclinedStreams}). It then gets one
 * datagram a second, and its reply shows whether it still declines.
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

  /** How long a destination gets no bursts after the kernel has refused one. Routes can change. */
  static final long REFUSAL_NS = TimeUnit.SECONDS.toNanos(10);

  /** Exceeds the time for which a receiver keeps an image, so that no probe leaves a gap in one. */
  static final long PROBE_NS = TimeUnit.SECONDS.toNanos(1);

  /** The methods work like {@link SendingSocket#send}. */
  interface Sockets {
    /** Uses the socket on which the receivers' replies are read. */
    int sendShared(ByteBuffer bytes, int segmentLength, InetSocketAddress to) throws IOException;

    /**
     * Uses a socket whose buffer holds only the datagrams for the destination with this index.
     * Former addresses share the index -1.
     */
    int sendSeparately(int index, ByteBuffer bytes, int segmentLength, InetSocketAddress to)
        throws IOException;
  }

  private static final class Destination {
    /** The host's name, or null if the host is given as an address. */
    private final String name;

    private final InetSocketAddress address;
    private final boolean isGroup;
    private final boolean isOptional;
    private boolean hasDeclined;
    private long probedNs;
    private long heardNs;
    private boolean isFailing;
    private long failingSinceNs;
    private long retryNs;
    private long slowUntilNs;
    private final long sinceNs;

    private long noBurstsUntilNs;

    /** The name's previous address, which also gets the datagrams, or null. */
    private Destination former;

    private Destination(String name, InetSocketAddress address, boolean isOptional, long nowNs) {
      this.name = name;
      this.isOptional = isOptional;
      this.address = address;
      isGroup = !address.isUnresolved() && address.getAddress().isMulticastAddress();
      sinceNs = nowNs;
      heardNs = nowNs - SILENCE_NS;
      slowUntilNs = nowNs;
      noBurstsUntilNs = nowNs;
    }

    private boolean takesBursts(long nowNs) {
      return !isFailing && !isSilent(nowNs) && nowNs - noBurstsUntilNs >= 0;
    }

    private boolean takeProbe(long nowNs) {
      boolean isDue = nowNs - probedNs >= PROBE_NS;
      if (isDue) {
        probedNs = nowNs;
      }
      return isDue;
    }

    private void suspendBursts(long untilNs) {
      if (untilNs - noBurstsUntilNs > 0) {
        noBurstsUntilNs = untilNs;
      }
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
  void add(String endpoint, InetSocketAddress address, boolean isOptional, long nowNs) {
    String host = endpoint.substring(0, endpoint.lastIndexOf(':'));
    String name = HostEndpoints.isLiteral(host) ? null : host;
    destinations.add(new Destination(name, address, isOptional, nowNs));
  }

  /** Returns false if no destination has room. A send error counts as a lost datagram. */
  boolean send(ByteBuffer datagram, long nowNs) {
    int start = datagram.position();
    boolean isWanted = false;
    boolean isSent = false;
    for (int i = 0; i < destinations.size(); i++) {
      for (Destination to = destinations.get(i); to != null; to = to.former) {
        if (!to.hasDeclined) {
          isWanted = true;
          isSent |= sendTo(to, datagram, nowNs);
        } else if (DatagramKind.isData(DatagramKind.at(datagram, start)) && to.takeProbe(nowNs)) {
          sendTo(to, datagram, nowNs);
        }
        datagram.position(start);
      }
    }
    return isSent || !isWanted;
  }

  /** Returns whether any destination would get a burst in one call. */
  boolean takeBursts(long nowNs) {
    for (int i = 0; i < destinations.size(); i++) {
      if (destinations.get(i).takesBursts(nowNs)) {
        return true;
      }
    }
    return false;
  }

  /** Like {@link #send(ByteBuffer, long)}, for all datagrams of a burst. */
  boolean send(Segments burst, long nowNs) {
    boolean isWanted = false;
    boolean isSent = false;
    for (int i = 0; i < destinations.size(); i++) {
      for (Destination to = destinations.get(i); to != null; to = to.former) {
        if (!to.hasDeclined) {
          isWanted = true;
          isSent |= sendTo(to, burst, nowNs);
        } else if (to.takeProbe(nowNs)) {
          sendTo(to, burst.datagram(0), nowNs);
        }
      }
    }
    return isSent || !isWanted;
  }

  private boolean sendTo(Destination to, Segments burst, long nowNs) {
    if (burst.count() > 1 && to.takesBursts(nowNs)) {
      try {
        return write(to, burst.padded(), burst.segmentLength(), nowNs) > 0;
      } catch (PortUnreachableException e) {
        return false;
      } catch (IOException e) {
        to.suspendBursts(nowNs + REFUSAL_NS); // single sends report any other cause
      }
    }
    boolean isSent = false;
    for (int i = 0; i < burst.count(); i++) {
      isSent |= sendTo(to, burst.datagram(i), nowNs);
    }
    return isSent;
  }

  private boolean sendTo(Destination to, ByteBuffer datagram, long nowNs) {
    if (to.address.isUnresolved() || (to.isFailing && nowNs - to.retryNs < 0)) {
      return true;
    }
    try {
      int bytes = write(to, datagram, 0, nowNs);
      to.isFailing = false;
      return bytes > 0;
    } catch (PortUnreachableException e) {
      return false; // about an earlier datagram to a client that has exited
    } catch (IOException e) {
      if (!to.isFailing) {
        to.failingSinceNs = nowNs;
      }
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
  private int write(Destination to, ByteBuffer datagram, int segmentLength, long nowNs)
      throws IOException {
    if ((destinations.size() == 1 && destinations.get(0).former == null)
        || !DatagramKind.isData(DatagramKind.at(datagram, datagram.position()))) {
      return sockets.sendShared(datagram, segmentLength, to.address);
    }
    int bytes =
        nowNs - to.slowUntilNs < 0 ? 0 : sockets.sendShared(datagram, segmentLength, to.address);
    if (bytes == 0) {
      bytes = sockets.sendSeparately(destinations.indexOf(to), datagram, segmentLength, to.address);
      if (bytes == 0) {
        to.slowUntilNs = nowNs + SLOW_NS;
      }
    }
    return bytes;
  }

  /** A multicast group gets bursts only while all of its receivers accept padding. */
  void onStatusMessage(InetSocketAddress source, boolean isPaddingAccepted, long nowNs) {
    for (int i = 0; i < destinations.size(); i++) {
      for (Destination to = destinations.get(i); to != null; to = to.former) {
        if (to.address.equals(source) || to.isGroup) {
          to.heardNs = nowNs;
          if (!isPaddingAccepted) {
            to.suspendBursts(nowNs + IdleSignals.TIMEOUT_NS);
          }
        }
      }
    }
  }

  /** Notes whether a receiver wants to decline the stream, and returns whether it may and does. */
  boolean onDemand(InetSocketAddress source, boolean isDeclining, long nowNs) {
    boolean hasDeclined = false;
    for (int i = 0; i < destinations.size(); i++) {
      for (Destination to = destinations.get(i); to != null; to = to.former) {
        if (to.isOptional && to.address.equals(source)) {
          if (!to.hasDeclined) {
            to.probedNs = nowNs;
          }
          to.hasDeclined = isDeclining;
          hasDeclined = isDeclining;
        }
      }
    }
    return hasDeclined;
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
    var target = new InetSocketAddress(address, known.address.getPort());
    var moved = new Destination(known.name, target, known.isOptional, nowNs);
    Destination replying = known.isSilent(nowNs) ? known.former : known;
    if (known.former != null && known.former.address.equals(moved.address)) {
      moved.heardNs = known.former.heardNs;
      moved.noBurstsUntilNs = known.former.noBurstsUntilNs;
    }
    known.former = null;
    moved.former = replying == null || replying.address.equals(moved.address) ? null : replying;
    return moved;
  }
}
