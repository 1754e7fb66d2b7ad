package io.hotpair.engine.kernel.client;

import org.jspecify.annotations.Nullable;

/**
 * Which history a client has seen, and how far. A node states its last loss in SESSION_OPENED, and
 * repeats that message before its first answer after a further loss. So the client can tell whether
 * what it has seen has survived, even once the new history has grown beyond it (H2).
 *
 * @param lossEpoch the epoch of the history's last loss, or 0 under the rules of release 0.5.0.
 * @param previousEpoch the loss epoch before that loss, or 0 if it is unknown.
 * @param lastKept the last record that has survived the last loss.
 * @param lastSeen the latest record whose effect the client has seen.
 */
public record SeenHistory(
    long clusterId, long lossEpoch, long previousEpoch, long lastKept, long lastSeen) {
  public static final SeenHistory NONE = new SeenHistory(0, 0, 0, 0, 0);

  /** Returns why this history does not continue an earlier one, or null if it does. */
  public @Nullable String lossOf(SeenHistory earlier) {
    boolean isKnown = lossEpoch != 0 && earlier.lossEpoch != 0;
    boolean isSame = clusterId == earlier.clusterId && lossEpoch == earlier.lossEpoch;
    if (!isKnown || isSame || earlier.lastSeen == 0) {
      return null;
    }
    String seen = ", but this client has seen record " + earlier.lastSeen;
    if (earlier.lastSeen > lastKept) {
      return "the cluster has LOST the records after " + lastKept + seen;
    }
    return previousEpoch == 0 || previousEpoch == earlier.lossEpoch
        ? null
        : "the cluster may have LOST records several times meanwhile" + seen;
  }

  /** Returns a copy that has seen at least the given record. */
  public SeenHistory upTo(long sequence) {
    return new SeenHistory(
        clusterId, lossEpoch, previousEpoch, lastKept, Math.max(lastSeen, sequence));
  }
}
