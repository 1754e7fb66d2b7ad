package io.hotpair.engine.internal.liveness;

import io.hotpair.transport.keys.WireKey;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import javax.crypto.Mac;

/**
 * One liveness connection to the watchdog, and the thread that holds it open. The thread sends the
 * node's identity, and then waits for the connection to close.
 *
 * <p>The thread has a private file descriptor table. When the process is killed, the socket
 * therefore closes as soon as this thread ends, without waiting for the rest of the process. A
 * thread with a private table cannot load classes, so this thread runs only code that was loaded
 * beforehand.
 */
final class LivenessConnection implements Runnable {
  /** The state of the connection. */
  enum State {
    CONNECTING,
    HELD,
    /** The watchdog closed the connection, or the node released it. */
    ENDED,
    /** The connection could not be established. */
    FAILED,
    /** The operating system does not allow a thread to have a private file descriptor table. */
    REFUSED
  }

  private static final int FAMILY_4 = 2;
  private static final int FAMILY_6 = 10;
  private static final int NO_SOCKET = -1;

  /**
   * The socket's receive timeout, which limits how long the thread takes to notice a call of {@link
   * #release}.
   */
  private static final long LOOK_US = 100_000;

  /**
   * The number of retries while waiting for the watchdog's nonce, which makes one second in total.
   */
  private static final int NONCE_RETRIES = 9;

  private static final long CONNECT_US = 1_000_000;

  private final NativeBytes address;
  private final NativeBytes hello = new NativeBytes(Hello.SIGNED_LENGTH);
  private final NativeBytes isOn = number(1);
  private final NativeBytes keepIdle = number(KeepAlive.IDLE_S);
  private final NativeBytes keepInterval = number(KeepAlive.INTERVAL_S);
  private final NativeBytes keepCount = number(KeepAlive.COUNT);
  private final NativeBytes unconfirmed = number(KeepAlive.UNCONFIRMED_MS);
  private final NativeBytes lookTime = time(LOOK_US);
  private final NativeBytes connectTime = time(CONNECT_US);
  private final NativeBytes number = new NativeBytes(Hello.NONCE_LENGTH);
  private final ByteBuffer helloBytes = bytes(hello);
  private final ByteBuffer numberBytes = bytes(number);
  private final int family;

  /** The signing MAC, or null if no keys are configured. */
  private final Mac mac;

  private final long keyId;
  private volatile boolean isReleased;
  private volatile State state = State.CONNECTING;

  LivenessConnection(
      InetAddress host, int port, long clusterId, int nodeId, long incarnation, WireKey key) {
    family = host instanceof Inet6Address ? FAMILY_6 : FAMILY_4;
    address = addressOf(host, port);
    Hello.write(helloBytes, clusterId, nodeId, incarnation);
    mac = key == null ? null : key.newMac();
    keyId = key == null ? 0 : key.id();
  }

  private static ByteBuffer bytes(NativeBytes memory) {
    return memory.getByteBuffer(0, memory.size()).order(ByteOrder.BIG_ENDIAN);
  }

  private static NativeBytes number(int value) {
    NativeBytes number = new NativeBytes(Integer.BYTES);
    number.setInt(0, value);
    return number;
  }

  private static NativeBytes time(long micros) {
    NativeBytes time = new NativeBytes(2L * Long.BYTES);
    time.setLong(0, micros / 1_000_000);
    time.setLong(Long.BYTES, micros % 1_000_000);
    return time;
  }

  /**
   * Encodes an address as {@code struct sockaddr_in} (see ip(7)) or {@code sockaddr_in6} (see
   * ipv6(7)).
   */
  private static NativeBytes addressOf(InetAddress host, int port) {
    boolean isV6 = host instanceof Inet6Address;
    NativeBytes memory = new NativeBytes(isV6 ? 28 : 16);
    memory.setShort(0, (short) (isV6 ? FAMILY_6 : FAMILY_4));
    ByteBuffer bytes = bytes(memory);
    bytes.putShort(2, (short) port);
    bytes.position(isV6 ? 8 : 4);
    bytes.put(host.getAddress());
    if (isV6) {
      memory.setInt(24, ((Inet6Address) host).getScopeId());
    }
    return memory;
  }

  @Override
  public void run() {
    // Do a dry run to load all classes while that is still possible.
    hold(NO_SOCKET);
    if (!SocketCalls.takeOwnTable()) {
      state = State.REFUSED;
      return;
    }
    hold(SocketCalls.socket(family, SocketCalls.STREAM | SocketCalls.CLOSE_ON_EXEC, 0));
    // The socket closes with the descriptor table when this thread ends.
    state = state == State.HELD ? State.ENDED : State.FAILED;
  }

  private void hold(int socket) {
    boolean isSent =
        set(socket, SocketCalls.SOCKET_LEVEL, SocketCalls.KEEP_ALIVE, isOn)
            & set(socket, SocketCalls.TCP_LEVEL, SocketCalls.TCP_KEEP_IDLE, keepIdle)
            & set(socket, SocketCalls.TCP_LEVEL, SocketCalls.TCP_KEEP_INTERVAL, keepInterval)
            & set(socket, SocketCalls.TCP_LEVEL, SocketCalls.TCP_KEEP_COUNT, keepCount)
            & set(socket, SocketCalls.TCP_LEVEL, SocketCalls.TCP_USER_TIMEOUT, unconfirmed)
            & set(socket, SocketCalls.SOCKET_LEVEL, SocketCalls.RECEIVE_TIMEOUT, lookTime)
            & set(socket, SocketCalls.SOCKET_LEVEL, SocketCalls.SEND_TIMEOUT, connectTime)
            & SocketCalls.connect(socket, address, (int) address.size()) == 0
            & sendHello(socket);
    if (isSent) {
      state = State.HELD;
    }
    boolean isThere = isSent;
    do {
      // The watchdog sends nothing. A negative result is a timeout, and 0 is the end of the stream.
      isThere &= SocketCalls.recv(socket, number, 1, 0) < 0;
    } while (isThere && !isReleased);
  }

  /**
   * Sends the {@link Hello}. If signing keys are configured, first waits for the watchdog's nonce,
   * and signs the message together with that nonce.
   */
  private boolean sendHello(int socket) {
    int length = Hello.LENGTH;
    boolean receivedNonce = true;
    if (mac != null) {
      length = Hello.SIGNED_LENGTH;
      receivedNonce = receivedNonce(socket);
      Hello.sign(helloBytes, numberBytes, keyId, mac);
    }
    return receivedNonce & SocketCalls.send(socket, hello, length, SocketCalls.NO_SIGNAL) == length;
  }

  private boolean receivedNonce(int socket) {
    long read = SocketCalls.recv(socket, number, Hello.NONCE_LENGTH, SocketCalls.WAIT_ALL);
    for (int i = 0; i < NONCE_RETRIES && read < 0 && socket != NO_SOCKET; i++) {
      read = SocketCalls.recv(socket, number, Hello.NONCE_LENGTH, SocketCalls.WAIT_ALL);
    }
    return read == Hello.NONCE_LENGTH;
  }

  private static boolean set(int socket, int level, int option, NativeBytes value) {
    return SocketCalls.setsockopt(socket, level, option, value, (int) value.size()) == 0;
  }

  /** Closes the connection within 0.1 s. Thread-safe. */
  void release() {
    isReleased = true;
  }

  State state() {
    return state;
  }
}
