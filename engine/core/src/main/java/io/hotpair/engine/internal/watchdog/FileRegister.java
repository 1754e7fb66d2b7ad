package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.host.HomeReader;
import io.hotpair.engine.internal.protocol.identity.LastSeen;
import io.hotpair.engine.internal.protocol.identity.Ledger;
import io.hotpair.engine.internal.protocol.watchdog.Register;
import io.hotpair.engine.internal.protocol.watchdog.RegisterException;
import io.hotpair.engine.internal.watchdog.RegisterFile.HomeFinder;
import io.hotpair.engine.internal.watchdog.RegisterLayout.Header;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.DurableFiles;
import io.hotpair.journal.LockFile;
import io.hotpair.transport.ClusterId;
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
 * A register in one file on this host: a header, and two slots that are written in turn, in place,
 * and forced. The file never grows, so a force has no metadata to write. One process at a time may
 * have it open, and one thread uses it. Beside it lie the file by which it is locked and the notes
 * of what nodes' directories have.
 *
 * <p>When the process or the host dies within a write, the slot being written may be torn; the
 * other one then holds what was before. That is right: a view is told to nobody before its force
 * returned, so nobody has ever seen the torn one. Once a view was told, {@link #mirror()} copies it
 * into the other slot, so that a slot that goes bad on the disk later does not bring an old view
 * back either.
 */
public final class FileRegister implements Register, AutoCloseable {
  private final Path file;
  private final HomeFinder finder;
  private LockFile lock;
  private RegisterFile stored;
  private ForcedPages pages;
  private LastSeenFile notes;
  private RegisterSlot[] slots;
  private RegisterSlot current;
  private List<Member> former;
  private int damagedSlot = -1;
  private boolean isMoved;
  private boolean isBroken;
  private long lastForceNs;
  private long maxForceNs;

  private FileRegister(Path file, HomeFinder finder) {
    this.file = file;
    this.finder = finder;
  }

  /** Creates the file of a new cluster on a host whose address does not matter. */
  public static void create(Path file, String cluster, SortedSet<Integer> nodeIds) {
    create(file, cluster, nodeIds, finder("", false));
  }

  /**
   * Creates the file of a new cluster, with version 0. Either the whole file is there afterwards,
   * or none. Its name has 1 to 64 bytes of UTF-8.
   *
   * @throws RegisterException if the file exists or cannot be written.
   */
  static void create(Path file, String cluster, SortedSet<Integer> nodeIds, HomeFinder finder) {
    Header header = RegisterLayout.header(cluster, nodeIds, RegisterLayout.newClusterId());
    create(file, header, RegisterSlot.ofNew(RegisterLayout.newRegisterId()), finder);
  }

  /**
   * Creates a file that holds nothing yet: that of a watchdog which stands by, or whose register is
   * lost for good. What it is to hold the nodes have. With a cluster id of 0 they say that, too.
   *
   * @throws RegisterException if the file exists or cannot be written.
   */
  static void replaceLost(
      Path file, String cluster, long clusterId, SortedSet<Integer> nodeIds, HomeFinder finder) {
    create(file, RegisterLayout.header(cluster, nodeIds, clusterId), RegisterSlot.ofNew(0), finder);
  }

  private static void create(Path file, Header header, RegisterSlot slot, HomeFinder finder) {
    Path absolute = file.toAbsolutePath();
    try {
      refuseToReplace(absolute);
      DurableFiles.createDirectories(absolute.getParent());
      try (LockFile creating = lock(absolute)) {
        refuseToReplace(absolute);
        RegisterFile.make(absolute, header, slot, finder);
      }
    } catch (IOException e) {
      throw new RegisterException("cannot create the register " + absolute + ": " + e, e);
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
    try (RegisterFile stored = RegisterFile.open(file)) {
      KeptLedger kept = stored.newest().kept();
      return kept != null && kept.registerId() == 0;
    } catch (RegisterException e) {
      return false; // it is in use, or says something that cannot be read
    }
  }

  /** Opens a file on a host whose address does not matter. */
  public static FileRegister open(Path file, String cluster, SortedSet<Integer> nodeIds) {
    return open(file, cluster, nodeIds, finder("", false));
  }

  /**
   * Opens a file that {@link #create} made; one that is missing is made, empty. One of an older
   * format is brought up to date, and one that lists other nodes lists these from now on: none may
   * miss that is needed.
   *
   * @throws RegisterException if it is damaged, in use, or of another cluster.
   */
  static FileRegister open(
      Path file, String cluster, SortedSet<Integer> nodeIds, HomeFinder finder) {
    Path absolute = file.toAbsolutePath();
    if (!Files.exists(absolute)) {
      // It is another watchdog's, or lost: the nodes have what it is to hold.
      replaceLost(absolute, cluster, ClusterId.UNKNOWN, nodeIds, finder);
    }
    FileRegister register = null;
    try {
      // A file that is brought up to date takes the place of the old one, not of a link to it.
      register = new FileRegister(absolute.toRealPath(), finder);
      register.open(cluster, nodeIds);
      return register;
    } catch (IOException e) {
      CloseHelper.quietClose(register);
      throw new RegisterException("cannot open the register " + absolute + ": " + e, e);
    } catch (RuntimeException e) {
      CloseHelper.quietClose(register);
      throw e;
    }
  }

  /**
   * Makes a register that nobody else can know of, and that need not outlive the process.
   *
   * @throws RegisterException if it cannot be written.
   */
  static FileRegister rehearsed(Path file, SortedSet<Integer> nodeIds) {
    Header header = RegisterLayout.header("rehearsal", nodeIds, RegisterLayout.newClusterId());
    FileRegister register = new FileRegister(file, null);
    try {
      RegisterFile.makeBrief(file, header, RegisterSlot.ofNew(RegisterLayout.newRegisterId()));
      register.stored = RegisterFile.open(file);
      register.load();
      return register;
    } catch (IOException e) {
      register.close();
      throw new RegisterException("cannot create the register " + file + ": " + e, e);
    }
  }

  /**
   * Finds the home of a register on this host. The volume is single if the platform guarantees that
   * it is in one place at a time.
   */
  static HomeFinder finder(String address, boolean isVolumeSingle) {
    return (path, id) -> HomeReader.read(path, address, id, isVolumeSingle);
  }

  /** Nothing else opens this file: to read or copy the register does not unlock it. */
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
    KeptLedger kept = stored.newest().kept();
    boolean isEmpty = kept.registerId() == 0;
    isMoved = isEmpty || !kept.home().isTakenOverBy(finder.find(file, kept.registerId()));
    if (!stored.header().nodeIds().equals(nodeIds)) {
      stored = stored.list(nodeIds, isMoved, finder);
    }
    load();
    Path seen = file.resolveSibling(file.getFileName() + ".seen");
    notes = LastSeenFile.open(seen, clusterId(), nodeIds);
    // Even if it is the same: after a failed write the system may show what the disk does not have.
    KeptLedger now = current.kept();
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
    pages = new ForcedPages(file, RegisterLayout.PAGE_LENGTH);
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

  /** {@inheritDoc} {@link #mirror} makes it durable. */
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

  /** Whether nothing is in it, not even of which pair it is. */
  boolean isBlank() {
    return id() == 0 && clusterId() == ClusterId.UNKNOWN;
  }

  @Override
  public boolean isMoved() {
    return isMoved;
  }

  @Override
  public void takeOver(
      long nextId, long clusterId, View view, List<Member> nextFormer, Ledger ledger) {
    checkNodes(view.members());
    checkNodes(nextFormer);
    KeptLedger kept = new KeptLedger(nextId, finder.find(file, nextId), ledger);
    if (clusterId == clusterId()) {
      write(view, nextFormer, kept);
    } else {
      belongTo(clusterId, new RegisterSlot(0, view, nextFormer, kept));
    }
    former = nextFormer;
    isMoved = false;
  }

  /** An empty register gets to know its pair. */
  private void belongTo(long clusterId, RegisterSlot content) {
    isBroken = true;
    try {
      pages.close();
      Header header = RegisterLayout.header(cluster(), nodeIds(), clusterId);
      stored = stored.replace(header, content, finder);
      load();
      notes.belongTo(clusterId);
    } catch (IOException e) {
      throw new RegisterException("cannot write the register " + file + ": " + e, e);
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
  public Ledger ledger() {
    return current.kept().ledger();
  }

  @Override
  public void keep(Ledger next) {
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

  /** Where {@link #note} leaves them; null in a rehearsal. */
  LastSeenFile notes() {
    return notes;
  }

  /**
   * Copies what is current into the other slot, unless it is there already. To be called when there
   * is time, once a view was told.
   *
   * @throws RegisterException if that fails.
   */
  public void mirror() {
    if (!isMirrored()) {
      write(current.view(), former, current.kept());
    }
  }

  /** Whether both slots hold what is current. */
  public boolean isMirrored() {
    return slots[0] != null
        && slots[1] != null
        && slots[0].saysAs(slots[1])
        && current.former().equals(former);
  }

  private void write(View view, List<Member> besideIt, KeptLedger kept) {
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
   * The slot, 0 or 1, that was found damaged on opening, and mended: by a write that was cut off,
   * most likely. -1 if both were sound.
   */
  public int damagedSlot() {
    return damagedSlot;
  }

  /** How long the last write and force took. */
  public long lastForceNs() {
    return lastForceNs;
  }

  public long maxForceNs() {
    return maxForceNs;
  }

  @Override
  public void close() {
    boolean isNothingInIt = current != null && isBlank();
    // Everything was forced before; there is nothing to lose.
    CloseHelper.quietCloseAll(notes, pages, stored);
    if (isNothingInIt) {
      IoUtil.deleteIfExists(file.toFile());
    }
    CloseHelper.quietClose(lock);
  }
}
