package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.protocol.Member;

/** A node's directory: its storage identity and its content. */
public final class FakeDirectory {
  private static final int FILE_SYSTEM = 1;

  public final FakeHost host;
  final long inode;
  final String path;
  long volumeId;
  long clusterId;
  public long registerId;
  long ownVersion;
  long lastIncarnation;
  public Position journal = Position.START;
  StoredView kept = StoredView.NONE;

  /** The node that this directory's process, as primary, has asked to add to the stored view. */
  Member newcomer;

  /** How many records at the end of the journal a power failure would lose. */
  long unsynced;

  /** Whether writes hang, so that no promise can be stored. */
  boolean isHung;

  boolean wasEmptied;

  public FakeDirectory(FakeHost host, String path) {
    this.host = host;
    this.path = path;
    inode = path.hashCode();
    volumeId = inode;
  }

  /** Returns a copy of this directory in another location. */
  FakeDirectory copiedTo(FakeHost other, String otherPath) {
    FakeDirectory copy = new FakeDirectory(other, otherPath);
    copy.putBack(this);
    return copy;
  }

  /** Replaces the content with the content of a copy. */
  public void putBack(FakeDirectory copy) {
    volumeId = copy.volumeId;
    clusterId = copy.clusterId;
    registerId = copy.registerId;
    ownVersion = copy.ownVersion;
    lastIncarnation = copy.lastIncarnation;
    journal = copy.journal;
    kept = copy.kept;
  }

  /** Deletes the content. The directory then belongs to no cluster. */
  void empty() {
    putBack(new FakeDirectory(host, path + "-emptied"));
    wasEmptied = true;
  }

  /** Returns whether the directory was emptied, and has not joined a cluster since. */
  boolean ignoresPolls() {
    return wasEmptied && clusterId == 0;
  }

  StorageIdentity storage(long processId) {
    return new StorageIdentity(
        "machine-" + host.name,
        host.bootId(),
        host.name,
        FILE_SYSTEM,
        inode,
        volumeId,
        false,
        "process " + processId + " on " + host.name + " (" + path + ")");
  }
}
