package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.watchdog.RegisterFile.StorageIdentityFinder;
import io.hotpair.engine.internal.watchdog.RegisterLayout.Header;
import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.kernel.watchdog.views.NodeListRule;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * An open register file and its decoded content. This class also creates and replaces register
 * files atomically.
 */
final class RegisterFile implements AutoCloseable {
  private final Path path;
  private final FileChannel channel;
  private final RegisterSlot[] slots = new RegisterSlot[2];
  private Header header;

  private RegisterFile(Path path, FileChannel channel) {
    this.path = path;
    this.channel = channel;
  }

  /** Determines a register's storage identity from its file and its id. */
  @FunctionalInterface
  interface StorageIdentityFinder {
    StorageIdentity find(Path file, long registerId);
  }

  /**
   * Opens and reads a register file.
   *
   * @throws RegisterException if the file is in use, is corrupt, or is not a register
   */
  static RegisterFile open(Path path) throws IOException {
    RegisterFile file =
        new RegisterFile(
            path, FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE));
    try {
      file.lock();
      file.read();
      return file;
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /** Locks the register file itself, because releases that use the old format rely on that lock. */
  private void lock() throws IOException {
    boolean isLocked;
    try {
      isLocked = channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      isLocked = false;
    }
    if (!isLocked) {
      throw inUse(path, "(pid unknown)");
    }
  }

  static RegisterException inUse(Path path, String pid) {
    return new RegisterException(
        "register "
            + path
            + " is in use by another watchdog, process "
            + pid
            + ". Stop that watchdog first");
  }

  /**
   * Reads the header and both slots. Fails if a page has a correct checksum but cannot be decoded.
   * Such a page was written completely, so the nodes may have acted on it, and falling back to the
   * other slot would be unsafe.
   */
  private void read() throws IOException {
    try {
      readHeader();
      readSlots();
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw unusable("has a page with a correct checksum but invalid content (" + e + ")");
    }
  }

  private void readHeader() throws IOException {
    ByteBuffer page = RegisterLayout.buffer(RegisterLayout.PAGE_LENGTH);
    boolean isComplete =
        channel.size() == RegisterLayout.FILE_LENGTH && readFully(channel, page, 0);
    if (isComplete && RegisterLayout.isSound(page)) {
      try {
        header = RegisterLayout.readHeader(page);
      } catch (RegisterException e) {
        throw unusable("cannot be read: " + e.getMessage());
      }
    }
    if (header == null) {
      throw unusable(
          "has no valid header (" + channel.size() + " bytes): it is corrupt, or not a register");
    }
  }

  private void readSlots() throws IOException {
    for (int i = 0; i < 2; i++) {
      ByteBuffer page = RegisterLayout.buffer(RegisterLayout.PAGE_LENGTH);
      boolean isRead = readFully(channel, page, offsetOf(i));
      slots[i] = isRead ? RegisterSlot.fromPage(page, header.format()) : null;
    }
    if (slots[0] == null && slots[1] == null) {
      throw unusable("is corrupt in both slots");
    }
  }

  private RegisterException unusable(String problem) {
    return new RegisterException(
        NoticeCode.REGISTER_CORRUPT.message(
            "The register "
                + path
                + " "
                + problem
                + ". Running nodes keep serving, but this watchdog provides no failover."
                + " To rebuild the register from the nodes, start the watchdog with an"
                + " empty hotpair.dir while all nodes are running; nothing is lost"));
  }

  Header header() {
    return header;
  }

  /** Returns the corrupt slot (0 or 1), or -1 if both are intact. */
  int damagedSlot() {
    return slots[0] == null ? 0 : slots[1] == null ? 1 : -1;
  }

  /** Returns both slots. A corrupt slot is null. */
  RegisterSlot[] slots() {
    return slots;
  }

  /** Returns the most recently written intact slot. */
  RegisterSlot newest() {
    boolean isSecond =
        slots[0] == null || (slots[1] != null && slots[1].sequence() > slots[0].sequence());
    return slots[isSecond ? 1 : 0];
  }

  /**
   * Migrates a file of the old format. The new file gets new ids and its current storage identity.
   * Closes this file, and returns the replacement already open.
   *
   * @throws IOException if the migration fails; either the old or the new file is left intact
   */
  RegisterFile migrate(StorageIdentityFinder finder) throws IOException {
    RegisterSlot newest = newest();
    long lastIncarnation =
        Stream.concat(newest.view().members().stream(), newest.former().stream())
            .mapToLong(Member::incarnation)
            .max()
            .orElse(0);
    ClusterMetadata metadata = ClusterMetadata.NEW.with(lastIncarnation, null);
    Header next =
        RegisterLayout.header(header.cluster(), header.nodeIds(), RegisterLayout.newClusterId());
    RegisterSlot content =
        newest.with(SlotMetadata.ofNew(RegisterLayout.newRegisterId(), metadata));
    return replace(next, content, finder);
  }

  /**
   * Replaces the register's list of nodes, and returns the replacement file. The list of a moved
   * register cannot be changed. A moved register may be an old copy, and any of its nodes may have
   * the evidence for that.
   *
   * @throws RegisterException if the register has been moved, or a required node would be removed
   */
  RegisterFile list(SortedSet<Integer> nodeIds, boolean isMoved, StorageIdentityFinder finder)
      throws IOException {
    String lists = "register " + path + " lists nodes " + header.nodeIds() + ", not " + nodeIds;
    if (isMoved) {
      throw new RegisterException(
          lists
              + ", and it has been moved. Keep the former hotpair.nodes until the move is"
              + " confirmed");
    }
    RegisterSlot newest = newest();
    List<Integer> missing = NodeListRule.missing(nodeIds, newest.view(), newest.former());
    if (!missing.isEmpty()) {
      throw new RegisterException(
          lists
              + ", and still needs node "
              + missing.get(0)
              + ". Correct hotpair.dir or hotpair.nodes. To remove a node, stop it while the others"
              + " are running, then remove it from hotpair.nodes");
    }
    Header next = RegisterLayout.header(header.cluster(), nodeIds, header.clusterId());
    Set<Integer> leftOut = new HashSet<>(header.nodeIds());
    leftOut.removeAll(nodeIds);
    List<ProcessRegistration> registrations =
        new ArrayList<>(newest.kept().metadata().registrations());
    registrations.removeIf(registration -> leftOut.contains(registration.member().nodeId()));
    SlotMetadata kept = newest.kept().with(newest.kept().metadata().with(registrations));
    return replace(next, newest.with(kept), finder);
  }

  /**
   * Replaces this file with a new file, and closes this file.
   *
   * @throws IOException if that fails; either the old or the new file is left intact
   */
  RegisterFile replace(Header next, RegisterSlot content, StorageIdentityFinder finder)
      throws IOException {
    make(path, next, content, finder);
    // Overwrite the old header, in case a watchdog of an old release has just opened the old file.
    writeFully(channel, next.toPage(), 0);
    close();
    return open(path);
  }

  /**
   * Writes a temporary file, fsyncs it, and renames it to {@code path}, replacing any existing
   * file.
   *
   * @throws IOException if that fails; an existing file is left unchanged
   */
  static void make(Path path, Header header, RegisterSlot content, StorageIdentityFinder finder)
      throws IOException {
    Path draft = path.resolveSibling(path.getFileName() + ".new");
    try (FileChannel channel = DurableFiles.create(draft)) {
      SlotMetadata kept = content.kept();
      write(channel, header, content.with(kept.at(finder.find(draft, kept.registerId()))));
      channel.force(true);
    }
    DurableFiles.rename(draft, path);
  }

  /** Creates a register file without an fsync, for use only while this process runs. */
  static void createTemporary(Path path, Header header, RegisterSlot content) throws IOException {
    try (FileChannel channel = DurableFiles.create(path)) {
      write(channel, header, content);
    }
  }

  private static void write(FileChannel channel, Header header, RegisterSlot slot)
      throws IOException {
    writeFully(channel, header.toPage(), 0);
    writeFully(channel, slot.toPage(), offsetOf(0));
    writeFully(channel, slot.toPage(), offsetOf(1));
  }

  static long offsetOf(int slot) {
    return (1L + slot) * RegisterLayout.PAGE_LENGTH;
  }

  static void writeFully(FileChannel channel, ByteBuffer bytes, long offset) throws IOException {
    while (bytes.hasRemaining()) {
      channel.write(bytes, offset + bytes.position());
    }
  }

  /** Fills the buffer from the file. Returns false if the file ends first. */
  static boolean readFully(FileChannel channel, ByteBuffer bytes, long offset) throws IOException {
    while (bytes.hasRemaining()) {
      if (channel.read(bytes, offset + bytes.position()) < 0) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
