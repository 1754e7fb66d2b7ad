package io.hotpair.engine.internal.lifeline;

import io.hotpair.transport.KeyRing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.agrona.CloseHelper;

/** The watchdog's end of all nodes' lifelines. One thread; waits for nothing. */
public final class Lifelines implements AutoCloseable {
  /** An end is heard this much late at most; each look costs a system call for each node. */
  private static final long LOOK_NS = TimeUnit.MICROSECONDS.toNanos(200);

  /** Who comes is heard this much late at most. */
  static final long ACCEPT_NS = TimeUnit.MILLISECONDS.toNanos(10);

  /** Many more than nodes: who connects and says nothing must not keep nodes out. */
  private static final int MOST = 128;

  private final ServerSocketChannel listener;
  private final long clusterId;
  private final LifelineHandler handler;

  /** Null without keys. */
  private final KeyRing keys;

  private final List<Visitor> visitors = new ArrayList<>();
  private long lookedAtNs;
  private long acceptedAtNs;

  private Lifelines(
      ServerSocketChannel listener, long clusterId, KeyRing keys, LifelineHandler handler) {
    this.keys = keys;
    this.listener = listener;
    this.clusterId = clusterId;
    this.handler = handler;
  }

  /**
   * Begins to listen; the keys are null if nodes do not sign.
   *
   * @throws IOException if the address cannot be used.
   */
  public static Lifelines listen(
      InetSocketAddress address, long clusterId, KeyRing keys, LifelineHandler handler)
      throws IOException {
    ServerSocketChannel listener = ServerSocketChannel.open();
    try {
      listener.configureBlocking(false);
      listener.bind(address);
      return new Lifelines(listener, clusterId, keys, handler);
    } catch (IOException | RuntimeException e) {
      CloseHelper.quietClose(listener);
      throw e;
    }
  }

  /** Looks, if it is time to, who has come and who has gone. */
  public void poll(long nowNs) {
    if (nowNs - lookedAtNs < LOOK_NS) {
      return;
    }
    lookedAtNs = nowNs;
    if (nowNs - acceptedAtNs >= ACCEPT_NS) {
      acceptedAtNs = nowNs;
      accept();
    }
    for (int i = visitors.size() - 1; i >= 0; i--) {
      look(i);
    }
  }

  private void accept() {
    SocketChannel channel = null;
    try {
      channel = listener.accept();
      if (channel == null) {
        return;
      }
      if (visitors.size() == MOST) {
        leaveOne();
      }
      channel.configureBlocking(false);
      keepAlive(channel);
      visitors.add(new Visitor(channel));
      handler.onConnection(channel);
    } catch (IOException e) {
      // It has gone again, or this process has no file left for it: patience does without.
      CloseHelper.quietClose(channel);
    }
  }

  /** The first who has not said who he is: strangers must not cost a node its lifeline. */
  private void leaveOne() {
    int leaving = 0;
    for (int i = visitors.size() - 1; i >= 0; i--) {
      leaving = visitors.get(i).isKnown ? leaving : i;
    }
    visitors.remove(leaving).close();
  }

  private static void keepAlive(SocketChannel channel) throws IOException {
    channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    if (channel.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
      channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KeepAlive.IDLE_S);
      channel.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KeepAlive.INTERVAL_S);
      channel.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, KeepAlive.COUNT);
    }
  }

  private void look(int index) {
    Visitor visitor = visitors.get(index);
    boolean wasKnown = visitor.isKnown;
    boolean isThere = visitor.look();
    if (!isThere) {
      visitors.remove(index);
      visitor.close();
    }
    if (visitor.isLost) {
      // Its host or the link is gone, which says nothing of the process: its silence does.
      return;
    }
    if (visitor.isKnown && (!wasKnown || !isThere) && isNewest(visitor, index)) {
      handler.onLifeline(visitor.nodeId(), Hello.incarnation(visitor.said), isThere);
    }
  }

  /** A node that connects again may be heard before its former connection's end is. */
  private boolean isNewest(Visitor visitor, int index) {
    for (int i = index; i < visitors.size(); i++) {
      Visitor other = visitors.get(i);
      if (other != visitor && other.isKnown && other.nodeId() == visitor.nodeId()) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(visitors);
    visitors.clear();
    CloseHelper.quietClose(listener);
  }

  /** Somebody who has connected to the watchdog, and is known once he has said who he is. */
  private final class Visitor implements AutoCloseable {
    private final SocketChannel channel;
    private final ByteBuffer said;
    private final ByteBuffer number = ByteBuffer.allocate(Hello.NUMBER_LENGTH);
    private final int length;
    private boolean isKnown;

    /** Whether the connection broke, instead of being closed by his system. */
    private boolean isLost;

    /** With keys he is told at once for what number to sign. */
    Visitor(SocketChannel channel) throws IOException {
      this.channel = channel;
      length = keys == null ? Hello.LENGTH : Hello.SIGNED_LENGTH;
      said = ByteBuffer.allocateDirect(length + 1);
      if (keys != null) {
        new SecureRandom().nextBytes(number.array());
        channel.write(number.duplicate());
      }
    }

    /** Reads what there is; false once he has gone, or says what no node says. */
    boolean look() {
      try {
        boolean isThere = channel.read(said) >= 0;
        boolean isSilent = said.position() < length;
        isKnown =
            said.position() == length
                && (isKnown
                    || (Hello.isSound(said, clusterId)
                        && (keys == null || Hello.isSigned(said, number, keys))));
        return isThere && (isSilent || isKnown);
      } catch (IOException e) {
        isLost = true;
        return false;
      }
    }

    int nodeId() {
      return Hello.nodeId(said);
    }

    @Override
    public void close() {
      CloseHelper.quietClose(channel);
    }
  }
}
