package io.hotpair.engine.client;

import io.hotpair.engine.kernel.model.Lineage;

/**
 * The last output that a state had published when it answered a query. The answer reflects that
 * output and all earlier ones, and no later one. To receive the later ones, pass the position to
 * {@link FollowerContext#after(QueryPosition)}.
 *
 * @param stream the name of the public stream, or an empty string for an owner's outputs.
 * @param owner the owner's id, or -1 for a public stream.
 * @param number the output's {@link Output#number}, or 0 if there was none.
 * @param epoch the output's {@link Output#epoch}, or 0 if there was none.
 * @param clusterId the cluster that has answered, as in {@link StreamFollower#clusterId}.
 */
public record QueryPosition(String stream, long owner, long number, long epoch, long clusterId) {
  /**
   * Returns the part of the cluster id that a restore keeps, as {@link StreamFollower#lineage}
   * does.
   */
  public int lineage() {
    return Lineage.of(clusterId);
  }
}
