package io.hotpair.engine.process;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.agrona.DirectBuffer;

/**
 * Writes length-prefixed frames to a file. This format is used for {@code --operations} files and
 * for snapshots.
 */
public final class FrameWriter implements AutoCloseable {
  private final DataOutputStream out;

  /** Creates a writer. Closing the writer closes the stream. */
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
