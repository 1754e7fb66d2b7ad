package io.hotpair.gateway;

import io.hotpair.gateway.access.LoginReader;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a connection's first packets, and no byte after the Login Request. */
final class LoginRequestReader implements LoginReader<LoginRequest> {
  /** Limits what an unauthenticated peer may send, including heartbeats and Debug packets. */
  private static final int MAX_BYTES = 1024;

  private final Set<String> users;
  private final ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES).limit(Soup.HEADER_LENGTH);

  /** The index of the current packet. */
  private int start;

  LoginRequestReader(Set<String> users) {
    this.users = users;
  }

  @Override
  public @Nullable LoginRequest read(ByteChannel channel) throws IOException {
    while (fill(channel)) {
      int payload = start + Soup.HEADER_LENGTH;
      int end = start + Short.BYTES + bytes.getChar(start);
      byte type = bytes.get(start + Short.BYTES);
      boolean isLogin = type == Soup.LOGIN_REQUEST || type == Soup.EXCLUSIVE_LOGIN_REQUEST;
      boolean isAllowed = isLogin || type == Soup.DEBUG || type == Soup.CLIENT_HEARTBEAT;
      if (!isAllowed || end < payload || end + Soup.HEADER_LENGTH > MAX_BYTES) {
        throw new ProtocolException(
            "its first bytes are not a SoupBinTCP Login Request; check that both sides or neither"
                + " use TLS");
      }
      if (bytes.limit() < end) {
        bytes.limit(end);
      } else if (isLogin) {
        return LoginRequest.parse(
            type,
            new String(bytes.array(), payload, end - payload, StandardCharsets.US_ASCII),
            users);
      } else {
        start = end;
        bytes.limit(end + Soup.HEADER_LENGTH);
      }
    }
    return null;
  }

  private boolean fill(ByteChannel channel) throws IOException {
    while (bytes.hasRemaining()) {
      int count = channel.read(bytes);
      if (count < 0) {
        throw new EOFException("it closed the connection before its login");
      }
      if (count == 0) {
        return false;
      }
    }
    return true;
  }
}
