package io.hotpair.transport.socket;

import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;

/** Tracks whether one socket of a media driver has data to read. */
final class ReadySocket {
  private final ReadySockets sockets;
  private final boolean isQuiet;
  private SelectionKey urgentKey;
  private SelectionKey quietKey;
  private boolean isReady;
  private boolean isCut;
  private int port;

  /**
   * Creates the state for one socket.
   *
   * @param sockets null if the driver has its own threads. The socket then always counts as ready.
   * @param isQuiet true if the socket's datagrams are never urgent.
   */
  ReadySocket(ReadySockets sockets, boolean isQuiet) {
    this.sockets = sockets;
    this.isQuiet = isQuiet;
  }

  /** Registers the socket with the selectors after the driver has opened it. */
  void onOpen(DatagramChannel channel) {
    if (sockets == null) {
      return;
    }
    port = channel.socket().getLocalPort();
    urgentKey = sockets.watchUrgent(channel, this);
    quietKey = sockets.watchQuiet(channel, this);
    sockets.onOpen(this);
  }

  /**
   * Deregisters the socket before the driver closes it. The port is released only after every
   * selector has dropped the socket.
   */
  void onClose() {
    if (urgentKey != null && urgentKey.isValid()) {
      sockets.onClose(this);
      urgentKey.cancel();
      quietKey.cancel();
      sockets.forget();
    }
  }

  int port() {
    return port;
  }

  boolean isQuiet() {
    return isQuiet;
  }

  /** Sets whether a datagram on this socket wakes the waiting thread. */
  void setUrgent(boolean isUrgent) {
    urgentKey.interestOps(isUrgent ? SelectionKey.OP_READ : 0);
    quietKey.interestOps(isUrgent ? 0 : SelectionKey.OP_READ);
  }

  void onReady() {
    isReady = true;
  }

  /** Sets whether all received datagrams are dropped, to simulate a partition. */
  void setCut(boolean value) {
    isCut = value;
  }

  /**
   * Records the result of a read.
   *
   * @param sender the datagram's source, or null if the socket was empty. An empty socket is not
   *     read again until it is ready.
   * @return the source, or null if the driver must not see the datagram.
   */
  InetSocketAddress onRead(InetSocketAddress sender) {
    isReady = sender != null;
    return isCut ? null : sender;
  }

  boolean isReady() {
    return isReady || sockets == null;
  }
}
