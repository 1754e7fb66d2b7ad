package io.hotpair.engine.simulation;

import java.util.Collection;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;

/** What a simulated process was let in as, and what it held as that: the checks go by it. */
final class NodePast {

  private final Long2LongHashMap heldMost = new Long2LongHashMap(-1);
  private final Long2ObjectHashMap<SimDisk> disks = new Long2ObjectHashMap<>();
  private long incarnation;
  private long foundLast;
  private long lostRecordsAs;

  void onStart(long last) {
    incarnation = 0;
    foundLast = last;
  }

  void onLetIn(long given, SimDisk disk) {
    incarnation = given;
    disks.put(given, disk);
  }

  void onCut(long last, long formerLast) {
    foundLast = Math.min(foundLast, last);
    if (incarnation != 0) {
      heldMost.put(incarnation, Math.max(heldMost.get(incarnation), formerLast));
    }
  }

  void onEnd(long last) {
    if (incarnation != 0) {
      heldMost.put(incarnation, heldMost(incarnation, last));
    }
  }

  /** The power of its host was lost, and records maybe with it. */
  void onPowerLoss(long last, long kept) {
    if (kept < last && kept >= foundLast) {
      lostRecordsAs = Math.max(lostRecordsAs, incarnation);
    }
  }

  /** What was in its directory is gone. */
  void onDestroyed() {
    for (Long2LongHashMap.KeyIterator been = heldMost.keySet().iterator(); been.hasNext(); ) {
      lostRecordsAs = Math.max(lostRecordsAs, been.nextValue());
    }
  }

  /** The number of the process; 0 until it is let in. */
  long incarnation() {
    return incarnation;
  }

  /** Whether this process is, or was, the given incarnation of its node. */
  boolean hasBeen(long ofIncarnation) {
    return ofIncarnation == incarnation || heldMost.containsKey(ofIncarnation);
  }

  /** Every directory with which this process has been registered. */
  Collection<SimDisk> disks() {
    return disks.values();
  }

  /** The directory that an incarnation of this process had. */
  SimDisk diskOf(long ofIncarnation) {
    return disks.get(ofIncarnation);
  }

  /**
   * Whether the host's power loss has taken records that the given incarnation, or a later one,
   * appended. What an incarnation found at its start is to be forced, so it counts as kept.
   */
  boolean hasLostRecordsSince(long ofIncarnation) {
    return lostRecordsAs >= ofIncarnation;
  }

  /** The most that the node has ever held in an incarnation; its journal ends at last now. */
  long heldMost(long ofIncarnation, long last) {
    return ofIncarnation == incarnation
        ? Math.max(heldMost.get(incarnation), last)
        : heldMost.get(ofIncarnation);
  }
}
