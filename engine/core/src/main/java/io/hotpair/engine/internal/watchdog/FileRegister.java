package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.host.StorageIdentityReader;
import io.hotpair.engine.internal.watchdog.RegisterFile.StorageIdentityFinder;
import io.hotpair.engine.internal.watchdog.RegisterLayout.Header;
import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.LastSeen;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.LockFile;
import io.hotpair.journal.disk.Shortage;
import io.hotpair.transport.frame.ClusterId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

/**
 * A {@link Register} stored in a local file. The file has a header and two slots, which are
 * overwritten alternately and fsynced. The file never grows, so an fsync writes no metadata. A lock
 * file and a {@link LastSeenFile} are stored next to it. Only one process may open the register.
 * Not thread-safe.
 *
 * <p>If the process or the host dies during a write, that slot may be torn, and the other slot
 * still holds the previous view. This is safe because a view is sent only after its fsync has
 * returned, so no node has seen the torn view. After a view has been sent, {@link #mirror()} copies
 * it to the other slot. Later corruption of one slot therefore cannot bring back an old view.
 */
public final class FileRegister implements Register, AutoCloseable {
  private final Path file;
  private final StorageIdentityFinder finder;
  private LockFile lock;
  private RegisterFile stored;
  private SyncPageWriter pages;
  private LastSeenFile notes;
  private RegisterSlot[] slots;
  private RegisterSlot current;
  private List<Member> former;
  private int damagedSlot = -1;
  private boolean isMoved;
  private boolean isBroken;
  private long lastForceNs;
  private long maxForceNs;

  private FileRegister(Path file, StorageIdentityFinder finder) {
    this.file = file;
    this.finder = finder;
  }

  /**
   * Atomically creates the register of a new cluster, with view version 0.
   *
   * @param cluster the cluster's name, 1 to 64 bytes in UTF-8
   * @throws RegisterException if the file exists or cannot be written
   */
  static void create(
      Path file, String cluster, SortedSet<Integer> nodeIds, StorageIdentityFinder finder) {
    Header header = RegisterLayout.header(cluster, nodeIds, RegisterLayout.newClusterId());
    create(file, header, RegisterSlot.ofNew(RegisterLayout.newRegisterId()), finder);
  }

  /**
   * Creates an empty register, for a standby watchdog or to replace a permanently lost register.
   * The watchdog later rebuilds the content from the nodes.
   *
   * @param clusterId the cluster's id, or 0 to learn it from the nodes too
   * @throws RegisterException if the file exists or cannot be written
   */
  static void replaceLost(
      Path file,
      String cluster,
      long clusterId,
      SortedSet<Integer> nodeIds,
      StorageIdentityFinder finder) {
    create(file, RegisterLayout.header(cluster, nodeIds, clusterId), RegisterSlot.ofNew(0), finder);
  }

  private static void create(
      Path file, Header header, RegisterSlot slot, StorageIdentityFinder finder) {
    Path absolute = file.toAbsolutePath();
    try {
      refuseToReplace(absolute);
      DurableFiles.createDirectories(absolute.getParent());
      try (LockFile creating = lock(absolute)) {
        refuseToReplace(absolute);
        RegisterFile.make(absolute, header, slot, finder);
      }
    } catch (IOException e) {
      throw new RegisterException(
          "cannot create the register " + absolute + ": " + e + Shortage.explain(absolute, e), e);
    }
  }

  private static void refuseToReplace(Path file) throws IOException {
    if (Files.exists(file) && !isEmpty(file)) {
      throw new RegisterException(
          "register "
              + file
              + " exists already. Start without --create (hotpair.register.create). To create a"
              + " second cluster, give it another hotpair.dir");
    }
  }

  private static boolean isEmpty(Path file) throws IOException {
    if (LockFile.isOpenInThisProcess(file)) {
      return false;
    }
    try (RegisterFile stored = RegisterFile.open(file)) {
      SlotMetadata kept = stored.newest().kept();
      return kept != null && kept.registerId() == 0;
    } catch (RegisterException e) {
      return false; // The file is in use or unreadable.
    }
  }

  /**
   * Opens a register, or creates an empty one if the file is missing. Migrates a file of an older
   * format. If the file lists other nodes than {@code nodeIds}, the list is replaced, provided that
   * no required node is removed.
   *
   * @throws RegisterException if the register is corrupt, is in use, or belongs to another cluster
   */
  static FileRegister open(
      Path file, String cluster, SortedSet<Integer> nodeIds, StorageIdentityFinder finder) {
    Path absolute = file.toAbsolutePath();
    if (!Files.exists(absolute)) {
      // This watchdog is a standby, or the register was lost. The nodes have its content.
      replaceLost(absolute, cluster, ClusterId.UNKNOWN, nodeIds, finder);
    }
    FileRegister register = null;
    try {
      // Resolve symbolic links, so that a migration replaces the file and not the link.
      register = new FileRegister(absolute.toRealPath(), finder);
      register.open(cluster, nodeIds);
      return register;
    } catch (IOException e) {
      CloseHelper.quietClose(register);
      throw new RegisterException(
          "cannot open the register " + absolute + ": " + e + Shortage.explain(absolute, e), e);
    } catch (RuntimeException e) {
      CloseHelper.quietClose(register);
      throw e;
    }
  }

  /**
   * Creates a temporary register for the warm-up. This register does not need to survive the
   * process.
   *
   * @throws RegisterException if the file cannot be written
   */
  static FileRegister rehearsed(Path file, SortedSet<Integer> nodeIds) {
    Header header = RegisterLayout.header("rehearsal", nodeIds, RegisterLayout.newClusterId());
    FileRegister register = new FileRegister(file, null);
    try {
      RegisterFile.createTemporary(
          file, header, RegisterSlot.ofNew(RegisterLayout.newRegisterId()));
      register.stored = RegisterFile.open(file);
      register.load();
      return register;
    } catch (IOException e) {
      register.close();
      throw new RegisterException(
          "cannot create the register " + file + ": " + e + Shortage.explain(file, e), e);
    }
  }

  /**
   * Returns a function that reads the storage identity of a register on this host.
   *
   * @param isVolumeSingle whether the platform guarantees that the volume is attached to one host
   *     at a time
   */
  static StorageIdentityFinder finder(String address, boolean isVolumeSingle) {
    return (path, id) -> StorageIdentityReader.read(path, address, id, isVolumeSingle);
  }

  /**
   * Locks the register by means of a separate lock file. A lock on the register file alone would be
   * released if this process opened and closed that file, for example to copy it.
   */
  private static LockFile lock(Path file) throws IOException {
    return LockFile.acquire(
        file.resolveSibling(file.getFileName() + ".lock"), pid -> RegisterFile.inUse(file, pid));
  }

  private void open(String cluster, SortedSet<Integer> nodeIds) throws IOException {
    lock = lock(file);
    stored = RegisterFile.open(file);
    check(cluster);
    damagedSlot = stored.damagedSlot();
    if (stored.header().format() != RegisterLayout.FORMAT) {
      stored = stored.migrate(finder);
    }
    SlotMetadata kept = stored.newest().kept();
    boolean isEmpty = kept.registerId() == 0;
    isMoved = isEmpty || !kept.storage().isSameDirectoryAs(finder.find(file, kept.registerId()));
    if (!stored.header().nodeIds().equals(nodeIds)) {
      stored = stored.list(nodeIds, isMoved, finder);
    }
    load();
    Path seen = file.resolveSibling(file.getFileName() + ".seen");
    notes = LastSeenFile.open(seen, clusterId(), nodeIds);
    // Write even if nothing changed. After a failed write, the page cache may hold data that is not
    // on disk.
    SlotMetadata now = current.kept();
    write(current.view(), former, isMoved ? now : now.at(finder.find(file, id())));
  }

  private void check(String cluster) {
    Header header = stored.header();
    if (!header.cluster().equals(cluster)) {
      throw new RegisterException(
          "register "
              + file
              + " belongs to cluster '"
              + header.cluster()
              + "', not to '"
              + cluster
              + "'. Correct hotpair.dir or hotpair.cluster");
    }
  }

  private void load() throws IOException {
    pages = new SyncPageWriter(file, RegisterLayout.PAGE_LENGTH);
    slots = stored.slots();
    current = stored.newest();
    former = current.former();
  }

  Path path() {
    return file;
  }

  @Override
  public String cluster() {
    return stored.header().cluster();
  }

  @Override
  public SortedSet<Integer> nodeIds() {
    return Collections.unmodifiableSortedSet(new TreeSet<>(stored.header().nodeIds()));
  }

  @Override
  public View read() {
    return current.view();
  }

  @Override
  public List<Member> former() {
    return former;
  }

  /** {@inheritDoc} The change becomes durable at the next {@link #mirror}. */
  @Override
  public void forgetFormer() {
    former = List.of();
  }

  @Override
  public boolean compareAndSet(long expectedVersion, View next, List<Member> nextFormer) {
    if (next.version() <= expectedVersion) {
      throw new IllegalArgumentException(
          "version " + next.version() + " is not above " + expectedVersion);
    }
    checkNodes(next.members());
    checkNodes(nextFormer);
    if (current.view().version() != expectedVersion) {
      return false;
    }
    write(next, nextFormer, current.kept());
    former = nextFormer;
    return true;
  }

  private void checkNodes(List<Member> members) {
    for (Member member : members) {
      if (!stored.header().nodeIds().contains(member.nodeId())) {
        throw new IllegalArgumentException("node " + member.nodeId() + " is not in " + file);
      }
    }
  }

  @Override
  public long clusterId() {
    return stored.header().clusterId();
  }

  @Override
  public long id() {
    return current.kept().registerId();
  }

  /** Returns whether the register is empty and does not even have a cluster id. */
  boolean isBlank() {
    return id() == 0 && clusterId() == ClusterId.UNKNOWN;
  }

  @Override
  public boolean isMoved() {
    return isMoved;
  }

  @Override
  public void takeOver(
      long nextId, long clusterId, View view, List<Member> nextFormer, ClusterMetadata metadata) {
    checkNodes(view.members());
    checkNodes(nextFormer);
    SlotMetadata kept = new SlotMetadata(nextId, finder.find(file, nextId), metadata);
    if (clusterId == clusterId()) {
      write(view, nextFormer, kept);
    } else {
      belongTo(clusterId, new RegisterSlot(0, view, nextFormer, kept));
    }
    former = nextFormer;
    isMoved = false;
  }

  /** Rewrites an empty register with the cluster id that it has just learned. */
  private void belongTo(long clusterId, RegisterSlot content) {
    isBroken = true;
    try {
      pages.close();
      Header header = RegisterLayout.header(cluster(), nodeIds(), clusterId);
      stored = stored.replace(header, content, finder);
      load();
      notes.belongTo(clusterId);
    } catch (IOException e) {
      throw new RegisterException(
          "cannot write the register " + file + ": " + e + Shortage.explain(file, e), e);
    }
    isBroken = false;
  }

  @Override
  public int draw() {
    return RegisterLayout.draw();
  }

  @Override
  public long wallClockMs() {
    return System.currentTimeMillis();
  }

  @Override
  public ClusterMetadata metadata() {
    return current.kept().metadata();
  }

  @Override
  public void keep(ClusterMetadata next) {
    write(current.view(), former, current.kept().with(next));
  }

  @Override
  public LastSeen lastSeen(int nodeId) {
    return notes == null ? LastSeen.NOTHING : notes.get(nodeId);
  }

  @Override
  public void note(int nodeId, LastSeen seen) {
    if (notes != null) {
      notes.set(nodeId, seen);
    }
  }

  /** Returns the file that {@link #note} writes to, or null during the warm-up. */
  LastSeenFile notes() {
    return notes;
  }

  /**
   * Copies the current content to the file's other slot, unless both slots are already equal. Call
   * this method after the view has been sent, when the watchdog has no urgent work.
   *
   * @throws RegisterException if the write fails
   */
  public void mirror() {
    if (!isMirrored()) {
      write(current.view(), former, current.kept());
    }
  }

  /** Returns whether both slots hold the current content. */
  public boolean isMirrored() {
    return slots[0] != null
        && slots[1] != null
        && slots[0].hasSameContent(slots[1])
        && current.former().equals(former);
  }

  private void write(View view, List<Member> besideIt, SlotMetadata kept) {
    if (isBroken) {
      throw new RegisterException("register " + file + " failed earlier and must be reopened");
    }
    RegisterSlot next = new RegisterSlot(current.sequence() + 1, view, besideIt, kept);
    ByteBuffer page = next.toPage();
    int index = current == slots[0] ? 1 : 0;
    isBroken = true;
    try {
      long startNs = System.nanoTime();
      pages.write(page, RegisterFile.offsetOf(index));
      lastForceNs = System.nanoTime() - startNs;
      maxForceNs = Math.max(maxForceNs, lastForceNs);
    } catch (IOException e) {
      throw new RegisterException(
          "cannot write version "
              + view.version()
              + " into the register "
              + file
              + ": "
              + e
              + ". That view was not sent to any node. Repair the disk and restart the watchdog",
          e);
    }
    isBroken = false;
    slots[index] = next;
    current = next;
  }

  /**
   * Returns the slot (0 or 1) that was found corrupt and repaired on opening, or -1 if both were
   * intact. The most likely cause is an interrupted write.
   */
  public int damagedSlot() {
    return damagedSlot;
  }

  /** Returns the duration of the last write, including its fsync. */
  public long lastForceNs() {
    return lastForceNs;
  }

  public long maxForceNs() {
    return maxForceNs;
  }

  @Override
  public void close() {
    boolean isNothingInIt = current != null && isBlank();
    // Everything is already fsynced, so errors on closing lose nothing.
    CloseHelper.quietCloseAll(notes, pages, stored);
    if (isNothingInIt) {
      IoUtil.deleteIfExists(file.toFile());
    }
    CloseHelper.quietClose(lock);
  }
}
