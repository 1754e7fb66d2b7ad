package io.hotpair.engine.process;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.agrona.DirectBuffer;

/**
 * Writes frames to a file, each behind its length: operations as {@code --operations} plays them,
 * or a snapshot.
 */
public final class FrameWriter implements AutoCloseable {
  private final DataOutputStream out;

  /** The file is closed with this. */
  public FrameWriter(OutputStream file) {
    out = new DataOutputStream(new BufferedOutputStream(file));
  }

  public void write(DirectBuffer buffer, int offset, int length) throws IOException {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    out.writeInt(length);
    out.write(bytes);
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
