package io.hotpair.transport.channel;

import java.io.IOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;

/**
 * Finds the system's limits on socket buffer sizes, by requesting a very large buffer and reading
 * back the result.
 */
public final class SocketLimits {
  private static final int PLENTY = 64 << 20;
  private static final int ALWAYS_ALLOWED = 128 << 10;

  private SocketLimits() {}

  public static int maxReceiveBufferLength() {
    return most(StandardSocketOptions.SO_RCVBUF);
  }

  public static int maxSendBufferLength() {
    return most(StandardSocketOptions.SO_SNDBUF);
  }

  private static int most(SocketOption<Integer> option) {
    try (DatagramChannel channel = DatagramChannel.open()) {
      channel.setOption(option, PLENTY);
      return channel.getOption(option);
    } catch (IOException e) {
      return ALWAYS_ALLOWED;
    }
  }
}
