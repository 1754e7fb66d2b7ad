package io.hotpair.engine.internal.protocol.identity;

/**
 * Where a process keeps its one directory, which it has locked: by this it is told from a process
 * that has a copy of that directory, or another one.
 *
 * @param machineId of the system that is installed on the host; empty if it has none.
 * @param bootId of the present run of the host's kernel; empty if it is not known.
 * @param address of the host in the network.
 * @param fileSystem number of the file system that the directory's lock file is on; it may be
 *     another one after the next boot.
 * @param inode of the directory's lock file.
 * @param volumeId made with the directory and kept in it: a copy has it, too.
 * @param isVolumeSingle whether the platform guarantees that the volume is in one place at a time,
 *     so that {@code volumeId} counts instead of the host.
 * @param label for people: process, host and path.
 */
public record Home(
    String machineId,
    String bootId,
    String address,
    long fileSystem,
    long inode,
    long volumeId,
    boolean isVolumeSingle,
    String label) {

  /**
   * Whether a process that holds the lock of its directory thereby proves that the process that was
   * here is dead, and that it has the directory with which that one served; not if it may be
   * another directory, or another host.
   */
  public boolean isTakenOverBy(Home next) {
    if (isVolumeSingle && next.isVolumeSingle) {
      return volumeId == next.volumeId;
    }
    if (isSameBoot(next)) {
      return fileSystem == next.fileSystem && inode == next.inode;
    }
    // A boot alone proves nothing: a clone on the same host would pass.
    return Digest.isSame(machineId, next.machineId)
        && Digest.isSame(address, next.address)
        && inode == next.inode
        && volumeId == next.volumeId;
  }

  /**
   * This home, of no known boot, where the disk refused writes: records may be gone as after a loss
   * of power, so that the host still runs proves nothing.
   */
  public Home withLostWrites() {
    return new Home(machineId, "", address, fileSystem, inode, volumeId, isVolumeSingle, label);
  }

  /**
   * Whether the host of both has not lost its power in between: what was written to memory-mapped
   * files is there.
   */
  public boolean isSameBoot(Home next) {
    return !bootId.isEmpty() && Digest.isSame(bootId, next.bootId);
  }
}
