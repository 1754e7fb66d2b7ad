package io.hotpair.engine.internal.status;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Warns if a journal or register is on a file system that can lose it. */
public final class UnsafeFileSystems {
  /**
   * The types of network file systems, as named in /proc/mounts. A local file system on a network
   * block device is safe, and is not listed.
   */
  private static final Set<String> NETWORK =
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

  private static final Set<String> MEMORY = Set.of("tmpfs", "ramfs");

  private UnsafeFileSystems() {}

  /** Raises a notice if the directory, which must exist, is on such a file system. */
  static void warn(Path directory, Notices notices) {
    try {
      warn(directory, Files.getFileStore(directory).type(), notices);
    } catch (IOException e) {
      // Some containers hide their mount table. An unknown type is no reason for a warning.
    }
  }

  static void warn(Path directory, String type, Notices notices) {
    NoticeCode code =
        MEMORY.contains(type) ? NoticeCode.MEMORY_FILE_SYSTEM : NoticeCode.NETWORK_FILE_SYSTEM;
    warning(directory, type).ifPresent(text -> notices.raise(code, "fileSystem", text));
  }

  /** Returns the warning for a directory on a file system of the given type, if there is one. */
  public static Optional<String> warning(Path directory, String type) {
    if (NETWORK.contains(type)) {
      return Optional.of(
          directory
              + " is on a network file system ("
              + type
              + "). Committed operations can be LOST: file locks, memory-mapped files and fsync"
              + " are not reliable there, and an outage of the file server stalls every process"
              + " that uses it. Stop this process and move hotpair.dir to a local disk or a block"
              + " volume.");
    }
    if (MEMORY.contains(type)) {
      return Optional.of(
          directory
              + " is in memory ("
              + type
              + "). A reboot ERASES it, so committed operations can be LOST. Stop this process and move hotpair.dir to a local disk or a block volume.");
    }
    return Optional.empty();
  }
}
