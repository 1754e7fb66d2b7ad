package io.hotpair.gateway.access;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import org.agrona.CloseHelper;

/**
 * A non-blocking connection whose login has arrived.
 *
 * @param channel the plaintext, which is the socket itself without TLS
 */
public record Accepted<L extends Login>(ByteChannel channel, SocketChannel socket, L login) {
  private static final int UNREAD_BYTES = 4096;

  /** Returns the peer's IP address. */
  public String address() {
    return socket.socket().getInetAddress().getHostAddress();
  }

  /** Ends the output, with close_notify for TLS. Returns false if the call must be repeated. */
  public boolean shutdownOutput() throws IOException {
    if (channel instanceof EncryptedChannel encrypted && !encrypted.sendCloseNotify()) {
      return false;
    }
    socket.shutdownOutput();
    return true;
  }

  /** Sends a short last message, and closes the connection. */
  public void refuse(byte[] message) {
    try {
      channel.write(ByteBuffer.wrap(message));
      // Unread input would turn the close into a reset, which can overtake the message.
      socket.read(ByteBuffer.allocate(UNREAD_BYTES));
    } catch (IOException e) {
      // The peer has left, so nobody needs the message.
    } finally {
      CloseHelper.quietCloseAll(channel, socket);
    }
  }
}
