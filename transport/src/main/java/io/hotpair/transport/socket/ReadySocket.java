package io.hotpair.transport.socket;

import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;

/** Tracks whether one socket of a media driver has data to read. */
final class ReadySocket {
  /** After this many lone datagrams, the socket is read until it is empty, to notice a backlog. */
  private static final int UNCHECKED_READS = 7;

  private final ReadySockets sockets;
  private final boolean isQuiet;
  private SelectionKey urgentKey;
  private SelectionKey quietKey;
  private boolean isReady;
  private boolean isCut;
  private int port;
  private boolean isUrgent;

  /** The datagrams since the socket was last taken to be empty. */
  private long inARow;

  private int uncheckedReads;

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

  SelectableChannel channel() {
    return urgentKey.channel();
  }

  int port() {
    return port;
  }

  boolean isQuiet() {
    return isQuiet;
  }

  /** Sets whether a datagram on this socket wakes the waiting thread. */
  void setUrgent(boolean isUrgent) {
    this.isUrgent = isUrgent;
    urgentKey.interestOps(isUrgent ? SelectionKey.OP_READ : 0);
    quietKey.interestOps(isUrgent ? 0 : SelectionKey.OP_READ);
  }

  void onReady() {
    isReady = true;
  }

  /** See {@link ReadySockets#needsConductor}. */
  void onIrregularity(long nowNs) {
    if (sockets != null) {
      sockets.onIrregularity(nowNs);
    }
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
    if (sender == null) {
      if (inARow > 0) {
        uncheckedReads = inARow == 1 ? UNCHECKED_READS : 0;
      }
      inARow = 0;
      isReady = false;
    } else if (uncheckedReads > 0
        && inARow == 0
        && isUrgent
        && sockets.isExpectingLoneDatagrams()) {
      uncheckedReads--;
      isReady = false;
    } else {
      inARow++;
      isReady = true;
    }
    return isCut ? null : sender;
  }

  boolean isReady() {
    return isReady || sockets == null;
  }
}
