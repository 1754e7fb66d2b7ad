package io.hotpair.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What a node had and may not go on from, kept beside its journal: {@code given-up/1}, {@code
 * given-up/2}, ..., each of which journal tools read like a node's directory. A running node only
 * orders it (file SET-ASIDE); it is carried out when its journal is opened next, before anything is
 * read.
 */
public final class SetAside {
  /** Name of the directory, in the node's. */
  public static final String DIRECTORY_NAME = "given-up";

  static final String ORDER_NAME = "SET-ASIDE";
  private static final int KEPT = 3;
  private static final String NUMBER = "number";
  private static final String NAMES = "names";

  private SetAside() {}

  /**
   * Has the journal set aside at the next opening.
   *
   * @param directory of the node, which this process has locked.
   * @param besides names of what goes with the journal; they need not exist.
   * @return where all that will be.
   * @throws JournalException if the disk refuses.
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
   * Orders the same for a journal that is not open, if a condition holds. The directory is locked
   * while the condition is evaluated, so no process of this node can use it meanwhile.
   *
   * @param directory of the node.
   * @param clusterName of the cluster that the directory must belong to.
   * @param nodeId of the node that the directory must belong to.
   * @param besides names of what goes with the journal; they need not exist.
   * @param condition decides; it may block.
   * @return where the files will be, or empty if the condition did not hold.
   * @throws JournalException if the directory is in use or another node's, or the disk fails.
   */
  @SuppressWarnings("try") // the lock is only held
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

  /** Carries out what was ordered; after a crash on the way, the rest of it. */
  static void carryOut(Path directory) throws IOException {
    Path order = directory.resolve(ORDER_NAME);
    if (!Files.exists(order)) {
      return;
    }
    KeyValueFile values = KeyValueFile.read(order);
    Path target = target(directory, values.number(NUMBER));
    DurableFiles.createDirectories(target);
    Path owner = target.resolve(NodeIdentity.FILE_NAME);
    if (!Files.exists(owner)) {
      Files.copy(directory.resolve(NodeIdentity.FILE_NAME), owner);
    }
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
      Files.move(from, target.resolve(name));
    }
  }
}
