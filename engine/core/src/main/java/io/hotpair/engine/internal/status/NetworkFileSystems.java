package io.hotpair.engine.internal.status;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Warns if a journal or register is on a network file system. */
public final class NetworkFileSystems {
  /**
   * The types of network file systems, as named in /proc/mounts. A local file system on a network
   * block device is safe, and is not listed.
   */
  private static final Set<String> TYPES =
      Set.of(
          "nfs",
          "nfs4",
          "cifs",
          "smb3",
          "smbfs",
          "9p",
          "afs",
          "ceph",
          "glusterfs",
          "lustre",
          "gpfs",
          "beegfs",
          "fuse.sshfs",
          "fuse.glusterfs",
          "fuse.ceph",
          "fuse.ceph-fuse",
          "fuse.s3fs",
          "fuse.gcsfuse",
          "fuse.juicefs",
          "fuse.rclone");

  private NetworkFileSystems() {}

  /** Raises a notice if the directory, which must exist, is on a network file system. */
  static void warn(Path directory, Notices notices) {
    try {
      warn(directory, Files.getFileStore(directory).type(), notices);
    } catch (IOException e) {
      // Some containers hide their mount table. An unknown type is no reason for a warning.
    }
  }

  static void warn(Path directory, String type, Notices notices) {
    warning(directory, type)
        .ifPresent(text -> notices.raise(NoticeCode.NETWORK_FILE_SYSTEM, "fileSystem", text));
  }

  /** Returns the warning for a directory on a file system of the given type, if there is one. */
  public static Optional<String> warning(Path directory, String type) {
    if (TYPES.contains(type)) {
      return Optional.of(
          directory
              + " is on a network file system ("
              + type
              + "). Committed operations can be LOST: file locks, memory-mapped files and fsync"
              + " are not reliable there, and an outage of the file server stalls every process"
              + " that uses it. Stop this process and move hotpair.dir to a local disk or a block"
              + " volume.");
    }
    return Optional.empty();
  }
}
