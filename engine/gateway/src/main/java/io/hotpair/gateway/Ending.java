package io.hotpair.gateway;

import java.io.ByteArrayOutputStream;

/** Why a connection ends. The client receives the cause and the remedy in a Debug packet. */
record Ending(Code code, String text) {
  private static final int MAX_TEXT_LENGTH = 500;

  /** The longest result of {@link #packets}. */
  static final int MAX_LENGTH = MAX_TEXT_LENGTH + 2 * Soup.HEADER_LENGTH + 1;

  enum Code {
    HISTORY_DIFFERS(true),
    SESSION_REFUSED(true),
    SUBSCRIPTION_STOPPED(true),
    CLOSED_BY_SERVICE(true),
    ACCESS_REVOKED(true),
    SEQUENCE_GAP(true),
    NUMBER_REUSED(true),
    OPERATION_TOO_LONG(true),
    PROTOCOL_ERROR(true),
    /**
     * Not final, because the other login may be a delayed attempt of the same client. If another
     * client has taken over, the next login is rejected.
     */
    FENCED(false),
    CLUSTER_UNAVAILABLE(false),
    GATEWAY_FULL(false),
    CLIENT_SILENT(false),
    SLOW_READER(false),
    LOGOUT(false),
    DISCONNECTED(false);

    /** Whether the same login would fail again, so that the client must not simply reconnect. */
    private final boolean isFinal;

    Code(boolean isFinal) {
      this.isFinal = isFinal;
    }
  }

  /** Returns a connection's last packets. */
  byte[] packets(boolean isAccepted) {
    String line = toString();
    ByteArrayOutputStream packets = new ByteArrayOutputStream();
    packets.writeBytes(
        Soup.packet(Soup.DEBUG, line.substring(0, Math.min(line.length(), MAX_TEXT_LENGTH))));
    if (code.isFinal) {
      packets.writeBytes(
          isAccepted
              ? Soup.packet(Soup.END_OF_SESSION, "")
              : Soup.packet(Soup.LOGIN_REJECTED, Character.toString(Soup.SESSION_NOT_AVAILABLE)));
    }
    return packets.toByteArray();
  }

  @Override
  public String toString() {
    return code + ": " + text;
  }
}
