package io.hotpair.gateway.access;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import tlschannel.ServerTlsChannel;
import tlschannel.TlsChannel;
import tlschannel.TlsChannelFlowControlException;

/**
 * TLS over a non-blocking socket, with the contract of the socket: a call transfers what it can,
 * possibly nothing, and the caller passes the unwritten bytes again.
 */
final class EncryptedChannel implements ByteChannel {
  private static final int MAX_SOCKET_READS_PER_CALL = 8;

  /**
   * tls-channel reads until it has plaintext. A peer that streams records without any would keep
   * the calling thread forever, so the socket appears empty after a few reads.
   */
  private final class ReadLimitedSocket implements ByteChannel {
    @Override
    public int read(ByteBuffer buffer) throws IOException {
      return socketReadsLeft-- > 0 ? socket.read(buffer) : 0;
    }

    @Override
    public int write(ByteBuffer buffer) throws IOException {
      if (lastBytes == null) {
        return socket.write(buffer);
      }
      int count = buffer.remaining();
      lastBytes =
          ByteBuffer.allocate(lastBytes.remaining() + count).put(lastBytes).put(buffer).flip();
      return count;
    }

    @Override
    public boolean isOpen() {
      return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private final ByteChannel socket;
  private final TlsChannel tls;
  private int socketReadsLeft;

  /** Bytes that are already encrypted, but that the caller will pass again: 0 or 1. */
  private int heldBack;

  /** The unsent part of close_notify, or null until {@link #sendCloseNotify} is called. */
  private @Nullable ByteBuffer lastBytes;

  EncryptedChannel(ByteChannel socket, Tls server) {
    this.socket = socket;
    tls =
        ServerTlsChannel.newBuilder(new ReadLimitedSocket(), server.context())
            .withEngineFactory(context -> server.newEngine())
            .build();
  }

  SSLSession session() {
    return tls.getSslEngine().getSession();
  }

  /** Returns false if a client certificate is required, and its common name is not this user. */
  boolean mayLogInAs(String user) throws IOException {
    SSLEngine engine = tls.getSslEngine();
    if (!engine.getNeedClientAuth()) {
      return true;
    }
    try {
      return new LdapName(engine.getSession().getPeerPrincipal().getName())
          .getRdns().stream()
              .filter(part -> part.getType().equalsIgnoreCase("CN"))
              .anyMatch(part -> String.valueOf(part.getValue()).equalsIgnoreCase(user));
    } catch (InvalidNameException e) {
      return false;
    }
  }

  @Override
  public int read(ByteBuffer buffer) throws IOException {
    socketReadsLeft = MAX_SOCKET_READS_PER_CALL;
    try {
      return tls.read(buffer);
    } catch (TlsChannelFlowControlException e) {
      return 0;
    }
  }

  /**
   * When the socket is full, tls-channel throws after it has consumed bytes, and keeps their last
   * record until the next write. The last consumed byte is therefore reported as unwritten: the
   * caller then writes again, and does not close the connection, until that record is sent.
   */
  @Override
  public int write(ByteBuffer buffer) throws IOException {
    if (!buffer.hasRemaining()) {
      return 0;
    }
    socketReadsLeft = MAX_SOCKET_READS_PER_CALL;
    int start = buffer.position();
    buffer.position(start + heldBack);
    try {
      tls.write(buffer);
      heldBack = 0;
    } catch (TlsChannelFlowControlException e) {
      heldBack = Math.min(1, buffer.position() - start);
      buffer.position(buffer.position() - heldBack);
    }
    return buffer.position() - start;
  }

  /**
   * Ends the output, and returns false if the call must be repeated. tls-channel tries only once to
   * write close_notify, so this class keeps the bytes until the socket has room.
   */
  boolean sendCloseNotify() throws IOException {
    if (lastBytes == null) {
      lastBytes = ByteBuffer.allocate(0);
      tls.shutdown();
    }
    socket.write(lastBytes);
    return !lastBytes.hasRemaining();
  }

  @Override
  public boolean isOpen() {
    return tls.isOpen();
  }

  /** Sends close_notify first, if the socket has room and TLS has not failed. */
  @Override
  public void close() throws IOException {
    tls.close();
  }
}
