package io.hotpair.engine.lab.check;

import io.hotpair.engine.process.loading.FrameWriter;
import io.hotpair.engine.service.SnapshotOutput;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import org.agrona.DirectBuffer;

/**
 * Writes the frames of a snapshot to a file, and computes their fingerprint.
 *
 * <p>Equal states may be written in different orders, because the iteration order of a hash map
 * depends on its history. The fingerprint therefore counts how often each byte value occurs, and
 * ignores positions.
 */
final class StateFrames implements SnapshotOutput, AutoCloseable {
  private static final int SHOWN_BYTES = 24;

  private final FrameWriter out;
  private final long[] counts = new long[1 << Byte.SIZE];

  StateFrames(Path file) throws IOException {
    out = new FrameWriter(Files.newOutputStream(file));
  }

  @Override
  public void frame(DirectBuffer buffer, int offset, int length) {
    for (int i = offset; i < offset + length; i++) {
      counts[Byte.toUnsignedInt(buffer.getByte(i))]++;
    }
    try {
      out.write(buffer, offset, length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  byte[] fingerprint() {
    ByteBuffer bytes = ByteBuffer.allocate(counts.length * Long.BYTES);
    bytes.asLongBuffer().put(counts);
    return bytes.array();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }

  static DataInputStream open(Path file) throws IOException {
    return new DataInputStream(new BufferedInputStream(Files.newInputStream(file)));
  }

  /** Returns the next frame, or null at the end of the file. */
  static byte[] read(DataInputStream in) {
    try {
      return in.available() == 0 ? null : in.readNBytes(in.readInt());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Describes the first difference between two snapshot files. Returns one text for each file. Each
   * text contains the position of the difference and the bytes from that position on.
   */
  static String[] difference(Path first, Path second) throws IOException {
    try (DataInputStream one = open(first);
        DataInputStream other = open(second)) {
      for (int number = 1; ; number++) {
        byte[] expected = read(one);
        byte[] found = read(other);
        if (expected == null || found == null || !Arrays.equals(expected, found)) {
          int at = expected == null || found == null ? 0 : Arrays.mismatch(expected, found);
          return new String[] {text(number, at, expected), text(number, at, found)};
        }
      }
    }
  }

  private static String text(int number, int at, byte[] frame) {
    if (frame == null) {
      return "no frame " + number;
    }
    int end = Math.min(frame.length, at + SHOWN_BYTES);
    String shown = HexFormat.of().formatHex(frame, at, end) + (end < frame.length ? "..." : "");
    return "frame " + number + ", from byte " + at + ": " + shown;
  }
}
