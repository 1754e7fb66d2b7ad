package io.hotpair.transport.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the control groups of this process, in either version of cgroups. */
public final class Cgroups {
  private Cgroups() {}

  /**
   * Returns the directories of the process's groups and of their ancestors. In a container, some of
   * them do not exist.
   *
   * @param root the root of the file system.
   */
  public static List<Path> directories(Path root) {
    List<Path> groups = new ArrayList<>();
    for (String line : lines(root.resolve("proc/self/cgroup"))) {
      String[] parts = line.split(":", 3);
      Path mount = root.resolve("sys/fs/cgroup").resolve(parts[1]);
      for (Path group = Path.of(mount + parts[2]);
          group.startsWith(mount);
          group = group.getParent()) {
        groups.add(group);
      }
    }
    return groups;
  }

  /** Reads one of the kernel's files. A file that is hidden counts as empty. */
  public static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      return List.of();
    }
  }
}
