package io.hotpair.engine.internal.protocol.identity;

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
 */
public record LastSeen(String bootId, Position committed, Position forced, long ownVersion) {
  /** The value for a node that has reported nothing. */
  public static final LastSeen NOTHING = new LastSeen("", Position.START, Position.START, 0);
}
