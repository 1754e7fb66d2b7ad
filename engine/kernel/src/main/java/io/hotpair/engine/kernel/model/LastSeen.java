package io.hotpair.engine.kernel.model;

import java.util.List;

/**
 * The positions that a node last reported. If the node restarts with lower positions, its directory
 * was emptied or restored from an old copy.
 *
 * @param bootId the boot id of the node's host
 * @param committed the last record that the node reported as committed; the node is sure to have
 *     this record only until its host reboots
 * @param forced the last record that is both committed and fsynced; this record also survives a
 *     reboot
 * @param ownVersion the version of the last view stored on the node's disk
 * @param timelineId the timeline to which these positions belong
 */
public record LastSeen(
    String bootId, Position committed, Position forced, long ownVersion, long timelineId) {
  /** The value for a node that has reported nothing. */
  public static final LastSeen NOTHING = new LastSeen("", Position.START, Position.START, 0, 0);

  /** Returns these positions, or {@link #NOTHING} if the given timeline has abandoned them (R2). */
  public LastSeen in(Timeline current) {
    return current.descendsFrom(new Timeline(timelineId, List.of())) ? NOTHING : this;
  }

  /** Returns whether the node's host has not rebooted since these positions were recorded. */
  public boolean isSameBoot(StorageIdentity present) {
    return !bootId.isEmpty() && Digest.isSame(bootId, present.bootId());
  }
}
