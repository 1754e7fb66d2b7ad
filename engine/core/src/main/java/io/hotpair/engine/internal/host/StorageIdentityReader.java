package io.hotpair.engine.internal.host;

import io.hotpair.engine.kernel.model.StorageIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads a process's storage identity ({@link StorageIdentity}) from the operating system. A value
 * that the system does not provide is empty or 0, and is not evidence of identity.
 *
 * <ul>
 *   <li>The machine id comes from systemd or D-Bus, or else from the firmware, which often only
 *       root can read. It is empty on other systems and in most containers. Machines cloned from
 *       one disk share it.
 *   <li>The boot id comes from Linux and is empty on other systems. Containers see their host's
 *       boot id, except for LXC containers, which get a new one at each start.
 *   <li>The file system and inode numbers come from POSIX and are 0 on Windows. A volume that is
 *       remounted without a reboot may get a different file system number.
 * </ul>
 */
public final class StorageIdentityReader {
  /** The root of this host's {@code /proc}, {@code /sys} and {@code /etc}. */
  public static final Path SYSTEM = Path.of("/");

  private StorageIdentityReader() {}

  /**
   * Reads the storage identity of this process.
   *
   * @param lockFile the directory's lock file, which must exist and be locked by this process
   * @param address this host's network address, as configured
   * @param isVolumeSingle whether the platform guarantees that the directory's volume is attached
   *     to one host at a time
   * @throws UncheckedIOException if the lock file cannot be found
   */
  public static StorageIdentity read(
      Path lockFile, String address, long volumeId, boolean isVolumeSingle) {
    return read(SYSTEM, lockFile, address, volumeId, isVolumeSingle);
  }

  /** Reads a storage identity, with the host's ids from the files under {@code system}. */
  public static StorageIdentity read(
      Path system, Path lockFile, String address, long volumeId, boolean isVolumeSingle) {
    Path file = lockFile.toAbsolutePath();
    return new StorageIdentity(
        machineId(system),
        line(system.resolve("proc/sys/kernel/random/boot_id")),
        address,
        number(file, "unix:dev"),
        inodeOf(file),
        volumeId,
        isVolumeSingle,
        label(system, file.getParent(), address));
  }

  /** Returns the inode of a lock file, which must exist. */
  public static long inodeOf(Path lockFile) {
    return number(lockFile, "unix:ino");
  }

  private static String machineId(Path system) {
    String installed = line(system.resolve("etc/machine-id"));
    // System images that have never been booted contain "uninitialized".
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

  /**
   * Returns the text of a one-line file, or an empty string if the file is missing or unreadable.
   */
  private static String line(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      return "";
    }
  }
}
