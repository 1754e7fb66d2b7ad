package io.hotpair.gateway;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The constants of SoupBinTCP 4.0. A packet is a big-endian length, a type and a payload. */
final class Soup {
  static final byte DEBUG = '+';
  static final byte LOGIN_ACCEPTED = 'A';
  static final byte LOGIN_REJECTED = 'J';
  static final byte SEQUENCED_DATA = 'S';
  static final byte SERVER_HEARTBEAT = 'H';
  static final byte END_OF_SESSION = 'Z';
  static final byte LOGIN_REQUEST = 'L';
  static final byte UNSEQUENCED_DATA = 'U';
  static final byte CLIENT_HEARTBEAT = 'R';
  static final byte LOGOUT_REQUEST = 'O';

  // Hotpair's own packets, which only a client with an exclusive login sends or receives.
  static final byte EXCLUSIVE_LOGIN_REQUEST = 'X';
  static final byte LOGIN_CHALLENGE = 'Q';
  static final byte LOGIN_CONFIRMATION = 'Y';

  // Hotpair's own packets for queries. Only a client that sends the first receives the second.
  static final byte QUERY = 'I';
  static final byte QUERY_ANSWER = 'D';

  static final byte NOT_AUTHORIZED = 'A';
  static final byte SESSION_NOT_AVAILABLE = 'S';

  static final int HEADER_LENGTH = Short.BYTES + 1;
  static final int MAX_PAYLOAD_LENGTH = 0xFFFF - 1;
  static final int MAX_PACKET_LENGTH = HEADER_LENGTH + MAX_PAYLOAD_LENGTH;

  static final int USER_LENGTH = 6;
  static final int PASSWORD_LENGTH = 10;
  static final int NUMBER_LENGTH = 20;

  private Soup() {}

  /** Encodes an infrequent packet, whose payload is ASCII text. */
  static byte[] packet(byte type, String payload) {
    byte[] bytes = payload.getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(HEADER_LENGTH + bytes.length)
        .putShort((short) (1 + bytes.length))
        .put(type)
        .put(bytes)
        .array();
  }
}
