package io.hotpair.engine.lab.simulator.storage;

import io.hotpair.engine.kernel.node.membership.Durability;
import java.util.Collection;
import java.util.List;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Records the incarnations of a simulated process and their append positions, for {@link
 * io.hotpair.engine.lab.simulator.cluster.Checks}.
 */
public final class IncarnationHistory {

  private final Long2LongHashMap maxAppended = new Long2LongHashMap(-1);
  private final Long2LongHashMap maxFsynced = new Long2LongHashMap(-1);
  private final Long2ObjectHashMap<SimDisk> disks = new Long2ObjectHashMap<>();
  private final Long2ObjectHashMap<Durability> modes = new Long2ObjectHashMap<>();
  private long incarnation;
  private long foundLast;
  private long lostRecordsAs;

  public void onStart(long last) {
    incarnation = 0;
    foundLast = last;
  }

  public void onRegistered(long given, SimDisk disk, Durability mode) {
    incarnation = given;
    modes.put(given, mode);
    disks.put(given, disk);
  }

  public void onJournalTruncated(long last, long formerLast) {
    foundLast = Math.min(foundLast, last);
    if (incarnation != 0) {
      maxAppended.put(incarnation, Math.max(maxAppended.get(incarnation), formerLast));
    }
  }

  /** Records how far the journal is fsynced at the end of a step, or at a crash inside the step. */
  public void onFsynced(long last) {
    maxFsynced.put(incarnation, Math.max(maxFsynced.get(incarnation), last));
  }

  /** Returns the highest sequence that an incarnation has fsynced. */
  public long maxFsynced(long ofIncarnation) {
    return maxFsynced.get(ofIncarnation);
  }

  public void onEnd(long last) {
    if (incarnation != 0) {
      maxAppended.put(incarnation, maxAppended(incarnation, last));
    }
  }

  /**
   * Records a power failure. The journal ended at sequence {@code last} before the failure, and is
   * now intact only up to sequence {@code kept}.
   */
  public void onPowerLoss(long last, long kept) {
    if (kept < last && kept >= foundLast) {
      lostRecordsAs = Math.max(lostRecordsAs, incarnation);
    }
  }

  /** Records that the content of the directory was destroyed. */
  public void onDestroyed() {
    for (Long2LongHashMap.KeyIterator been = maxAppended.keySet().iterator(); been.hasNext(); ) {
      lostRecordsAs = Math.max(lostRecordsAs, been.nextValue());
    }
  }

  /** Returns the current incarnation, or 0 until the process is registered. */
  public long incarnation() {
    return incarnation;
  }

  /** Returns whether this process is, or was, the given incarnation of its node. */
  public boolean hasBeen(long ofIncarnation) {
    return ofIncarnation == incarnation || maxAppended.containsKey(ofIncarnation);
  }

  /** Returns the incarnations of all processes but the current one. */
  public List<Long> earlierIncarnations() {
    return modes.keySet().stream().filter(each -> each != incarnation).sorted().toList();
  }

  /** Returns every directory with which this process has been registered. */
  public Collection<SimDisk> disks() {
    return disks.values();
  }

  /** Returns the durability mode of the given incarnation. */
  public Durability durabilityOf(long ofIncarnation) {
    return modes.get(ofIncarnation);
  }

  /** Returns the directory that the given incarnation used. */
  public SimDisk diskOf(long ofIncarnation) {
    return disks.get(ofIncarnation);
  }

  /**
   * Returns whether the given incarnation, or a later one, has lost records that it appended
   * itself. Records that were already in the journal at startup never count as lost, because a node
   * must fsync them when it starts.
   */
  public boolean hasLostRecordsSince(long ofIncarnation) {
    return lostRecordsAs >= ofIncarnation;
  }

  /**
   * Returns the highest append position that an incarnation has reached.
   *
   * @param last the sequence at which the journal ends now.
   */
  public long maxAppended(long ofIncarnation, long last) {
    return ofIncarnation == incarnation
        ? Math.max(maxAppended.get(incarnation), last)
        : maxAppended.get(ofIncarnation);
  }
}
