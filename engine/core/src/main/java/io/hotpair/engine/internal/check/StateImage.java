package io.hotpair.engine.internal.check;

import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The frames of a snapshot in a temporary file, because a state may fill most of the heap. */
final class StateImage {
  private final Path file;
  private final ByteCounts byteCounts = new ByteCounts();
  private long frames;

  StateImage(Path file, Consumer<SnapshotOutput> writer) throws IOException {
    this.file = file;
    try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      writer.accept((buffer, offset, length) -> add(out, buffer, offset, length));
    }
  }

  private void add(DataOutputStream out, DirectBuffer buffer, int offset, int length) {
    byte[] frame = new byte[length];
    buffer.getBytes(offset, frame);
    byteCounts.add(buffer, offset, length);
    frames++;
    try {
      out.writeInt(length);
      out.write(frame);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void readInto(Consumer<SnapshotInput> reader) throws IOException {
    try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      long[] left = {frames};
      reader.accept(handler -> {
        if (left[0] == 0) {
          return false;
        }
        left[0]--;
        byte[] frame = next(in);
        handler.frame(new UnsafeBuffer(frame), 0, frame.length);
        return true;
      });
    }
  }

  private static byte[] next(DataInputStream in) {
    try {
      return in.readNBytes(in.readInt());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ignores the order of the bytes, because a hash map's order depends on its history. */
  boolean hasSameBytesAs(StateImage other) {
    return byteCounts.isSameAs(other.byteCounts);
  }

  long length() {
    return byteCounts.total();
  }

  void delete() throws IOException {
    Files.delete(file);
  }
}
