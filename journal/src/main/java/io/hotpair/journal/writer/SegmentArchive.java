package io.hotpair.journal.writer;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.DirectoryLock;
import io.hotpair.journal.directory.NodeIdentity;
import io.hotpair.journal.directory.SkipFile;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.segment.ForcedMark;
import io.hotpair.journal.segment.Recovery;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentMap;
import io.hotpair.journal.segment.SegmentStore;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * Moves pruned segments to an archive, which is a journal directory that the tools can read.
 *
 * <p>Several nodes may be configured with the same directory. The first node that archives there
 * owns the directory, and every other node uses its own subdirectory. Not thread-safe.
 */
public final class SegmentArchive {
  private static final String BEFORE = "before-";

  private final SegmentStore store;
  private final Path configured;

  SegmentArchive(SegmentStore store, Path configured) {
    this.store = store;
    this.configured = configured;
  }

  /**
   * Archives a segment. On the same file system, the segment is moved. Otherwise it is copied, and
   * the caller deletes the original. The call can be repeated after a failure or a crash.
   */
  void add(SegmentId segment) throws IOException {
    // The records are fsynced already, but the mark is not, and nothing raises it in the archive.
    DurableFiles.forceTree(store.path(segment));
    SegmentStore archive = new SegmentStore(claimDirectory());
    Path target = archive.path(segment);
    DurableFiles.createDirectories(target.getParent());
    boolean isSameDisk =
        Files.getFileStore(store.path(segment)).equals(Files.getFileStore(target.getParent()));
    if (!isSameDisk && Files.exists(target) && isCopied(segment, target)) {
      return;
    }
    if (!continues(archive, segment)) {
      setAside(archive.journalDirectory());
    }
    NodeIdentity.markForBatches(archive.journalDirectory());
    SkipTable skips = SkipFile.read(store.journalDirectory());
    if (!skips.rows().isEmpty()) {
      SkipFile.write(archive.journalDirectory(), skips);
    }
    if (isSameDisk) {
      DurableFiles.rename(store.path(segment), target);
    } else {
      copy(segment, target);
    }
  }

  /** Returns the directory that holds this node's segments and no other node's. */
  private Path claimDirectory() throws IOException {
    NodeIdentity self = NodeIdentity.read(store.journalDirectory());
    Path subdirectory = subdirectory(configured, self);
    if (!Files.exists(subdirectory) && tryClaim(configured, self)) {
      return configured;
    }
    identify(subdirectory);
    return subdirectory;
  }

  private static Path subdirectory(Path configured, NodeIdentity node) {
    String cluster = URLEncoder.encode(node.clusterName(), StandardCharsets.UTF_8);
    return configured.resolve(cluster + "-node-" + node.nodeId());
  }

  /**
   * Finds a node's archived journal.
   *
   * @param configured the archive directory in the node's settings.
   * @return a journal directory, or empty if nothing has been archived yet.
   * @throws JournalException if the directory does not exist or belongs to another cluster.
   */
  public static Optional<Path> find(Path configured, String clusterName, int nodeId) {
    if (!Files.isDirectory(configured)) {
      throw new JournalException(
          "the archive " + configured + " does not exist. Give hotpair.retention.archive.dir");
    }
    Path own = subdirectory(configured, new NodeIdentity(clusterName, nodeId));
    Path archive = Files.isDirectory(own) ? own : configured;
    if (!hasOwner(archive) && !Files.exists(archive.resolve(SegmentStore.DIRECTORY_NAME))) {
      return Optional.empty();
    }
    // Another node's archive works too, because all nodes have the same committed records.
    NodeIdentity owner = NodeIdentity.read(archive);
    if (!owner.clusterName().equals(clusterName)) {
      throw new JournalException(
          archive + " is the archive of " + owner + ". Give one of cluster '" + clusterName + "'");
    }
    return Optional.of(archive);
  }

  private boolean tryClaim(Path directory, NodeIdentity self) throws IOException {
    if (Files.exists(directory.resolve(DirectoryLock.FILE_NAME))) {
      return false; // a node's live journal, possibly this node's own
    }
    DurableFiles.createDirectories(directory);
    Path identity = directory.resolve(NodeIdentity.FILE_NAME);
    try {
      // The copy creates its target exclusively, so only one of two racing nodes succeeds.
      Files.copy(store.journalDirectory().resolve(NodeIdentity.FILE_NAME), identity);
    } catch (FileAlreadyExistsException e) {
      if (!hasOwner(directory) || !NodeIdentity.read(directory).equals(self)) {
        return false;
      }
    }
    DurableFiles.forceFile(identity);
    DurableFiles.forceDirectory(directory);
    return true;
  }

  /** An empty NODE file is a claim that is still being written, or that a crash interrupted. */
  private static boolean hasOwner(Path directory) {
    return directory.resolve(NodeIdentity.FILE_NAME).toFile().length() > 0;
  }

  /** Creates a directory that no other node uses, and names this node as its owner. */
  private void identify(Path directory) throws IOException {
    DurableFiles.createDirectories(directory);
    if (!hasOwner(directory)) {
      NodeIdentity.copy(store.journalDirectory(), directory);
    }
  }

  /**
   * Returns whether a segment directly follows the archived segments. It does not if the node was
   * re-initialized or has installed a snapshot. Readers would then skip records or find a gap.
   */
  private static boolean continues(SegmentStore archive, SegmentId segment) throws IOException {
    SegmentMap archived = archive.list();
    if (archived.isEmpty()) {
      return true;
    }
    SegmentId last = archived.last();
    return !segment.isBase()
        && segment.ordinal() > last.ordinal()
        && segment.firstSequence() > last.firstSequence()
        && reaches(archive, last, segment.firstSequence() - 1);
  }

  private static boolean reaches(SegmentStore archive, SegmentId last, long sequence)
      throws IOException {
    try {
      // Earlier releases did not fsync the mark, so it may be too low.
      return ForcedMark.read(archive.path(last)) >= sequence
          || Recovery.of(archive, new SegmentMap(List.of(last))).lastSequence() == sequence;
    } catch (JournalException e) {
      return false; // a damaged archive must not stop pruning
    }
  }

  /**
   * Moves the archived segments to the next unused {@code before-N} directory, which becomes a
   * separate journal.
   */
  private void setAside(Path archive) throws IOException {
    int number = 1;
    while (Files.exists(archive.resolve(BEFORE + number))) {
      number++;
    }
    Path before = archive.resolve(BEFORE + number);
    identify(before);
    Path segments = archive.resolve(SegmentStore.DIRECTORY_NAME);
    DurableFiles.rename(segments, before.resolve(SegmentStore.DIRECTORY_NAME));
    DurableFiles.createDirectories(segments);
  }

  /** Returns whether an earlier attempt copied the segment but did not delete the original. */
  private boolean isCopied(SegmentId segment, Path target) throws IOException {
    for (Path file : DurableFiles.list(store.path(segment))) {
      Path copy = target.resolve(file.getFileName().toString());
      if (!Files.exists(copy) || Files.mismatch(file, copy) >= 0) {
        return false;
      }
    }
    return true;
  }

  private void copy(SegmentId segment, Path target) throws IOException {
    Path aside = target.resolveSibling(DurableFiles.ASIDE_PREFIX + segment);
    if (Files.exists(aside)) {
      DurableFiles.deleteTree(aside);
    }
    Files.createDirectory(aside);
    for (Path file : DurableFiles.list(store.path(segment))) {
      Files.copy(
          file, aside.resolve(file.getFileName().toString()), StandardCopyOption.COPY_ATTRIBUTES);
    }
    DurableFiles.forceTree(aside);
    DurableFiles.rename(aside, target);
  }
}
