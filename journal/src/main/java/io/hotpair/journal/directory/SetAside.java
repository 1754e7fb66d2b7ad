package io.hotpair.journal.directory;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.KeyValueFile;
import io.hotpair.journal.disk.LockFile;
import io.hotpair.journal.segment.SegmentStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Moves aside a journal that the node must no longer use. The files are kept in {@code given-up/1},
 * {@code given-up/2} and so on, and the journal tools can read each of these like a node's
 * directory.
 *
 * <p>A running node only schedules the move, by writing the SET-ASIDE file. The move happens the
 * next time that the journal is opened, before any record is read.
 */
public final class SetAside {
  /** The name of the subdirectory that holds the journals that were moved aside. */
  public static final String DIRECTORY_NAME = "given-up";

  static final String ORDER_NAME = "SET-ASIDE";
  private static final int KEPT = 3;
  private static final String NUMBER = "number";
  private static final String NAMES = "names";

  private SetAside() {}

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
    try {
      long number = 1 + numbers(directory).stream().mapToLong(Long::longValue).max().orElse(0);
      Map<String, String> values = new LinkedHashMap<>();
      values.put(NUMBER, Long.toString(number));
      values.put(NAMES, String.join("/", besides));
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

  private static List<Long> numbers(Path directory) throws IOException {
    Path all = directory.resolve(DIRECTORY_NAME);
    return !Files.isDirectory(all)
        ? List.of()
        : DurableFiles.list(all).stream()
            .map(path -> path.getFileName().toString())
            .filter(name -> name.matches("[0-9]{1,18}"))
            .map(Long::parseLong)
            .sorted()
            .toList();
  }

  /** Performs a scheduled move, or finishes a move that a crash interrupted. */
  public static void carryOut(Path directory) throws IOException {
    Path order = directory.resolve(ORDER_NAME);
    if (!Files.exists(order)) {
      return;
    }
    KeyValueFile values = KeyValueFile.read(order);
    Path target = target(directory, values.number(NUMBER));
    DurableFiles.createDirectories(target);
    NodeIdentity.copy(directory, target);
    for (String name : values.text(NAMES).split("/")) {
      move(directory, target, name);
    }
    move(directory, target, SegmentStore.DIRECTORY_NAME);
    DurableFiles.forceDirectory(target);
    DurableFiles.forceDirectory(directory);
    Files.delete(order);
    DurableFiles.forceDirectory(directory);
    List<Long> numbers = numbers(directory);
    for (long old : numbers.subList(0, Math.max(0, numbers.size() - KEPT))) {
      DurableFiles.deleteTree(target(directory, old));
    }
  }

  private static void move(Path directory, Path target, String name) throws IOException {
    Path from = directory.resolve(name);
    if (!name.isEmpty() && Files.exists(from)) {
      forceAll(from);
      Files.move(from, target.resolve(name));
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
