package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.journal.EpochTable;
import io.hotpair.journal.RecordCheck;
import io.hotpair.journal.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One directory of a node on one host, as disk and page cache hold it: it survives the process, and
 * the forced part survives the host.
 *
 * <p>What operators do with directories: {@link #copy} clones one, also onto another host; {@link
 * #empty} is a directory that was cleared; {@link #putBack} brings back what an earlier copy holds;
 * a volume that is not mounted is a new, empty object in the place of this one ({@link
 * SimNode#restartOn}). What is kept in a directory is a field here, and {@link #putBack} copies it.
 */
final class SimDisk {
  private final SimHost host;
  private final Chance chance;
  private final List<Stored> records = new ArrayList<>();
  private final RecordFlyweight record = new RecordFlyweight();
  private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
  private final SimSnapshots snapshots = new SimSnapshots();
  private final SimKept kept = new SimKept();
  private SimDisk outputs;
  private EpochTable before = new EpochTable();
  private long first = 1;
  private UnforcedCut cut;
  private byte[] torn;
  private long forced;
  private long corruptAt;
  private boolean isFoundAtOpening;
  private boolean isSnapshotCorrupt;
  private boolean isFull;
  private long slowNs;
  private long lockFile;
  private long volumeId;
  private long openings;
  private long clusterId;
  private long registerId;
  private long ownVersion;

  /** A record, with a digest of what it says. */
  private record Stored(byte[] bytes, long digest) {}

  /** An empty directory. */
  SimDisk(SimHost host, Chance chance) {
    this.host = host;
    this.chance = chance;
    lockFile = chance.anyLong();
    volumeId = chance.anyLong();
  }

  /** What another directory, there or on another host, holds after everything was copied to it. */
  SimDisk copy(SimHost toHost) {
    SimDisk copy = new SimDisk(toHost, chance.split());
    copy.putBack(this);
    return copy;
  }

  /**
   * Everything is deleted, the lock file too, whose number the next file may get again. No process
   * may use the directory.
   */
  void empty() {
    putBack(new SimDisk(host, chance.split()));
    if (chance.happens(0.5)) {
      lockFile = chance.anyLong();
    }
  }

  /** The journal and its snapshots are set aside; the directory stays the node's. */
  void giveUp() {
    SimDisk nothing = new SimDisk(host, chance.split());
    nothing.volumeId = volumeId;
    nothing.openings = openings;
    nothing.clusterId = clusterId;
    nothing.registerId = registerId;
    nothing.ownVersion = ownVersion;
    nothing.kept.putBack(kept);
    putBack(nothing);
  }

  /** Holds what the other one holds now; the lock file stays. No process may use the directory. */
  void putBack(SimDisk other) {
    List<Stored> copied = List.copyOf(other.records);
    records.clear();
    records.addAll(copied);
    first = other.first;
    before = other.before;
    snapshots.putBack(other.snapshots);
    outputs = null;
    if (other.outputs != null) {
      outputs().putBack(other.outputs);
    }
    volumeId = other.volumeId;
    openings = other.openings;
    clusterId = other.clusterId;
    registerId = other.registerId;
    ownVersion = other.ownVersion;
    kept.putBack(other.kept);
    forced = last();
    cut = null;
    torn = null;
    undoCorruption();
  }

  /** The output log beside the journal. */
  SimDisk outputs() {
    if (outputs == null) {
      outputs = new SimDisk(host, chance.split());
    }
    return outputs;
  }

  /** The host whose directory it is. */
  SimHost host() {
    return host;
  }

  /** The storage identity of a process that has locked this directory. */
  Home home(String bootId, String label) {
    int number = host.number();
    return new Home(
        "machine-" + number, bootId, "address-" + number, number, lockFile, volumeId, false, label);
  }

  /** Whether this is the directory that a storage identity names, and was not emptied since. */
  boolean isAt(Home home) {
    return home.fileSystem() == host.number()
        && home.inode() == lockFile
        && home.volumeId() == volumeId;
  }

  /** As in production, a directory without records and views may join any cluster. */
  void leaveClusterIfUnused() {
    if (last() == 0 && ownVersion == 0) {
      keep(0, 0, 0);
    }
  }

  /** Identifies the lock file. Each directory has its own. */
  long lockFile() {
    return lockFile;
  }

  /** How often it was opened, this time included. */
  long open() {
    return ++openings;
  }

  /** Made with the directory, and copied with it. */
  long volumeId() {
    return volumeId;
  }

  /** Keeps for good whom the node follows, and the last view that it adopted. */
  void keep(long cluster, long register, long version) {
    clusterId = cluster;
    registerId = register;
    ownVersion = version;
  }

  /** What it keeps of the register. */
  SimKept kept() {
    return kept;
  }

  long clusterId() {
    return clusterId;
  }

  long registerId() {
    return registerId;
  }

  long ownVersion() {
    return ownVersion;
  }

  /** The first record that is there, or the next one if there is none. */
  long first() {
    return first;
  }

  long last() {
    return first + records.size() - 1;
  }

  /** Epochs of the records that were before the first; not to be changed. */
  EpochTable epochsBefore() {
    return before;
  }

  SimSnapshots snapshots() {
    return snapshots;
  }

  private Stored stored(long sequence) {
    return records.get((int) (sequence - first));
  }

  byte[] bytes(long sequence) {
    return stored(sequence).bytes();
  }

  /** A digest of what a record says; what an Admit says is left out, it concerns nobody else. */
  long digest(long sequence) {
    return stored(sequence).digest();
  }

  void append(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    view.wrap(bytes);
    record.wrap(view, 0, length);
    RecordKind kind = record.kind();
    long digest = Mix.of(record.epoch(), record.sequence());
    digest = Mix.of(digest, record.timestampNs());
    digest = Mix.of(digest, kind.value());
    digest = Mix.of(digest, record.sessionId());
    digest = Mix.of(digest, record.clientSequence());
    if (kind != RecordKind.ADMIT && kind != RecordKind.CANCEL_ADMIT) {
      digest = Mix.of(digest, view, record.payloadOffset(), record.payloadLength());
    }
    records.add(new Stored(bytes, digest));
  }

  /** Atomic, but the host may lose it with its power, until something is forced. */
  void cut(long last) {
    if (last == last()) {
      return;
    }
    if (cut == null || chance.happens(0.5)) {
      cut = new UnforcedCut(last(), forced);
    }
    cut.keep(last);
    drop(last);
  }

  /** The records behind one are gone. */
  void drop(long last) {
    while (last() > last) {
      records.remove(records.size() - 1);
    }
    forced = Math.min(forced, last());
    corruptAt = corruptAt > last ? 0 : corruptAt;
  }

  /** What a cut removed, and what its loss brings back. */
  private final class UnforcedCut {
    private final long forcedBefore;
    private long at;
    private final List<Stored> tail = new ArrayList<>();

    UnforcedCut(long end, long forcedBefore) {
      this.forcedBefore = forcedBefore;
      at = end;
    }

    /** The journal is about to be cut to here, maybe once more and further back. */
    void keep(long last) {
      for (long sequence = at; sequence > last; sequence--) {
        tail.add(0, stored(sequence));
      }
      at = Math.min(at, last);
    }

    void undo() {
      drop(at);
      records.addAll(tail);
      forced = forcedBefore;
    }
  }

  /** The records before one are deleted; what is left of them is their epochs. */
  void prune(long newFirst, EpochTable epochsBefore) {
    records.subList(0, (int) (newFirst - first)).clear();
    if (cut != null && cut.at < newFirst) {
      cut = null; // what its loss would bring back has gone with the files
    }
    first = newFirst;
    forced = Math.max(forced, first - 1);
    before = epochsBefore;
  }

  /** Holds no record, and goes on behind those of a history. Atomic, and forced. */
  void resetTo(EpochTable history) {
    records.clear();
    first = history.lastSequence() + 1;
    before = history;
    force();
  }

  void force() {
    forceRecords();
    cut = null;
  }

  /** Forces records and leaves a cut before them to luck. */
  void forceRecords() {
    forced = last();
  }

  /** Forces the records up to one, and every cut before it. */
  void forceUpTo(long sequence) {
    forced = Math.max(forced, Math.min(sequence, last()));
    cut = null;
  }

  long forced() {
    return forced;
  }

  /** The system writes back when it likes. */
  void writeBack() {
    forced += chance.below((int) (last() - forced) + 1);
  }

  /**
   * The host is without power: of what was not forced, a part is gone, and what was cut may be
   * back.
   *
   * @return up to where the journal is as it was.
   */
  long losePower() {
    long same = Long.MAX_VALUE;
    if (cut != null && chance.happens(0.5)) {
      same = cut.at;
      cut.undo();
    }
    cut = null;
    snapshots.losePower(chance);
    kept.losePower();
    if (outputs != null) {
      outputs.losePower();
    }
    loseUnforced();
    return Math.min(same, last());
  }

  private void loseUnforced() {
    long kept = forced + chance.below((int) (last() - forced) + 1);
    if (kept < last() && chance.happens(0.5)) {
      byte[] whole = bytes(kept + 1);
      torn = whole.clone();
      int intact = chance.below(whole.length);
      Arrays.fill(torn, intact, torn.length, (byte) 0);
      if (Arrays.equals(torn, whole)) {
        torn = null;
      }
    }
    drop(kept);
  }

  /** Looks at what is there after a start, and drops a torn record. */
  void recover() {
    if (torn != null) {
      view.wrap(torn);
      if (record.wrap(view, 0, torn.length).verify() == RecordCheck.OK) {
        throw new IllegalStateException("a torn record passes for a whole one");
      }
      torn = null;
    }
  }

  /** Makes a record unreadable. The opening of a journal verifies only some of its records. */
  void corrupt(long sequence, boolean isVerifiedAtOpening) {
    corruptAt = sequence;
    isFoundAtOpening = isVerifiedAtOpening;
  }

  /** Makes the snapshot unreadable from which the node would start. */
  void corruptSnapshot() {
    isSnapshotCorrupt = true;
  }

  void undoCorruption() {
    corruptAt = 0;
    isSnapshotCorrupt = false;
    if (outputs != null) {
      outputs.undoCorruption();
    }
  }

  /** Returns the corrupt record, or 0 if there is none or it was pruned. */
  long corruptAt() {
    return corruptAt >= first ? corruptAt : 0;
  }

  boolean isCorrupt() {
    return corruptAt() != 0 || isSnapshotCorrupt || (outputs != null && outputs.isCorrupt());
  }

  boolean isUnopenable() {
    return (corruptAt() != 0 && isFoundAtOpening)
        || isSnapshotCorrupt
        || (outputs != null && outputs.isUnopenable());
  }

  boolean isFull() {
    return isFull;
  }

  void full(boolean full) {
    isFull = full;
  }

  /** How long the next call takes. */
  long takesNs() {
    return slowNs == 0 || !chance.happens(0.2) ? 0 : chance.about(slowNs);
  }

  void slow(long byNs) {
    slowNs = byNs;
  }
}
