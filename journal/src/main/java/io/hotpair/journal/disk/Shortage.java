package io.hotpair.journal.disk;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Names the resource that a "full" disk has run out of. It is not always bytes. */
public final class Shortage {
  /** A node needs a few dozen for its next segments and snapshots. */
  private static final long FEW_INODES = 100;

  private static final long FEW_BYTES = 16 << 20;

  private Shortage() {}

  /** Returns the state and the remedy if a path's file system is running out of inodes. */
  public static Optional<String> ofInodes(Path path) {
    Path disk = existing(path);
    long inodes;
    try {
      inodes = NativeFile.freeInodes(disk);
    } catch (LinkageError e) {
      return Optional.empty(); // JNA cannot load
    }
    return inodes < 0 || inodes >= FEW_INODES
        ? Optional.empty()
        : Optional.of(
            "The file system of "
                + disk
                + " is running out of inodes, whatever its free bytes ('df -i'). Delete other"
                + " programs' small files there");
  }

  /**
   * Explains a failed write below a path. The result continues a message with a new sentence, and
   * has no final period. It is empty if the error shows no shortage.
   */
  public static String explain(Path path, Object error) {
    String text = String.valueOf(error);
    if (error instanceof Throwable failure && failure.getCause() != null) {
      text += failure.getCause();
    }
    if (SystemError.QUOTA_EXCEEDED.isIn(text)) {
      return ". A disk quota is used up, whatever the disk has free. Raise it ('quota', 'repquota')";
    } else if (SystemError.FILE_TOO_LARGE.isIn(text)) {
      return ". A file has reached the size limit. Raise 'ulimit -f', or LimitFSIZE in the unit";
    } else if (SystemError.TOO_MANY_FILES.isIn(text)) {
      return ". The file descriptors have run out. Raise 'ulimit -n', or LimitNOFILE in the unit";
    }
    return SystemError.NO_SPACE.isIn(text) ? ". " + ofInodes(path).orElse(ofBytes(path)) : "";
  }

  private static String ofBytes(Path path) {
    Path disk = existing(path);
    return disk.toFile().getUsableSpace() < FEW_BYTES
        ? "The file system of " + disk + " has run out of bytes ('df'). Free space there"
        : "The file system of "
            + disk
            + " reports free bytes and inodes now. Check its metadata space (btrfs), a thin pool"
            + " below it, and temporary files";
  }

  private static Path existing(Path path) {
    Path absolute = path.toAbsolutePath();
    return Files.exists(absolute) || absolute.getParent() == null
        ? absolute
        : existing(absolute.getParent());
  }
}
