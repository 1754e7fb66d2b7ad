package io.hotpair.engine.lab.simulator.storage;

import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.lab.simulator.base.CrashPoints;
import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.journal.directory.NodeFiles;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A node's directory on one host, including the page cache. All data survives a process crash, but
 * only fsynced data is sure to survive a power failure.
 *
 * <p>Three methods simulate operator actions: {@link #copy} clones the directory, {@link #empty}
 * clears it, and {@link #restoreFrom} restores it from a copy. An unmounted volume is simulated by
 * passing a new, empty instance to {@link
 * io.hotpair.engine.lab.simulator.cluster.SimNode#restartOn}. Every field that represents stored
 * data must be copied by {@link #restoreFrom}.
 */
public final class SimDisk {
  private final SimHost host;
  private final SimRandom random;
  private final List<Stored> records = new ArrayList<>();
  private final RecordFlyweight record = new RecordFlyweight();
  private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
  private final SimFiles files = new SimFiles();

  /** The first record of each segment. Those outside the journal's range have no meaning. */
  private final NavigableSet<Long> segmentStarts = new TreeSet<>();

  private final SimStoredRegister kept = new SimStoredRegister();
  private SimDisk outputs;
  private SkipTable skips = SkipTable.NONE;
  private boolean isNearlyFull;
  private EpochTable before = new EpochTable();
  private long first = 1;
  private UnforcedCut cut;
  private byte[] torn;
  private long forced;
  private long corruptAt;
  private boolean isFoundAtOpening;
  private double errorRate;
  private boolean wasCorrupted;
  private boolean isFull;
  private long slowNs;
  private long lockFile;
  private long volumeId;
  private long openings;
  private long clusterId;
  private long registerId;
  private long ownVersion;
  private List<Long> complete = List.of();

  /** A record and the digest of its content. */
  private record Stored(byte[] bytes, long digest) {}

  /** Creates an empty directory. */
  public SimDisk(SimHost host, SimRandom random) {
    this.host = host;
    this.random = random;
    lockFile = random.anyLong();
    volumeId = random.anyLong();
  }

  /** Returns a copy of this directory on the given host. */
  public SimDisk copy(SimHost toHost) {
    SimDisk copy = new SimDisk(toHost, random.split());
    copy.restoreFrom(this);
    return copy;
  }

  /**
   * Deletes everything in the directory, including the lock file. The next lock file may get the
   * same inode number. The directory must not be in use.
   */
  public void empty() {
    restoreFrom(new SimDisk(host, random.split()));
    if (random.happens(0.5)) {
      lockFile = random.anyLong();
    }
  }

  /**
   * Removes the journal and the named entries, as if they had been moved aside. The directory keeps
   * its identity and membership.
   */
  public void setAside(List<String> besides) {
    resetTo(new EpochTable());
    complete = List.of();
    skips = SkipTable.NONE;
    torn = null;
    besides.forEach(name -> files.setAside(SimFiles.ROOT.resolve(name)));
    if (besides.contains(NodeFiles.OUTPUTS)) {
      outputs = null;
    }
  }

  /**
   * Replaces everything but the lock file with the other directory's content. The directory must
   * not be in use.
   */
  public void restoreFrom(SimDisk other) {
    List<Stored> copied = List.copyOf(other.records);
    records.clear();
    records.addAll(copied);
    first = other.first;
    before = other.before;
    files.restoreFrom(other.files);
    skips = other.skips;
    segmentStarts.clear();
    segmentStarts.addAll(other.segmentStarts);
    outputs = null;
    if (other.outputs != null) {
      outputs().restoreFrom(other.outputs);
    }
    volumeId = other.volumeId;
    openings = other.openings;
    wasCorrupted = other.wasCorrupted;
    clusterId = other.clusterId;
    registerId = other.registerId;
    ownVersion = other.ownVersion;
    complete = other.complete;
    kept.restoreFrom(other.kept);
    forced = last();
    cut = null;
    torn = null;
    undoCorruption();
  }

  /**
   * Returns a copy of the logs and files that a failure would leave now. Unlike {@link #losePower},
   * this changes nothing and draws no random number, so a check can call it at any point of a run.
   *
   * @param isPowerLoss whether everything that was not fsynced is lost
   */
  public SimDisk remains(boolean isPowerLoss) {
    SimDisk copy = new SimDisk(host, new SimRandom(0));
    copy.first = first;
    copy.before = before;
    copy.skips = skips;
    copy.segmentStarts.addAll(segmentStarts);
    copy.records.addAll(records);
    if (isPowerLoss && cut != null) {
      copy.drop(cut.at);
      copy.records.addAll(cut.tail);
      copy.drop(Math.max(cut.forcedBefore, first - 1));
    } else if (isPowerLoss) {
      copy.drop(forced);
    }
    copy.files.addRemainsOf(files, isPowerLoss);
    copy.outputs = outputs == null ? null : outputs.remains(isPowerLoss);
    return copy;
  }

  /** Returns the output log that is stored next to the journal. */
  public SimDisk outputs() {
    if (outputs == null) {
      outputs = new SimDisk(host, random.split());
    }
    return outputs;
  }

  public SimHost host() {
    return host;
  }

  /** Returns the storage identity of a process that has locked this directory. */
  public StorageIdentity storage(String bootId, boolean isVolumeSingle, String label) {
    int number = host.number();
    return new StorageIdentity(
        "machine-" + number,
        bootId,
        "address-" + number,
        number,
        lockFile,
        volumeId,
        isVolumeSingle,
        label);
  }

  /**
   * Returns whether the storage identity refers to this directory. Returns false if the directory
   * was emptied after the identity was taken.
   */
  public boolean isAt(StorageIdentity storage) {
    return storage.fileSystem() == host.number()
        && storage.inode() == lockFile
        && storage.volumeId() == volumeId;
  }

  /** Clears the cluster id if the directory has no records and no view, as production does. */
  public void leaveClusterIfUnused() {
    if (last() == 0 && ownVersion == 0) {
      keep(0, 0, 0);
    }
  }

  /** Increments and returns the number of times that the directory was opened. */
  public long open() {
    return ++openings;
  }

  /** Durably stores the cluster id, the register id and the version of the last installed view. */
  public void keep(long cluster, long register, long version) {
    complete = cluster == clusterId ? complete : List.of();
    clusterId = cluster;
    registerId = register;
    ownVersion = version;
  }

  /** Durably stores the incarnations of the complete processes (H2). */
  public void keepComplete(List<Long> incarnations) {
    complete = incarnations;
  }

  public List<Long> complete() {
    return complete;
  }

  /** Returns the node's stored copy of the register. */
  public SimStoredRegister kept() {
    return kept;
  }

  public long clusterId() {
    return clusterId;
  }

  public long registerId() {
    return registerId;
  }

  public long ownVersion() {
    return ownVersion;
  }

  /** Returns the sequence of the first record, or of the next record if the journal is empty. */
  public long first() {
    return first;
  }

  public long last() {
    return first + records.size() - 1;
  }

  /** Returns the epochs of the pruned records. The caller must not modify the table. */
  EpochTable epochsBefore() {
    return before;
  }

  public SimFiles files() {
    return files;
  }

  /** Returns the log in a subdirectory, and creates it if it is missing. */
  public SimDisk log(Path directory) {
    if (directory.equals(SimFiles.ROOT.resolve(NodeFiles.OUTPUTS))) {
      files.getOrCreate(directory, () -> SimFiles.Entry.DIRECTORY);
      return outputs();
    }
    return files
        .getOrCreate(directory, () -> new SimFiles.Entry(null, new SimDisk(host, random.split())))
        .log();
  }

  /** Returns access to the files that never fails, for the simulator's own use. */
  public Disk inspect() {
    return new SimFileAccess(
        files, new CrashPoints(), () -> false, () -> 0, SimFileAccess.Listener.NONE);
  }

  /** Lists the snapshots, newest first. */
  public List<SnapshotStore.Entry> snapshots() {
    return new SnapshotStore(inspect(), SimFiles.ROOT).list();
  }

  SkipTable skips() {
    return skips;
  }

  void skips(SkipTable table) {
    skips = table;
  }

  /** Starts a new segment after the last record. */
  void roll() {
    segmentStarts.headSet(first, true).clear();
    segmentStarts.tailSet(last(), false).clear();
    segmentStarts.add(last() + 1);
  }

  /** Returns the first record of each segment but the oldest. */
  public NavigableSet<Long> laterSegments() {
    return segmentStarts.subSet(first, false, last() + 1, true);
  }

  private Stored stored(long sequence) {
    return records.get((int) (sequence - first));
  }

  public byte[] bytes(long sequence) {
    return stored(sequence).bytes();
  }

  /** Returns the total length of a range of records. */
  public long length(long from, long to) {
    return LongStream.rangeClosed(from, to).map(at -> bytes(at).length).sum();
  }

  /** Decodes a record of an output log. */
  public OutputRecord output(long position) {
    byte[] bytes = bytes(position);
    return new OutputRecord().wrap(new UnsafeBuffer(bytes), 0, bytes.length);
  }

  /**
   * Returns a record's digest. For an admission record, the digest excludes the payload, because
   * the service never sees that payload.
   */
  public long digest(long sequence) {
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

  /**
   * Truncates the journal atomically. A power failure may undo the truncation until the next fsync.
   */
  void cut(long last) {
    if (last == last()) {
      return;
    }
    if (cut == null || random.happens(0.5)) {
      cut = new UnforcedCut(last(), forced);
    }
    cut.keep(last);
    drop(last);
  }

  /** Removes the records after the given sequence. */
  public void drop(long last) {
    while (last() > last) {
      records.remove(records.size() - 1);
    }
    forced = Math.min(forced, last());
    if (corruptAt > last) {
      corruptAt = 0;
    }
  }

  /** The records removed by a truncation that is not fsynced. A power failure may restore them. */
  private final class UnforcedCut {
    private final long forcedBefore;
    private long at;
    private final List<Stored> tail = new ArrayList<>();

    UnforcedCut(long end, long forcedBefore) {
      this.forcedBefore = forcedBefore;
      at = end;
    }

    /**
     * Saves the records after sequence {@code last} before a truncation removes them. May be called
     * again for further truncations.
     */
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

  /** Deletes the records before {@code newFirst}, and keeps only their epochs. */
  void prune(long newFirst, EpochTable epochsBefore) {
    records.subList(0, (int) (newFirst - first)).clear();
    if (cut != null && cut.at < newFirst) {
      cut = null; // The truncated records were in the deleted files, so they cannot reappear.
    }
    first = newFirst;
    forced = Math.max(forced, first - 1);
    before = epochsBefore;
  }

  /**
   * Empties the journal so that its next record follows the last sequence of {@code history}. The
   * change is atomic and durable.
   */
  void resetTo(EpochTable history) {
    records.clear();
    first = history.lastSequence() + 1;
    before = history;
    corruptAt = 0;
    forced = last();
    cut = null;
  }

  public void force() {
    forceUpTo(last());
  }

  /** Fsyncs the records up to the given sequence, but not an earlier truncation. */
  public void forceRecords(long sequence) {
    forced = Math.max(forced, Math.min(sequence, last()));
  }

  /** Fsyncs the records up to the given sequence, and every earlier truncation. */
  public void forceUpTo(long sequence) {
    forceRecords(sequence);
    cut = null;
  }

  public long forced() {
    return forced;
  }

  /**
   * Simulates the operating system writing some of the page cache to disk. The records after a
   * truncation that is not fsynced can still be lost, so they do not count.
   */
  public void writeBack() {
    int written = random.below((int) (last() - forced) + 1);
    forced += cut == null ? written : 0;
  }

  /**
   * Simulates a power failure. Some of the data that was not fsynced is lost, and truncated records
   * may reappear.
   *
   * @return the sequence up to which the journal is unchanged.
   */
  public long losePower() {
    long same = Long.MAX_VALUE;
    if (cut != null && random.happens(0.5)) {
      same = cut.at;
      cut.undo();
    }
    cut = null;
    files.losePower(random);
    kept.losePower();
    if (outputs != null) {
      outputs.losePower();
    }
    loseUnforced();
    return Math.min(same, last());
  }

  private void loseUnforced() {
    long kept = forced + random.below((int) (last() - forced) + 1);
    if (kept < last() && random.happens(0.5)) {
      byte[] whole = bytes(kept + 1);
      torn = whole.clone();
      int intact = random.below(whole.length);
      Arrays.fill(torn, intact, torn.length, (byte) 0);
      if (Arrays.equals(torn, whole)) {
        torn = null;
      }
    }
    drop(kept);
  }

  /** Recovers the journal at startup by dropping a torn record. */
  void recover() {
    if (torn != null) {
      view.wrap(torn);
      if (record.wrap(view, 0, torn.length).verify() == RecordCheck.OK) {
        throw new IllegalStateException("a torn record passes for a whole one");
      }
      torn = null;
    }
  }

  /**
   * Makes a record unreadable.
   *
   * @param isVerifiedAtOpening whether the corruption is detected as soon as the journal is opened.
   *     Opening a journal verifies only some of its records.
   */
  public void corrupt(long sequence, boolean isVerifiedAtOpening) {
    corruptAt = sequence;
    isFoundAtOpening = isVerifiedAtOpening;
  }

  public void undoCorruption() {
    corruptAt = 0;
    files.undoCorruption();
    if (outputs != null) {
      outputs.undoCorruption();
    }
  }

  /**
   * Returns the sequence of the corrupt record. Returns 0 if no record is corrupt, or if the
   * corrupt record was pruned.
   */
  public long corruptAt() {
    return corruptAt >= first ? corruptAt : 0;
  }

  public boolean isCorrupt() {
    return corruptAt() != 0 || files.isCorrupt() || (outputs != null && outputs.isCorrupt());
  }

  public void onCorrupted() {
    wasCorrupted = true;
  }

  /** Returns whether any file is corrupt, or has been. */
  public boolean wasCorrupted() {
    return wasCorrupted || isCorrupt();
  }

  boolean isUnopenable() {
    return corruptAt() != 0 && isFoundAtOpening;
  }

  /** Sets the share of reads and writes that fail. */
  public void errorRate(double rate) {
    errorRate = rate;
  }

  /** Draws whether the next read or write fails. */
  public boolean fails() {
    return random.happens(errorRate);
  }

  public boolean isNearlyFull() {
    return isNearlyFull;
  }

  /** Leaves so little space that a joining node must make room. There is no repair. */
  public void fillNearly() {
    isNearlyFull = true;
  }

  public boolean isFull() {
    return isFull;
  }

  public void full(boolean full) {
    isFull = full;
  }

  /** Returns the latency of the next disk operation. */
  public long takesNs() {
    return slowNs == 0 || !random.happens(0.2) ? 0 : random.about(slowNs);
  }

  public void slow(long byNs) {
    slowNs = byNs;
  }
}
