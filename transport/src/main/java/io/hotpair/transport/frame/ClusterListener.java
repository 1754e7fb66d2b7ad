package io.hotpair.transport.frame;

/** Is notified when frames from another cluster arrive. */
@FunctionalInterface
public interface ClusterListener {
  /**
   * Handles the first frame from another cluster. Called once for each cluster id, on a polling
   * thread.
   *
   * @param clusterId the other cluster's id.
   * @param source the address that sent the frame.
   */
  void onOtherCluster(long clusterId, String source);
}
