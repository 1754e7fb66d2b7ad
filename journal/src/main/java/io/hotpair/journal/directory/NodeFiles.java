package io.hotpair.journal.directory;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.KeyValueFile;
import io.hotpair.journal.manifest.BackupManifests;
import io.hotpair.journal.segment.SegmentStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Reads the small files of a node's directory without locking or changing the directory.
 *
 * @param clusterId the id of the node's cluster, or 0 if the node has not joined a cluster.
 * @param registerId the id of the register that the node follows, or 0 for none.
 * @param opening a value that changes whenever a process opens the directory.
 */
public record NodeFiles(long clusterId, long registerId, String opening) {
  /** The subdirectory in which a restore works. It exists until the restore is complete. */
  public static final String RESTORING = "RESTORING";

  /** The subdirectory with the output log. */
  public static final String OUTPUTS = "outputs";

  /** The file that a process locks while it uses the directory. */
  public static final String LOCK = DirectoryLock.FILE_NAME;

  /** The file that distinguishes a node's directory from an archive. */
  public static final String MEMBERSHIP = Membership.FILE_NAME;

  /** The names of the entries in a newly created journal directory. */
  public static final Set<String> OF_NEW_JOURNAL =
      Set.of(
          NodeIdentity.FILE_NAME,
          Membership.FILE_NAME,
          IncarnationFile.FILE_NAME,
          SegmentStore.DIRECTORY_NAME);

  /**
   * Reads the files from the directory of a node that has been started at least once.
   *
   * @throws IOException if the disk fails.
   * @throws JournalException if a file is corrupt.
   */
  public static NodeFiles read(Path directory) throws IOException {
    String opening = Files.readString(directory.resolve(IncarnationFile.FILE_NAME));
    KeyValueFile membership = KeyValueFile.read(directory.resolve(Membership.FILE_NAME));
    return new NodeFiles(membership.number("cluster"), membership.number("register"), opening);
  }

  static void requireStartable(Path directory) {
    requireRestoreComplete(directory);
    if (BackupManifests.isBackup(directory)) {
      throw new JournalException(
          directory
              + " is a backup, and a node cannot run in it. Run 'hotpair restore --from "
              + directory
              + "' with an empty hotpair.dir.");
    }
  }

  static void requireRestoreComplete(Path directory) {
    if (Files.exists(directory.resolve(RESTORING))) {
      throw new JournalException(
          "The restore into "
              + directory
              + " has not finished, so the directory cannot be used. Wait for 'hotpair restore',"
              + " or run it again if it was interrupted.");
    }
  }
}
