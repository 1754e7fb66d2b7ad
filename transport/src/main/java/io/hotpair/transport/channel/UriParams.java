package io.hotpair.transport.channel;

/**
 * Builds the start of a channel URI from the {@link DriverSettings} for a kind of stream.
 * Parameters in the URI also apply to an external driver. Immutable.
 */
final class UriParams {
  private final Topology topology;

  UriParams(Topology topology) {
    this.topology = topology;
  }

  String sender(StreamKind kind, boolean toMany) {
    return "aeron:udp?"
        + common(kind)
        + "|linger="
        + DriverSettings.PUBLICATION_LINGER_NS
        + "ns"
        + (toMany ? "|fc=max" : "");
  }

  /**
   * Returns the start of a subscription's URI. Aeron honors a NAK delay in the URI only for a
   * stream with one sender and one receiver.
   */
  static String receiver(StreamKind kind) {
    String nakDelay =
        kind == StreamKind.ANSWERS ? "nak-delay=" + DriverSettings.NAK_DELAY_NS + "ns|" : "";
    return "aeron:udp?" + nakDelay + "rejoin=true|reliable=" + (kind != StreamKind.CONTROL);
  }

  String ipcSender(StreamKind kind) {
    return "aeron:ipc?" + common(kind);
  }

  static String ipcReceiver(StreamKind kind) {
    return "aeron:ipc?rejoin=true|tether=" + (kind == StreamKind.ANSWERS);
  }

  private String common(StreamKind kind) {
    int termLength = DriverSettings.termLength(kind, topology);
    return "term-length="
        + termLength
        + "|mtu="
        + DriverSettings.mtuLength(topology.mtuLength(), termLength)
        + "|sparse=true";
  }
}
