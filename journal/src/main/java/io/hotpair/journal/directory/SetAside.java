package io.hotpair.journal.directory;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.KeyValueFile;
import io.hotpair.journal.disk.LockFile;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Moves aside a journal that the node must no longer use. The files are kept in {@code given-up/1},
 * {@code given-up/2} and so on, and the journal tools can read each of these like a node's
 * directory.
 *
 * <p>A subdirectory on another disk stays where it is. The node's files move into its own {@code
 * given-up-1}, to which a symbolic link in {@code given-up/1} leads.
 *
 * <p>A running node only schedules the move, by writing the SET-ASIDE file. The move happens the
 * next time that the journal is opened, before any record is read.
 *
 * <p>A node that will keep a part of its files has them copied instead. The copies are hard links
 * if possible, so they take no time and no space. A truncation changes no existing file.
 */
public final class SetAside {
  /** The name of the subdirectory that holds the journals that were moved aside. */
  public static final String DIRECTORY_NAME = "given-up";

  static final String ORDER_NAME = "SET-ASIDE";
  private static final String INNER_PREFIX = DIRECTORY_NAME + "-";
  private static final int KEPT = 3;
  private static final String NUMBER = "number";
  private static final String NAMES = "names";
  private static final String KEEP = "keep";

  /** What a node keeps in each subdirectory. The root of a disk may hold other files as well. */
  private static final Map<String, Predicate<String>> OWN_NAMES =
      Map.of(
          SegmentStore.DIRECTORY_NAME,
          matching("SKIPS").or(name -> SegmentId.parse(name) != null),
          "snapshots",
          matching(
              "(\\.part-)?s\\d+-e\\d+(-l\\d+)?|\\.outputs-.*|\\.deleted|BASELINE|REQUEST(\\.failed)?"),
          NodeFiles.OUTPUTS,
          matching("segments|NODE|MEMBERSHIP|INCARNATION|LOCK|LOST-WRITES|SET-ASIDE"));

  private enum Transfer {
    MOVE,
    COPY;

    void apply(Path from, Path to) throws IOException {
      if (this == MOVE) {
        Files.move(from, to);
      } else {
        LinkedCopy.create(from, to);
      }
    }
  }

  private SetAside() {}

  private static Predicate<String> matching(String names) {
    return name -> name.matches(names) || name.startsWith(DurableFiles.ASIDE_PREFIX);
  }

  /**
   * Schedules the journal to be moved aside the next time that it is opened.
   *
   * @param directory the node's directory, which this process must have locked.
   * @param besides the names of other files and directories to move with the journal. They need not
   *     exist.
   * @return the directory to which the files will be moved.
   * @throws JournalException if the disk fails.
   */
  public static Path order(Path directory, List<String> besides) {
    return order(directory, besides, Transfer.MOVE);
  }

  /** Like {@link #order(Path, List)}, but the files will also stay where they are. */
  public static Path orderCopy(Path directory, List<String> besides) {
    return order(directory, besides, Transfer.COPY);
  }

  private static Path order(Path directory, List<String> besides, Transfer transfer) {
    try {
      long number =
          1 + kept(directory, besides).stream().mapToLong(SetAside::numberOf).max().orElse(0);
      Map<String, String> values = new LinkedHashMap<>();
      values.put(NUMBER, Long.toString(number));
      values.put(NAMES, String.join("/", besides));
      if (transfer == Transfer.COPY) {
        values.put(KEEP, "1");
      }
      DurableFiles.replace(directory.resolve(ORDER_NAME), KeyValueFile.format(values));
      return target(directory, number);
    } catch (IOException e) {
      throw new JournalException("cannot move the journal " + directory + " aside: " + e, e);
    }
  }

  /**
   * Schedules a closed journal to be moved aside, if a condition holds. The directory is locked
   * while the condition is evaluated, so the node cannot start meanwhile.
   *
   * @param clusterName the cluster that the directory must belong to.
   * @param nodeId the node that the directory must belong to.
   * @param besides the names of other files and directories to move with the journal. They need not
   *     exist.
   * @param condition the condition, which may block.
   * @return the directory to which the files will be moved, or empty if the condition was false.
   * @throws JournalException if the directory is in use or belongs to another node, or if the disk
   *     fails.
   */
  @SuppressWarnings("try") // the lock is held but never referenced
  public static Optional<Path> orderIf(
      Path directory,
      String clusterName,
      int nodeId,
      List<String> besides,
      BooleanSupplier condition) {
    try (LockFile lock = DirectoryLock.acquire(directory)) {
      new NodeIdentity(clusterName, nodeId).claim(directory, true);
      return condition.getAsBoolean() ? Optional.of(order(directory, besides)) : Optional.empty();
    } catch (IOException e) {
      throw new JournalException("cannot lock " + directory + ": " + e, e);
    }
  }

  private static Path target(Path directory, long number) {
    return directory.resolve(DIRECTORY_NAME).resolve(Long.toString(number));
  }

  /** Returns the directories with the files of earlier moves, on all disks. */
  private static List<Path> kept(Path directory, List<String> besides) throws IOException {
    List<Path> kept = new ArrayList<>();
    for (Path moved : moved(directory, besides)) {
      kept.addAll(numbered(moved, INNER_PREFIX));
      kept.addAll(numbered(moved.resolve(SegmentStore.DIRECTORY_NAME), INNER_PREFIX));
    }
    kept.addAll(numbered(directory.resolve(DIRECTORY_NAME), ""));
    return kept;
  }

  private static List<Path> moved(Path directory, List<String> besides) {
    return Stream.concat(besides.stream(), Stream.of(SegmentStore.DIRECTORY_NAME))
        .filter(name -> !name.isEmpty())
        .map(directory::resolve)
        .toList();
  }

  static List<Path> numbered(Path parent, String prefix) throws IOException {
    return !Files.isDirectory(parent)
        ? List.of()
        : DurableFiles.list(parent).stream()
            .filter(path -> path.getFileName().toString().matches(prefix + "[0-9]{1,18}"))
            .toList();
  }

  private static long numberOf(Path kept) {
    return Long.parseLong(kept.getFileName().toString().replace(INNER_PREFIX, ""));
  }

  /** Performs a scheduled move, or finishes a move that a crash interrupted. */
  public static void carryOut(Path directory) throws IOException {
    Path order = directory.resolve(ORDER_NAME);
    if (!Files.exists(order)) {
      return;
    }
    KeyValueFile values = KeyValueFile.read(order);
    long number = values.number(NUMBER);
    List<String> besides = List.of(values.text(NAMES).split("/", -1));
    Path target = target(directory, number);
    Transfer transfer = values.has(KEEP) ? Transfer.COPY : Transfer.MOVE;
    requireDisks(directory, besides);
    Membership.forgetComplete(directory);
    DurableFiles.createDirectories(target);
    NodeIdentity.copy(directory, target);
    boolean isTargetSeparate = DiskLayout.isSeparate(target.getParent());
    for (Path from : moved(directory, besides)) {
      if (Files.exists(from)) {
        forceAll(from);
        move(from, target.resolve(from.getFileName()), number, isTargetSeparate, transfer);
      }
    }
    DurableFiles.forceDirectory(target);
    DurableFiles.forceDirectory(directory);
    Files.delete(order);
    DurableFiles.forceDirectory(directory);
    deleteOld(directory, besides);
  }

  /** Files on a missing disk would stay behind, and later be mixed with the new history. */
  private static void requireDisks(Path directory, List<String> besides) {
    List<Path> needed = new ArrayList<>(List.of(directory.resolve(DIRECTORY_NAME)));
    for (Path moved : moved(directory, besides)) {
      needed.addAll(List.of(moved, moved.resolve(SegmentStore.DIRECTORY_NAME)));
    }
    needed.forEach(DiskLayout::requireMounted);
  }

  /** The output log's own moves share a disk with these, so only this directory's numbers count. */
  private static void deleteOld(Path directory, List<String> besides) throws IOException {
    List<Long> own =
        numbered(directory.resolve(DIRECTORY_NAME), "").stream()
            .map(SetAside::numberOf)
            .sorted()
            .toList();
    List<Long> old = own.subList(0, Math.max(0, own.size() - KEPT));
    for (Path kept : kept(directory, besides)) {
      if (old.contains(numberOf(kept))) {
        DurableFiles.deleteTree(kept);
      }
    }
  }

  /** Every step can be repeated, so the next start finishes a move that a crash has interrupted. */
  private static void move(
      Path from, Path to, long number, boolean isTargetSeparate, Transfer transfer)
      throws IOException {
    boolean staysInPlace =
        isTargetSeparate
            || DiskLayout.isSeparate(from)
            || DiskLayout.isSeparate(from.resolve(SegmentStore.DIRECTORY_NAME))
            || !numbered(from, INNER_PREFIX).isEmpty();
    if (!staysInPlace || !Files.isDirectory(from)) {
      transfer.apply(from, to);
      return;
    }
    Path inner = from.resolve(INNER_PREFIX + number);
    DurableFiles.createDirectories(inner);
    Predicate<String> isOwn = OWN_NAMES.get(from.getFileName().toString());
    for (Path entry : DurableFiles.list(from)) {
      String name = entry.getFileName().toString();
      if (!isOwn.test(name)) {
        continue;
      }
      if (name.equals(SegmentStore.DIRECTORY_NAME)) {
        move(entry, inner.resolve(name), number, false, transfer);
      } else {
        transfer.apply(entry, inner.resolve(name));
      }
    }
    DurableFiles.forceDirectory(inner);
    DurableFiles.forceDirectory(from);
    if (!Files.isSymbolicLink(to)) {
      Files.createSymbolicLink(to, inner.toRealPath());
    }
  }

  /** A killed process leaves records that are not fsynced, and these may be the only copy. */
  private static void forceAll(Path path) {
    try {
      if (Files.isDirectory(path)) {
        DurableFiles.list(path).forEach(SetAside::forceAll);
        DurableFiles.forceDirectory(path);
      } else {
        DurableFiles.forceFile(path);
      }
    } catch (IOException e) {
      // A damaged file must not prevent the repair that replaces it.
    }
  }
}
