package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.protocol.watchdog.RegisterException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * How the register's file looks: a header page that never changes, and two pages with a slot each.
 * All numbers are little-endian; checksums are CRC-32C (RFC 3720) over the part's length field and
 * what follows it. Format 3 differs from format 2 in what follows the nodes in the header and the
 * members in a slot; it has the same length, so that a release that reads format 2 names the format
 * instead of a damage.
 */
final class RegisterLayout {
  static final int PAGE_LENGTH = 4_096;
  static final int FILE_LENGTH = 3 * PAGE_LENGTH;
  static final int MAX_CLUSTER_BYTES = 64;
  static final int MAX_NODES = 16;
  static final int FORMAT = 3;

  /** Without ids, home and ledger. */
  static final int OLD_FORMAT = 2;

  private static final long MAGIC = 0x52_54_4E_50_54_4F_48_00L;
  private static final int CHECKED_FROM = 4;
  private static final int BODY = 8;
  private static final SecureRandom RANDOM = new SecureRandom();

  private RegisterLayout() {}

  /** What the header says; the cluster's id is chosen at random, and 0 in the old format. */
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
   * The header of a new register.
   *
   * @throws IllegalArgumentException if its name or its nodes cannot be.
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

  /** By which a pair is told from all others: never 0. */
  static long newClusterId() {
    long id;
    do {
      id = RANDOM.nextLong();
    } while (id == 0);
    return id;
  }

  /** Of a register that has never moved: never 0. */
  static long newRegisterId() {
    return 1 + (long) draw();
  }

  /** A random number, not negative. */
  static int draw() {
    return RANDOM.nextInt(Integer.MAX_VALUE);
  }

  static ByteBuffer buffer(int length) {
    return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** An empty part, positioned at its body. */
  static ByteBuffer body(int length) {
    return buffer(length).position(BODY);
  }

  /** Puts length and checksum in front of what was written from the body's beginning on. */
  static ByteBuffer seal(ByteBuffer part) {
    int end = part.position();
    part.putInt(CHECKED_FROM, end - BODY);
    part.putInt(0, checksum(part, end));
    return part.clear();
  }

  /** Whether a part is just as it was sealed; if so it is positioned at its body. */
  static boolean isSound(ByteBuffer part) {
    int length = part.getInt(CHECKED_FROM);
    if (length < 0 || length > part.capacity() - BODY) {
      return false;
    }
    part.clear().position(BODY);
    return part.getInt(0) == checksum(part, BODY + length);
  }

  /** Behind the last byte of a sound part. */
  static int end(ByteBuffer part) {
    return BODY + part.getInt(CHECKED_FROM);
  }

  private static int checksum(ByteBuffer part, int end) {
    CRC32C crc = new CRC32C();
    crc.update(part.duplicate().limit(end).position(CHECKED_FROM));
    return (int) crc.getValue();
  }

  /**
   * What a sound header page says; null if the file is no register.
   *
   * @throws RegisterException if it is one of another format.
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
