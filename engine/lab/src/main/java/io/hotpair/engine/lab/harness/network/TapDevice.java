package io.hotpair.engine.lab.harness.network;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import io.hotpair.engine.process.CommandException;

/**
 * A TAP device that connects one simulated host to the switch. Reading returns the frames that the
 * host sends, and writing delivers frames to the host. Not thread-safe.
 */
record TapDevice(String name, int descriptor) implements AutoCloseable {
  private static final String CLONE = "/dev/net/tun";
  private static final long SET_INTERFACE = 0x400454caL;
  private static final short TAP_WITHOUT_HEADER = 0x1002;
  private static final int REQUEST_LENGTH = 40;
  private static final int FLAGS_OFFSET = 16;

  /** Creates a device in the calling thread's namespace. Closing the device removes it. */
  static TapDevice create(String name) {
    int descriptor = LibC.opened(CLONE, LibC.READ_WRITE | LibC.NON_BLOCKING | LibC.CLOSE_ON_EXEC);
    Memory request = new Memory(REQUEST_LENGTH);
    request.clear();
    request.setString(0, name);
    request.setShort(FLAGS_OFFSET, TAP_WITHOUT_HEADER);
    if (LibC.ioctl(descriptor, SET_INTERFACE, request) < 0) {
      int error = Native.getLastError();
      LibC.close(descriptor);
      throw new CommandException("cannot make the TAP device " + name + " (error " + error + ")");
    }
    return new TapDevice(name, descriptor);
  }

  /** Reads the next frame and returns its length. Returns 0 or less if no frame is available. */
  int read(Pointer into, int capacity) {
    return (int) LibC.read(descriptor, into, capacity);
  }

  /** Writes a frame. If the queue is full, the frame is dropped, as on a real link. */
  void write(Pointer frame, int length) {
    LibC.write(descriptor, frame, length);
  }

  @Override
  public void close() {
    LibC.close(descriptor);
  }
}
