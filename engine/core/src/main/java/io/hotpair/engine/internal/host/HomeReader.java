package io.hotpair.engine.internal.host;

import io.hotpair.engine.internal.protocol.identity.Home;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads from the system where a process keeps its directory. What a system does not tell is empty
 * or 0 there, and then proves nothing:
 *
 * <ul>
 *   <li>machine id: of systemd or D-Bus, else of the firmware, which often only root may read;
 *       empty on other systems, and in most containers. Machines that were cloned with their disk
 *       share it.
 *   <li>boot id: of Linux. Containers see their host's, except those of LXC, which get one of their
 *       own at each start. Empty on other systems.
 *   <li>file system and inode: of POSIX; 0 on Windows. A volume that is mounted once more within a
 *       boot may get another number of its file system.
 * </ul>
 */
public final class HomeReader {
  private static final Path SYSTEM = Path.of("/");

  private HomeReader() {}

  /**
   * Reads the home of this process.
   *
   * @param lockFile of the directory: it exists, and this process has locked it.
   * @param address of this host in the network, as the settings give it.
   * @param isVolumeSingle whether the platform guarantees that the directory's volume is in one
   *     place at a time.
   * @throws UncheckedIOException if the lock file cannot be found.
   */
  public static Home read(Path lockFile, String address, long volumeId, boolean isVolumeSingle) {
    return read(SYSTEM, lockFile, address, volumeId, isVolumeSingle);
  }

  static Home read(
      Path system, Path lockFile, String address, long volumeId, boolean isVolumeSingle) {
    Path file = lockFile.toAbsolutePath();
    return new Home(
        machineId(system),
        line(system.resolve("proc/sys/kernel/random/boot_id")),
        address,
        number(file, "unix:dev"),
        number(file, "unix:ino"),
        volumeId,
        isVolumeSingle,
        label(system, file.getParent(), address));
  }

  private static String machineId(Path system) {
    String installed = line(system.resolve("etc/machine-id"));
    // So it stands in images of systems that have never been started.
    boolean isMade = !installed.isEmpty() && !installed.equals("uninitialized");
    return isMade ? installed : line(system.resolve("sys/class/dmi/id/product_uuid"));
  }

  private static String label(Path system, Path directory, String address) {
    String host = line(system.resolve("proc/sys/kernel/hostname"));
    return "process "
        + ProcessHandle.current().pid()
        + " on "
        + (host.isEmpty() ? address : host)
        + " ("
        + directory
        + ")";
  }

  private static long number(Path file, String attribute) {
    try {
      return ((Number) Files.getAttribute(file, attribute)).longValue();
    } catch (UnsupportedOperationException e) {
      return 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The text of a file of one line; empty if there is none, or it may not be read. */
  private static String line(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      return "";
    }
  }
}
