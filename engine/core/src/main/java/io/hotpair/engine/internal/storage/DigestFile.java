package io.hotpair.engine.internal.storage;

import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.internal.snapshot.LocalDisk;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.StoredDigest;
import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * A node's stored digests. A replay is compared with them (S9), and an audit confirms a period with
 * them. Appends are not fsynced, because a missing or damaged entry is no mismatch.
 *
 * <p>The file consists of cells of 16 bytes. An entry's first cell has the sequence and the digest.
 * From rules version 11, a second cell has the negated epoch, the hash of the history, and a
 * checksum of the entry. The sign tells the cells apart, so the files of earlier releases need no
 * migration, and damage affects only the entries that it touches.
 */
public final class DigestFile {
  static final String NAME = "DIGESTS";

  private static final int CELL_LENGTH = 2 * Long.BYTES;
  private static final int ENTRY_LENGTH = 2 * CELL_LENGTH;
  private static final int CHECKED_LENGTH = ENTRY_LENGTH - Integer.BYTES;

  private final Disk disk;
  private final Path file;
  private final Limit limit;
  private final int maxEntries;

  public DigestFile(Disk disk, Path directory, Limit limit) {
    this.disk = disk;
    this.limit = limit;
    maxEntries = limit.intValue();
    file = directory.resolve(NAME);
  }

  public void append(StoredDigest digest) throws IOException {
    if (disk.length(file) + ENTRY_LENGTH > maxLength()) {
      limit.onReached();
      replace(thinned(entries()));
    }
    try (Disk.OpenFile open = disk.openToWrite(file)) {
      open.write(encode(List.of(digest)), disk.length(file) / CELL_LENGTH * CELL_LENGTH);
    }
  }

  private long maxLength() {
    return (long) maxEntries * ENTRY_LENGTH;
  }

  /** Keeps the newest entries for the next replay, and evenly spread older ones for audits. */
  private List<StoredDigest> thinned(List<StoredDigest> entries) {
    int firstNew = Math.max(0, entries.size() - Math.max(1, maxEntries / 8));
    long last = firstNew == 0 ? 0 : entries.get(firstNew).sequence();
    long width = last / (maxEntries / 2) + 1;
    List<StoredDigest> kept = new ArrayList<>();
    long lastSlot = -1;
    for (StoredDigest entry : entries.subList(0, firstNew)) {
      if (entry.sequence() <= last && entry.sequence() / width > lastSlot) {
        lastSlot = entry.sequence() / width;
        kept.add(entry);
      }
    }
    kept.addAll(entries.subList(firstNew, entries.size()));
    assert kept.size() < maxEntries : "thinning makes room for the next entry";
    return kept;
  }

  /** Durably removes the digests of a record and of all later ones. */
  void removeFrom(long sequence) throws IOException {
    replace(entries().stream().filter(entry -> entry.sequence() < sequence).toList());
  }

  private void replace(List<StoredDigest> entries) throws IOException {
    Path draft = file.resolveSibling(DurableFiles.ASIDE_PREFIX + NAME);
    try (Disk.OpenFile open = disk.create(draft)) {
      open.write(encode(entries), 0);
      open.force();
    }
    disk.rename(draft, file);
  }

  private static ByteBuffer encode(List<StoredDigest> entries) {
    ByteBuffer bytes = allocate(entries.size() * ENTRY_LENGTH);
    for (StoredDigest entry : entries) {
      int at = bytes.position();
      bytes.putLong(entry.sequence()).putLong(entry.digest());
      if (entry.hasHistory()) {
        bytes.putLong(-entry.epoch()).putInt(entry.history()).putInt(checksum(bytes, at));
      }
    }
    return bytes.flip();
  }

  /** Returns the entries in the order of their storing. A damaged entry has no history. */
  public List<StoredDigest> entries() throws IOException {
    List<StoredDigest> entries = new ArrayList<>();
    ByteBuffer bytes = readBytes();
    for (int at = 0; at + CELL_LENGTH <= bytes.limit(); at += CELL_LENGTH) {
      if (bytes.getLong(at) > 0) {
        entries.add(decode(bytes, at));
      }
    }
    return entries;
  }

  private static StoredDigest decode(ByteBuffer bytes, int at) {
    long sequence = bytes.getLong(at);
    long digest = bytes.getLong(at + Long.BYTES);
    int second = at + CELL_LENGTH;
    boolean hasHistory =
        at + ENTRY_LENGTH <= bytes.limit()
            && bytes.getLong(second) < 0
            && bytes.getInt(at + CHECKED_LENGTH) == checksum(bytes, at);
    return hasHistory
        ? new StoredDigest(
            sequence, digest, -bytes.getLong(second), bytes.getInt(second + Long.BYTES))
        : StoredDigest.ofUnknownHistory(sequence, digest);
  }

  private ByteBuffer readBytes() throws IOException {
    ByteBuffer bytes = allocate((int) Math.min(disk.length(file), maxLength()));
    if (bytes.hasRemaining()) {
      try (Disk.OpenFile open = disk.openToRead(file)) {
        int read = 0;
        while (bytes.hasRemaining() && read >= 0) {
          read = open.read(bytes, bytes.position());
        }
      }
    }
    return bytes.flip();
  }

  private static int checksum(ByteBuffer bytes, int at) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(at, CHECKED_LENGTH));
    return (int) crc.getValue();
  }

  private static ByteBuffer allocate(int length) {
    return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
  }

  /**
   * Returns the digests by sequence, or none if the directory has no readable file. The first one
   * of a sequence counts, because a later one comes from a replay, possibly by another build.
   */
  public static NavigableMap<Long, Long> read(Path directory) {
    NavigableMap<Long, Long> digests = new TreeMap<>();
    try {
      new DigestFile(
              LocalDisk.INSTANCE, directory, Capacities.PRODUCTION.get(Capacity.STORED_DIGESTS))
          .entries()
          .forEach(entry -> digests.putIfAbsent(entry.sequence(), entry.digest()));
    } catch (IOException e) {
      // An audit then replays up to the next snapshot.
    }
    return digests;
  }
}
