package io.hotpair.transport;

/**
 * Begins channel URIs with the parameters that {@link DriverSettings} chooses for each kind of
 * stream, so that they hold on an external driver as well. Immutable.
 */
final class UriParams {
  private final int mtuLength;
  private final int longestOperation;

  UriParams(int mtuLength, int longestOperation) {
    this.mtuLength = mtuLength;
    this.longestOperation = longestOperation;
  }

  String sender(StreamKind kind, boolean toMany) {
    return "aeron:udp?"
        + common(kind)
        + "|linger="
        + DriverSettings.PUBLICATION_LINGER_NS
        + "ns"
        + (toMany ? "|fc=max" : "");
  }

  /** Aeron takes a NAK delay from a channel only where one sender has one receiver. */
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
    int termLength = DriverSettings.termLength(kind, longestOperation);
    return "term-length="
        + termLength
        + "|mtu="
        + DriverSettings.mtuLength(mtuLength, termLength)
        + "|sparse=true";
  }
}
