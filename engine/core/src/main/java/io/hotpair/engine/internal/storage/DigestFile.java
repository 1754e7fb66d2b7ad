package io.hotpair.engine.internal.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.hotpair.engine.kernel.node.pipeline.DigestLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Stores one of a node's digests each second, so that an audit can confirm a period without a
 * replay up to the next snapshot. The node never depends on this file, so it has no checksum and no
 * fsync.
 */
@NullMarked
public final class DigestFile {
  static final int MAX_ENTRIES = 1 << 15;

  private static final String NAME = "DIGESTS";
  private static final int ENTRY_LENGTH = 2 * Long.BYTES;
  private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  private final Path file;
  private long storedSequence;
  private long nextNs = System.nanoTime();

  public DigestFile(Path directory) {
    file = directory.resolve(NAME);
  }

  /** Stores the latest digest if it is new, and one is due. */
  public void onDuty(DigestLog digests, long nowNs) {
    long sequence = digests.lastSequence();
    long digest = digests.digest(sequence);
    if (sequence != storedSequence && digest != DigestLog.NONE && nowNs - nextNs >= 0) {
      storedSequence = sequence;
      nextNs = nowNs + INTERVAL_NS;
      append(sequence, digest);
    }
  }

  void append(long sequence, long digest) {
    try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
      long count = channel.size() / ENTRY_LENGTH;
      if (count >= MAX_ENTRIES) {
        count = thinOut(channel);
      }
      channel.write(allocate(1).putLong(sequence).putLong(digest).flip(), count * ENTRY_LENGTH);
    } catch (IOException e) {
      // An audit then replays further. The journal reports a full or failed disk.
    }
  }

  /** Keeps at most half of the entries, evenly spread over the records. Returns their number. */
  private static long thinOut(FileChannel channel) throws IOException {
    ByteBuffer entries = allocate(MAX_ENTRIES);
    channel.read(entries, 0);
    long last = entries.getLong(entries.capacity() - ENTRY_LENGTH);
    long width = Math.max(1, last / (MAX_ENTRIES / 2) + 1);
    int kept = 0;
    long lastSlot = -1;
    for (int at = 0; at < entries.capacity(); at += ENTRY_LENGTH) {
      long sequence = entries.getLong(at);
      if (sequence <= last && sequence / width > lastSlot) {
        lastSlot = sequence / width;
        entries.put(kept++ * ENTRY_LENGTH, entries, at, ENTRY_LENGTH);
      }
    }
    channel.write(entries.slice(0, kept * ENTRY_LENGTH), 0);
    channel.truncate((long) kept * ENTRY_LENGTH);
    return kept;
  }

  private static ByteBuffer allocate(int entries) {
    return ByteBuffer.allocate(entries * ENTRY_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
  }

  /**
   * Returns the digests by sequence, or none if the directory has no readable file. The first one
   * of a sequence counts, because a later one comes from a replay, possibly by another build.
   */
  public static NavigableMap<Long, Long> read(Path directory) {
    NavigableMap<Long, Long> digests = new TreeMap<>();
    try {
      ByteBuffer entries =
          ByteBuffer.wrap(Files.readAllBytes(directory.resolve(NAME)))
              .order(ByteOrder.LITTLE_ENDIAN);
      while (entries.remaining() >= ENTRY_LENGTH) {
        digests.putIfAbsent(entries.getLong(), entries.getLong());
      }
    } catch (IOException e) {
      // A backup has none, and neither has the directory of an earlier release.
    }
    return digests;
  }
}
