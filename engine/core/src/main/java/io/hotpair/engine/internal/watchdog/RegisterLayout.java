package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * The format of the register file: a fixed header page, followed by two pages with one slot each.
 * All numbers are little-endian. Each checksum is a CRC-32C (RFC 3720) of the part's length field
 * and body.
 *
 * <p>Format 3 extends format 2 with fields after the header's node list and after a slot's members.
 * The file length is the same, so a release that reads only format 2 reports an unknown format
 * instead of corruption.
 */
final class RegisterLayout {
  static final int PAGE_LENGTH = 4_096;
  static final int FILE_LENGTH = 3 * PAGE_LENGTH;
  static final int MAX_CLUSTER_BYTES = 64;
  static final int MAX_NODES = 16;
  static final int FORMAT = 3;

  /** The previous format, which has no ids, storage identity or cluster metadata. */
  static final int OLD_FORMAT = 2;

  private static final long MAGIC = 0x52_54_4E_50_54_4F_48_00L;
  private static final int CHECKED_FROM = 4;
  private static final int BODY = 8;
  private static final SecureRandom RANDOM = new SecureRandom();

  private RegisterLayout() {}

  /** The content of the header page. The cluster id is random, and is 0 in the old format. */
  record Header(int format, String cluster, SortedSet<Integer> nodeIds, long clusterId) {
    ByteBuffer toPage() {
      ByteBuffer page = body(PAGE_LENGTH);
      byte[] name = cluster.getBytes(StandardCharsets.UTF_8);
      page.putLong(MAGIC).putInt(format).putInt(name.length).put(name).putInt(nodeIds.size());
      nodeIds.forEach(page::putInt);
      return seal(page.putLong(clusterId));
    }
  }

  /**
   * Returns the header for a new register.
   *
   * @throws IllegalArgumentException if the cluster name's length or the number of nodes is out of
   *     range
   */
  static Header header(String cluster, SortedSet<Integer> nodeIds, long clusterId) {
    int length = cluster.getBytes(StandardCharsets.UTF_8).length;
    if (length == 0 || length > MAX_CLUSTER_BYTES) {
      throw new IllegalArgumentException(
          "cluster name '" + cluster + "' must have 1 to " + MAX_CLUSTER_BYTES + " bytes of UTF-8");
    }
    if (nodeIds.isEmpty() || nodeIds.size() > MAX_NODES) {
      throw new IllegalArgumentException("nodes " + nodeIds + " must be 1 to " + MAX_NODES);
    }
    return new Header(FORMAT, cluster, new TreeSet<>(nodeIds), clusterId);
  }

  /** Generates a random, non-zero id that distinguishes a cluster from all others. */
  static long newClusterId() {
    long id;
    do {
      id = RANDOM.nextLong();
    } while (id == 0);
    return id;
  }

  /** Generates the non-zero id of a cluster's first register. */
  static long newRegisterId() {
    return 1 + (long) draw();
  }

  /** Returns a non-negative random number. */
  static int draw() {
    return RANDOM.nextInt(Integer.MAX_VALUE);
  }

  static ByteBuffer buffer(int length) {
    return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Returns an empty buffer, positioned at the start of the body. */
  static ByteBuffer body(int length) {
    return buffer(length).position(BODY);
  }

  /**
   * Writes the length and checksum in front of the body. The buffer's position marks the end of the
   * body.
   */
  static ByteBuffer seal(ByteBuffer part) {
    int end = part.position();
    part.putInt(CHECKED_FROM, end - BODY);
    part.putInt(0, checksum(part, end));
    return part.clear();
  }

  /**
   * Returns whether the checksum of an encoded header, slot or entry is correct. If so, the buffer
   * is positioned at the start of the body.
   */
  static boolean isSound(ByteBuffer part) {
    int length = part.getInt(CHECKED_FROM);
    if (length < 0 || length > part.capacity() - BODY) {
      return false;
    }
    part.clear().position(BODY);
    return part.getInt(0) == checksum(part, BODY + length);
  }

  /** Returns the offset just past the body in a buffer that {@link #isSound} has verified. */
  static int end(ByteBuffer part) {
    return BODY + part.getInt(CHECKED_FROM);
  }

  private static int checksum(ByteBuffer part, int end) {
    CRC32C crc = new CRC32C();
    crc.update(part.duplicate().limit(end).position(CHECKED_FROM));
    return (int) crc.getValue();
  }

  /**
   * Decodes a verified header page. Returns null if the file is not a register.
   *
   * @throws RegisterException if the register has an unsupported format
   */
  static Header readHeader(ByteBuffer page) {
    if (page.getLong() != MAGIC) {
      return null;
    }
    int format = page.getInt();
    if (format != FORMAT && format != OLD_FORMAT) {
      throw new RegisterException(
          "it has format "
              + format
              + ", and this version of Hotpair reads formats "
              + OLD_FORMAT
              + " and "
              + FORMAT
              + ": run the version that wrote it");
    }
    int nameLength = page.getInt();
    if (nameLength < 0 || nameLength > MAX_CLUSTER_BYTES) {
      return null;
    }
    byte[] name = new byte[nameLength];
    page.get(name);
    SortedSet<Integer> nodeIds = new TreeSet<>();
    for (int i = page.getInt(); i > 0; i--) {
      nodeIds.add(page.getInt());
    }
    long clusterId = format == OLD_FORMAT ? 0 : page.getLong();
    return new Header(format, new String(name, StandardCharsets.UTF_8), nodeIds, clusterId);
  }
}
