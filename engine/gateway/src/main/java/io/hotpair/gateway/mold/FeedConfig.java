package io.hotpair.gateway.mold;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.gateway.Addresses;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/** A feed's settings, checked. */
record FeedConfig(
    Settings settings,
    String stream,
    InetSocketAddress destination,
    int packetLength,
    int ratePerHost,
    InetSocketAddress requestAddress,
    List<Network> networks) {
  /** The addresses whose first bits are those of {@code base}. */
  record Network(InetAddress base, int bits) {
    boolean has(InetAddress address) {
      byte[] own = base.getAddress();
      byte[] other = address.getAddress();
      return own.length == other.length
          && new BigInteger(1, own).xor(new BigInteger(1, other)).bitLength()
              <= own.length * Byte.SIZE - bits;
    }
  }

  static FeedConfig of(Settings settings) {
    String stream = settings.get(Setting.FEED_STREAM);
    if (stream.startsWith("owner:")) {
      throw settings.refuse(
          Setting.FEED_STREAM,
          "an owner's outputs are private, and anyone can receive a feed. Name a public stream");
    }
    if (!stream.matches("[a-z][a-z0-9.-]{0,63}")) {
      throw settings.refuse(
          Setting.FEED_STREAM, "must be the name of a public stream, such as trades");
    }
    if (!settings.get(Setting.FEED_DESTINATION).matches(".+:[1-9][0-9]*")) {
      throw settings.refuse(
          Setting.FEED_DESTINATION, "must be an address and a port, such as 239.1.1.1:30001");
    }
    return new FeedConfig(
        settings,
        stream,
        Addresses.parse(settings, Setting.FEED_DESTINATION),
        settings.getInt(Setting.FEED_PACKET_LENGTH),
        settings.getInt(Setting.FEED_REQUEST_RATE_MAX),
        Addresses.parse(settings, Setting.FEED_REQUEST_LISTEN),
        Stream.of(settings.get(Setting.FEED_REQUEST_NETWORKS).strip().split("[,\\s]+", -1))
            .filter(entry -> !entry.isEmpty())
            .map(entry -> network(settings, entry))
            .toList());
  }

  private static Network network(Settings settings, String entry) {
    String[] parts = entry.split("/", 2);
    try {
      // Anything else would be looked up as a name, or read as a short form of an address.
      if (entry.matches("([0-9]+(\\.[0-9]+){3}|[0-9a-fA-F.]*:[0-9a-fA-F:.]*)(/[0-9]{1,3})?")) {
        InetAddress base = InetAddress.getByName(parts[0]);
        int all = base.getAddress().length * Byte.SIZE;
        int bits = parts.length == 1 ? all : Integer.parseInt(parts[1]);
        if (bits <= all) {
          return new Network(base, bits);
        }
      }
    } catch (UnknownHostException e) {
      // The refusal below names the entry.
    }
    throw settings.refuse(
        Setting.FEED_REQUEST_NETWORKS,
        "'" + entry + "' is neither an address nor a network such as 10.1.0.0/16");
  }

  boolean allows(InetAddress requester) {
    return networks.stream().anyMatch(network -> network.has(requester));
  }
}
