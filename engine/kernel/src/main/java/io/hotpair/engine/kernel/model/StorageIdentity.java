package io.hotpair.engine.kernel.model;

/**
 * A process's storage identity: the host and the directory that the process has locked. It
 * distinguishes the original directory from a copy or from an unrelated directory.
 *
 * @param machineId the id of the host's installed system, or empty if it has none
 * @param bootId the id of the kernel's current boot, or empty if unknown
 * @param address the host's network address
 * @param fileSystem the device number of the lock file's file system, which may change after a
 *     reboot
 * @param inode the inode of the directory's lock file
 * @param volumeId an id created with the directory and stored in it, so a copy has the same id
 * @param isVolumeSingle whether the platform guarantees that the volume is attached to one host at
 *     a time, in which case {@code volumeId} is compared instead of the host
 * @param label a description of the process, host and path, for display
 */
public record StorageIdentity(
    String machineId,
    String bootId,
    String address,
    long fileSystem,
    long inode,
    long volumeId,
    boolean isVolumeSingle,
    String label) {
  /** Stands in for the boot id of an accepted directory, and equals no real boot id. */
  private static final String ACCEPTED = "accepted";

  /** Returns the identity of a node that exists only in a warm-up. */
  public static StorageIdentity ofWarmUp(int nodeId) {
    return new StorageIdentity("machine", "boot", "address", 1, nodeId, nodeId, false, "warm-up");
  }

  /**
   * Returns whether {@code next} is provably the same directory as this directory. Returns false if
   * the directory or the host might be different. If the result is true, the process that has
   * locked {@code next} has the previous process's data, and the lock proves that the previous
   * process is dead.
   */
  public boolean isSameDirectoryAs(StorageIdentity next) {
    if (isVolumeSingle && next.isVolumeSingle) {
      return volumeId == next.volumeId;
    }
    if (isSameBoot(next)) {
      return fileSystem == next.fileSystem && inode == next.inode;
    }
    // A different boot id proves nothing by itself: a clone on the same host would also have one.
    return Digest.isSame(machineId, next.machineId)
        && Digest.isSame(address, next.address)
        && inode == next.inode
        && volumeId == next.volumeId;
  }

  /**
   * Returns a copy without the boot id, for use after a failed disk write. Records may then have
   * been lost as in a power failure, even though the host has not rebooted.
   */
  public StorageIdentity withLostWrites() {
    return withBootId("");
  }

  /**
   * Returns this directory's identity after an operator has accepted {@code found} instead. The
   * operator confirms only the location. The previous host may have lost power, so the result has
   * no real boot id (R1, I7).
   */
  public StorageIdentity movedTo(StorageIdentity found) {
    return isSameDirectoryAs(found) && volumeId == found.volumeId
        ? this
        : found.withBootId(ACCEPTED);
  }

  /** Returns whether an operator has accepted this directory, and no timeline has started since. */
  public boolean isAccepted() {
    return Digest.isSame(bootId, ACCEPTED);
  }

  StorageIdentity settled() {
    return isAccepted() ? withLostWrites() : this;
  }

  /** Returns the identity after the process has replaced its deleted lock file. */
  public StorageIdentity withInode(long other) {
    return new StorageIdentity(
        machineId, bootId, address, fileSystem, other, volumeId, isVolumeSingle, label);
  }

  public StorageIdentity withBootId(String other) {
    return new StorageIdentity(
        machineId, other, address, fileSystem, inode, volumeId, isVolumeSingle, label);
  }

  /**
   * Returns whether both identities are from the same boot of the host. If so, no power failure has
   * lost data written to memory-mapped files.
   */
  public boolean isSameBoot(StorageIdentity next) {
    return !bootId.isEmpty() && !isAccepted() && Digest.isSame(bootId, next.bootId);
  }
}
