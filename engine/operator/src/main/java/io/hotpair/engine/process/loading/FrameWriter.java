package io.hotpair.engine.process.loading;

import io.hotpair.engine.flow.Query;
import io.hotpair.engine.flow.SenderList;
import io.hotpair.engine.service.Sender;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes length-prefixed frames to a file. This format is used for {@code --operations} files and
 * for snapshots.
 */
public final class FrameWriter implements AutoCloseable {
  private final DataOutputStream out;
  private Sender sender = Sender.ANONYMOUS;

  /** Creates a writer. Closing the writer closes the stream. */
  public FrameWriter(OutputStream file) {
    out = new DataOutputStream(new BufferedOutputStream(file));
  }

  /** Writes an operation, after its sender if that has changed. */
  public void write(Sender from, DirectBuffer buffer, int offset, int length) throws IOException {
    changeSender(from);
    write(buffer, offset, length);
  }

  public void write(List<Query> queries) throws IOException {
    for (Query query : queries) {
      changeSender(query.sender());
      out.writeInt(Query.MARKER);
      write(new UnsafeBuffer(query.bytes()), 0, query.bytes().length);
    }
  }

  public void write(DirectBuffer buffer, int offset, int length) throws IOException {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    out.writeInt(length);
    out.write(bytes);
  }

  private void changeSender(Sender from) throws IOException {
    if (!from.equals(sender)) {
      writeSender(from);
    }
  }

  /** Names the sender of the following operations, even if it has not changed. */
  public void writeSender(Sender from) throws IOException {
    sender = from;
    out.writeInt(SenderList.MARKER);
    for (String text : List.of(from.name(), from.clientKey())) {
      out.writeByte(text.length());
      out.writeBytes(text);
    }
  }

  /** Ends the last sender, so that the operations of an appended file do not inherit it. */
  @Override
  public void close() throws IOException {
    try (out) {
      changeSender(Sender.ANONYMOUS);
    }
  }
}
