package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.protocol.identity.LastSeen;
import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.journal.DurableFiles;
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
 * What was last noted of each node's directory, in a file of its own beside the register: its
 * errors are none of the register's, and it may be lost. Each note lies within a sector and carries
 * a checksum and the cluster's id, so that one that is torn or another cluster's reads as nothing.
 *
 * <p>To note takes no disk: {@link #flush} has it written, on a thread that may wait. Only where
 * there is no such thread it is handed to the system at once.
 */
final class LastSeenFile implements Flushable, AutoCloseable {
  private static final int NOTE_LENGTH = 256;
  private static final int FILE_LENGTH = RegisterLayout.MAX_NODES * NOTE_LENGTH;
  private static final int MAX_BOOT_ID_LENGTH = 128;

  private final FileChannel channel;
  private volatile long clusterId;
  private final int[] nodeIds;
  private final AtomicReferenceArray<LastSeen> latest;

  /** As it is in the file, as far as that is known; guarded by this. */
  private final LastSeen[] written;

  private volatile boolean isFlushed;

  LastSeenFile(FileChannel channel, long clusterId, SortedSet<Integer> ids) {
    this.channel = channel;
    this.clusterId = clusterId;
    nodeIds = ids.stream().mapToInt(Integer::intValue).toArray();
    latest = new AtomicReferenceArray<>(nodeIds.length);
    written = new LastSeen[nodeIds.length];
  }

  /** Opens the file, or makes it. */
  static LastSeenFile open(Path file, long clusterId, SortedSet<Integer> nodeIds)
      throws IOException {
    FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      if (channel.size() < FILE_LENGTH) {
        // In its full length, so that no force has metadata to write.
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
      // It has another place if the nodes were others when it was written.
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
    return new LastSeen(new String(bootId, StandardCharsets.UTF_8), committed, forced, ownVersion);
  }

  private ByteBuffer toNote(int nodeId, LastSeen seen) {
    byte[] bootId = seen.bootId().getBytes(StandardCharsets.UTF_8);
    ByteBuffer note = RegisterLayout.body(NOTE_LENGTH).putLong(clusterId).putInt(nodeId);
    note.putLong(seen.committed().epoch()).putLong(seen.committed().sequence());
    note.putLong(seen.forced().epoch()).putLong(seen.forced().sequence());
    note.putLong(seen.ownVersion());
    // A longer one than any system has: it is cut, and then no boot is the same.
    int length = Math.min(bootId.length, MAX_BOOT_ID_LENGTH);
    return RegisterLayout.seal(note.putInt(length).put(bootId, 0, length));
  }

  /** The register has got to know its cluster: what was noted is of that. */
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
        // The next note writes this one, too.
      }
    }
  }

  /** From now on {@link #flush} is called again and again, on a thread that may wait. */
  void flushInBackground() {
    isFlushed = true;
  }

  /**
   * Takes to the disk what was noted since the last time.
   *
   * @throws IOException if that fails: all is written anew the next time.
   */
  @Override
  public synchronized void flush() throws IOException {
    if (channel.isOpen() && write()) {
      try {
        channel.force(false);
      } catch (IOException e) {
        // The system may take for written what the disk does not have.
        Arrays.fill(written, null);
        throw e;
      }
    }
  }

  /** Hands what is new to the system; false if nothing is. */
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
