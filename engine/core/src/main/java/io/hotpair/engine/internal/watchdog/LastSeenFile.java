package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.kernel.model.LastSeen;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.journal.disk.DurableFiles;
import java.io.Flushable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Stores each node's last reported positions in a file next to the register. The file is separate
 * so that its errors do not affect the register, and losing it is tolerated. Each entry fits in one
 * sector and has a checksum and the cluster id. An entry that is torn or belongs to another cluster
 * reads as empty.
 *
 * <p>Recording a position does no I/O: a background thread writes it in {@link #flush}. If there is
 * no such thread, the position is written immediately, without an fsync.
 */
final class LastSeenFile implements Flushable, AutoCloseable {
  private static final int NOTE_LENGTH = 256;
  private static final int FILE_LENGTH = RegisterLayout.MAX_NODES * NOTE_LENGTH;
  private static final int MAX_BOOT_ID_LENGTH = 128;

  private final FileChannel channel;
  private volatile long clusterId;
  private final int[] nodeIds;
  private final AtomicReferenceArray<LastSeen> latest;

  /** The entries known to be in the file. Guarded by {@code this}. */
  private final LastSeen[] written;

  private volatile boolean isFlushed;

  LastSeenFile(FileChannel channel, long clusterId, SortedSet<Integer> ids) {
    this.channel = channel;
    this.clusterId = clusterId;
    nodeIds = ids.stream().mapToInt(Integer::intValue).toArray();
    latest = new AtomicReferenceArray<>(nodeIds.length);
    written = new LastSeen[nodeIds.length];
  }

  /** Opens the file, creating it if necessary. */
  static LastSeenFile open(Path file, long clusterId, SortedSet<Integer> nodeIds)
      throws IOException {
    FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      if (channel.size() < FILE_LENGTH) {
        // Preallocate the file, so that later fsyncs write no metadata.
        RegisterFile.writeFully(channel, RegisterLayout.buffer(FILE_LENGTH), 0);
        channel.force(true);
        DurableFiles.forceDirectory(file.getParent());
      }
      LastSeenFile notes = new LastSeenFile(channel, clusterId, nodeIds);
      notes.load();
      return notes;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private void load() throws IOException {
    for (int i = 0; i < nodeIds.length; i++) {
      LastSeen seen = read(i, nodeIds[i]);
      // The entry is at another index if the node list has changed since it was written.
      for (int j = 0; seen == LastSeen.NOTHING && j < RegisterLayout.MAX_NODES; j++) {
        seen = read(j, nodeIds[i]);
      }
      latest.set(i, seen);
    }
  }

  private LastSeen read(int place, int nodeId) throws IOException {
    ByteBuffer note = RegisterLayout.buffer(NOTE_LENGTH);
    RegisterFile.readFully(channel, note, (long) place * NOTE_LENGTH);
    if (!RegisterLayout.isSound(note) || note.getLong() != clusterId || note.getInt() != nodeId) {
      return LastSeen.NOTHING;
    }
    Position committed = new Position(note.getLong(), note.getLong());
    Position forced = new Position(note.getLong(), note.getLong());
    long ownVersion = note.getLong();
    int length = note.getInt();
    if (length < 0 || length > MAX_BOOT_ID_LENGTH) {
      return LastSeen.NOTHING;
    }
    byte[] bootId = new byte[length];
    note.get(bootId);
    long timelineId = note.getLong(); // An entry without this field is followed by zeros.
    return new LastSeen(
        new String(bootId, StandardCharsets.UTF_8), committed, forced, ownVersion, timelineId);
  }

  private ByteBuffer toNote(int nodeId, LastSeen seen) {
    byte[] bootId = seen.bootId().getBytes(StandardCharsets.UTF_8);
    ByteBuffer note = RegisterLayout.body(NOTE_LENGTH).putLong(clusterId).putInt(nodeId);
    note.putLong(seen.committed().epoch()).putLong(seen.committed().sequence());
    note.putLong(seen.forced().epoch()).putLong(seen.forced().sequence());
    note.putLong(seen.ownVersion());
    // No real boot id is this long. A truncated id matches no boot.
    int length = Math.min(bootId.length, MAX_BOOT_ID_LENGTH);
    return RegisterLayout.seal(
        note.putInt(length).put(bootId, 0, length).putLong(seen.timelineId()));
  }

  /**
   * Sets the cluster id once the register has learned it. The existing entries are rewritten with
   * that id.
   */
  synchronized void belongTo(long id) {
    clusterId = id;
    Arrays.fill(written, null);
  }

  LastSeen get(int nodeId) {
    int index = Arrays.binarySearch(nodeIds, nodeId);
    return index < 0 ? LastSeen.NOTHING : latest.get(index);
  }

  void set(int nodeId, LastSeen seen) {
    int index = Arrays.binarySearch(nodeIds, nodeId);
    if (index < 0) {
      throw new IllegalArgumentException("node " + nodeId + " is not in the register");
    }
    latest.set(index, seen);
    if (!isFlushed) {
      try {
        write();
      } catch (IOException e) {
        // The next update retries this write.
      }
    }
  }

  /**
   * Switches to background writing. Updates are no longer written immediately, so a background
   * thread must call {@link #flush} regularly.
   */
  void flushInBackground() {
    isFlushed = true;
  }

  /**
   * Writes and fsyncs the entries that have changed since the last flush.
   *
   * @throws IOException if that fails; the next flush writes the entries again
   */
  @Override
  public synchronized void flush() throws IOException {
    if (channel.isOpen() && write()) {
      try {
        channel.force(false);
      } catch (IOException e) {
        // After a failed fsync, the kernel may treat unwritten pages as clean.
        Arrays.fill(written, null);
        throw e;
      }
    }
  }

  /** Writes the changed entries without an fsync. Returns false if none had changed. */
  private synchronized boolean write() throws IOException {
    boolean isNew = false;
    for (int i = 0; i < nodeIds.length; i++) {
      LastSeen seen = latest.get(i);
      if (seen != written[i]) {
        written[i] = null;
        RegisterFile.writeFully(channel, toNote(nodeIds[i], seen), (long) i * NOTE_LENGTH);
        written[i] = seen;
        isNew = true;
      }
    }
    return isNew;
  }

  @Override
  public synchronized void close() throws IOException {
    try {
      write();
    } finally {
      channel.close();
    }
  }
}
