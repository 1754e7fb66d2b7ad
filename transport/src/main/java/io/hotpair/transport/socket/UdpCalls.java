package io.hotpair.transport.socket;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.nio.channels.DatagramChannel;
import java.util.Objects;
import org.agrona.LangUtil;
import org.jspecify.annotations.Nullable;

/**
 * The system calls for UDP offloads, which Java lacks. They need 64-bit Linux, JNA's native library
 * and the export of {@code sun.nio.ch}. Without any of these, a call moves one datagram (N4).
 */
final class UdpCalls {
  static final int SOL_UDP = 17;

  /** Makes the kernel split each send into datagrams of the given length. Linux 4.18 has it. */
  static final int UDP_SEGMENT = 103;

  /** Lets one read return consecutive datagrams of one sender. Linux 5.0 has it. */
  static final int UDP_GRO = 104;

  /** The value of a socket that these calls cannot use. */
  static final int NO_DESCRIPTOR = -1;

  private static final @Nullable Method DESCRIPTOR_OF = link();

  /** The JDK's native method for recvfrom(2), or null if this JDK does not reveal it. */
  private static final @Nullable MethodHandle RECEIVE = findReceive();

  private UdpCalls() {}

  private static native int setsockopt(int socket, int level, int name, int[] value, int length);

  private static native int getsockopt(int socket, int level, int name, int[] value, int[] length);

  /** Returns the number of bytes, or a negative number if there is no datagram. */
  static native long recvmsg(int socket, long message, int flags);

  private static @Nullable Method link() {
    try {
      // Without Hotpair's JVM options, the JDK would warn about loading JNA.
      if (!Object.class.getModule().isExported("sun.nio.ch", UdpCalls.class.getModule())
          || !Platform.isLinux()
          || !Platform.is64Bit()) {
        return null;
      }
      Native.register(UdpCalls.class, "c");
      return Class.forName("sun.nio.ch.SelChImpl").getMethod("getFDVal");
    } catch (ReflectiveOperationException | Error e) { // JNA also throws plain errors
      return null;
    }
  }

  private static @Nullable MethodHandle findReceive() {
    try {
      Class<?> channel = Class.forName("sun.nio.ch.DatagramChannelImpl");
      MethodType type =
          MethodType.methodType(
              int.class, FileDescriptor.class, long.class, int.class, long.class, boolean.class);
      return MethodHandles.privateLookupIn(channel, MethodHandles.lookup())
          .findStatic(channel, "receive0", type);
    } catch (ReflectiveOperationException e) {
      return null;
    }
  }

  /** Returns what {@link #recvfrom} needs to read an open socket, or null if it cannot. */
  static @Nullable FileDescriptor fileOf(DatagramChannel socket) {
    try {
      return RECEIVE == null
          ? null
          : (FileDescriptor)
              Class.forName("sun.nio.ch.SelChImpl").getMethod("getFD").invoke(socket);
    } catch (ReflectiveOperationException e) {
      return null;
    }
  }

  /**
   * Like {@link #recvmsg}, but faster, and without control messages. {@link
   * DatagramChannel#receive} would allocate whenever the sender changes.
   *
   * @param source the address of {@link Sources#LENGTH} bytes for the sender's address.
   */
  static int recvfrom(FileDescriptor socket, long bytes, int capacity, long source) {
    try {
      return (int)
          Objects.requireNonNull(RECEIVE).invokeExact(socket, bytes, capacity, source, false);
    } catch (IOException e) {
      return -1; // an unconnected socket has no error that lasts
    } catch (Throwable e) {
      LangUtil.rethrowUnchecked(e);
      return -1;
    }
  }

  static boolean areAvailable() {
    return DESCRIPTOR_OF != null;
  }

  /** Returns an open socket's file descriptor, or {@link #NO_DESCRIPTOR}. */
  static int descriptorOf(DatagramChannel socket) {
    try {
      return DESCRIPTOR_OF == null ? NO_DESCRIPTOR : (int) DESCRIPTOR_OF.invoke(socket);
    } catch (ReflectiveOperationException e) {
      return NO_DESCRIPTOR;
    }
  }

  /** Returns whether the kernel knows an option. A sandbox may accept any, and ignore it. */
  static boolean hasOption(int socket, int name) {
    return socket != NO_DESCRIPTOR
        && getsockopt(socket, SOL_UDP, name, new int[1], new int[] {Integer.BYTES}) == 0;
  }

  /** Sets an option to the first element of an array. Returns false if the kernel refuses. */
  static boolean setOption(int socket, int name, int[] value) {
    return socket != NO_DESCRIPTOR && setsockopt(socket, SOL_UDP, name, value, Integer.BYTES) == 0;
  }
}
