package io.hotpair.journal.record;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;

/** Computes a CRC-32C without allocating. Not thread-safe. */
public final class Checksum {
  private static final int SCRATCH_LENGTH = 4096;

  private final CRC32C crc = new CRC32C();

  /** Null until the first off-heap buffer. */
  private byte[] scratch;

  public int of(byte[] bytes, int offset, int length) {
    crc.reset();
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }

  /** Consumes the buffer's remaining bytes. */
  public int of(ByteBuffer bytes) {
    crc.reset();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  public int of(DirectBuffer buffer, int offset, int length) {
    byte[] array = buffer.byteArray();
    if (array != null) {
      buffer.boundsCheck(offset, length);
      return of(array, buffer.wrapAdjustment() + offset, length);
    }
    // java.util.zip accepts off-heap memory only as a ByteBuffer. A ByteBuffer's position is shared
    // state, and a buffer that wraps a raw address has none. A copy works for every buffer.
    if (scratch == null) {
      scratch = new byte[SCRATCH_LENGTH];
    }
    crc.reset();
    for (int done = 0; done < length; done += SCRATCH_LENGTH) {
      int chunk = Math.min(length - done, SCRATCH_LENGTH);
      buffer.getBytes(offset + done, scratch, 0, chunk);
      crc.update(scratch, 0, chunk);
    }
    return (int) crc.getValue();
  }

  /** Returns the checksum of an encoded record. */
  int ofRecord(DirectBuffer buffer, int offset, int length) {
    return of(buffer, offset + RecordLayout.CHECKED_OFFSET, length - RecordLayout.CHECKED_OFFSET);
  }
}
