package io.hotpair.journal.directory;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.segment.SegmentStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the subdirectories of a node's directory that an operator has put elsewhere. */
public final class DiskLayout {
  private static final List<String> LOGS =
      List.of(
          SegmentStore.DIRECTORY_NAME,
          NodeFiles.OUTPUTS,
          NodeFiles.OUTPUTS + "/" + SegmentStore.DIRECTORY_NAME);
  private static final List<String> OTHERS = List.of("snapshots", SetAside.DIRECTORY_NAME);
  private static final int MOUNT_POINT_FIELD = 4;

  private DiskLayout() {}

  /** Returns the subdirectories that are symbolic links or mount points. */
  public static List<Path> separate(Path directory) {
    return Stream.concat(LOGS.stream(), OTHERS.stream())
        .map(directory::resolve)
        .filter(DiskLayout::isSeparate)
        .toList();
  }

  /** Returns the directory, and those of {@link #separate} to which each operation can write. */
  public static List<Path> ofLogs(Path directory) {
    return Stream.concat(
            Stream.of(directory),
            LOGS.stream().map(directory::resolve).filter(DiskLayout::isSeparate))
        .toList();
  }

  /** Returns what an operator should know about a result of {@link #separate}. */
  public static String describe(List<Path> separate) {
    StringBuilder text = new StringBuilder();
    for (Path path : separate) {
      text.append(path)
          .append(Files.isSymbolicLink(path) ? " is a symbolic link. " : " is a mount point. ");
    }
    return text
        + "The node needs all of its disks, and a copy of hotpair.dir may lack these files. Mount the"
        + " disks before the node starts, or move all of hotpair.dir to one disk. This notice ends by itself.";
  }

  /**
   * Checks that a directory is not a link to a missing disk.
   *
   * @throws JournalException if it is.
   */
  public static void requireMounted(Path path) {
    if (Files.isSymbolicLink(path) && !Files.exists(path)) {
      throw new JournalException(
          path
              + " is a symbolic link to a missing directory. Mount its disk, or remove the link if"
              + " the disk is lost. Then start the node again.");
    }
  }

  /** Returns whether a rename would fail, or would take the directory off its disk. */
  static boolean isSeparate(Path path) {
    if (Files.isSymbolicLink(path)) {
      return true;
    }
    try {
      Path real = path.toRealPath();
      return !deviceOf(real).equals(deviceOf(real.resolve(".."))) || isMountPoint(real);
    } catch (IOException e) {
      return false; // the directory is missing, or a container hides its mount table
    }
  }

  private static Object deviceOf(Path path) throws IOException {
    return Files.getAttribute(path, "unix:dev");
  }

  /** A bind mount can have the same device as its parent. */
  private static boolean isMountPoint(Path real) throws IOException {
    String escaped =
        real.toString().replace("\\", "\\134").replace(" ", "\\040").replace("\t", "\\011");
    return new String(Files.readAllBytes(Path.of("/proc/self/mountinfo")), StandardCharsets.UTF_8)
        .lines()
        .anyMatch(line -> line.split(" ", -1)[MOUNT_POINT_FIELD].equals(escaped));
  }
}
