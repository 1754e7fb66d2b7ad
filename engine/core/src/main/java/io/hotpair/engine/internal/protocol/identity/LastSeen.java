package io.hotpair.engine.internal.protocol.identity;

/**
 * The positions that a node last reported. If the node restarts with less than this, its directory
 * was restored from a copy or emptied.
 *
 * @param bootId the boot id of the node's host; {@code committed} applies only until that host
 *     reboots
 * @param committed the last record that the node reported as committed
 * @param forced the last record that is both committed and fsynced, which applies even after a
 *     reboot
 * @param ownVersion the version of the last view stored on the node's disk
 */
public record LastSeen(String bootId, Position committed, Position forced, long ownVersion) {
  /** The value for a node that has reported nothing. */
  public static final LastSeen NOTHING = new LastSeen("", Position.START, Position.START, 0);
}
