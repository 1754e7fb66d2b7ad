package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.Limit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes frames to a file. Not thread-safe. */
final class FrameWriter {
  private static final int INITIAL_CAPACITY = 32 << 10;

  private final Disk.OpenFile file;
  private final Limit fsyncBytes;
  private final Pacer pacer;
  private final CRC32C crc = new CRC32C();
  private final CRC32C heads = new CRC32C();
  private UnsafeBuffer pending = new UnsafeBuffer(new byte[INITIAL_CAPACITY]);
  private int length;
  private long frames;
  private long written;
  private long forced;

  FrameWriter(Disk.OpenFile file, Pacer pacer, Limit fsyncBytes) {
    this.fsyncBytes = fsyncBytes;
    this.file = file;
    this.pacer = pacer;
  }

  void frame(int kind, DirectBuffer body, int offset, int bodyLength) throws IOException {
    if (bodyLength < 1 || bodyLength > FrameKind.MAX_BODY_LENGTH) {
      throw new IllegalArgumentException(
          "the snapshot frame has "
              + bodyLength
              + " bytes, but must have 1 to "
              + FrameKind.MAX_BODY_LENGTH);
    }
    int frameLength = FrameKind.BODY_OFFSET + bodyLength;
    if (length + frameLength > pending.capacity()) {
      flush();
      if (frameLength > pending.capacity()) {
        pending = new UnsafeBuffer(new byte[BitUtil.findNextPositivePowerOfTwo(frameLength)]);
      }
    }
    int at = length;
    pending.putInt(at + FrameKind.LENGTH_OFFSET, bodyLength, ByteOrder.LITTLE_ENDIAN);
    pending.putInt(at + FrameKind.KIND_OFFSET, kind, ByteOrder.LITTLE_ENDIAN);
    pending.putBytes(at + FrameKind.BODY_OFFSET, body, offset, bodyLength);
    byte[] bytes = pending.byteArray();
    crc.reset();
    crc.update(bytes, at, FrameKind.CHECKSUM_OFFSET);
    crc.update(bytes, at + FrameKind.BODY_OFFSET, bodyLength);
    pending.putInt(at + FrameKind.CHECKSUM_OFFSET, (int) crc.getValue(), ByteOrder.LITTLE_ENDIAN);
    heads.update(bytes, at, FrameKind.BODY_OFFSET);
    length += frameLength;
    frames++;
    pacer.onWork();
  }

  /** Returns the number of frames written. */
  long frames() {
    return frames;
  }

  /** Returns the CRC-32C of the headers of all frames written. */
  long headsChecksum() {
    return heads.getValue();
  }

  /** Returns the file's size in bytes, including bytes that are not flushed yet. */
  long size() {
    return written + length;
  }

  void flush() throws IOException {
    file.write(ByteBuffer.wrap(pending.byteArray(), 0, length), written);
    written += length;
    length = 0;
    if (fsyncBytes.isReachedBy(written - forced)) {
      file.force();
      forced = written;
    }
  }
}
