package io.hotpair.engine.kernel.model;

/**
 * A process's registration request. Until the process is registered, it has no incarnation and does
 * not participate in the protocol. A registered process repeats its request periodically, so that a
 * watchdog with an old copy of the register learns of the process.
 *
 * @param nodeId the node id that the process requests
 * @param processId a random id that identifies retries from the same process
 * @param startedNs the process's start time, on a clock that counts from the host's boot; if two
 *     processes have the same directory, only the later process is alive
 * @param incarnation the assigned incarnation, or 0 if there is none yet
 * @param clusterId the cluster that the directory belongs to, or 0 for a new directory
 * @param registerId the register whose views the node accepts, or 0 if there is none
 * @param opening a counter that increases each time the directory is opened; it is higher than any
 *     clock-based incarnation that an earlier release used in this directory
 * @param ownVersion the version of the last view stored in the directory, or 0 if there is none
 * @param journal the position of the last record in the journal
 * @param configuration the process's cluster configuration
 * @param wire the wire versions that the process's build supports
 * @param isObserver whether the process is an observer
 * @param timeline the timeline of the view that is stored in the directory
 * @param details what a Join frame carries, and a promise does not
 */
public record RegistrationRequest(
    int nodeId,
    long processId,
    long startedNs,
    long incarnation,
    long clusterId,
    long registerId,
    long opening,
    long ownVersion,
    Position journal,
    ClusterConfiguration configuration,
    WireVersions wire,
    StorageIdentity storage,
    boolean isObserver,
    Timeline timeline,
    NodeDetails details) {
  /** Returns a copy with the incarnation that the process was assigned. */
  public RegistrationRequest as(long given) {
    return with(given, clusterId, registerId, storage, timeline, details);
  }

  /** Returns a copy with the given cluster id, register id and timeline. */
  public RegistrationRequest following(long ofCluster, long register, Timeline stored) {
    return with(incarnation, ofCluster, register, storage, stored, details);
  }

  /** Returns a copy with the given storage identity. */
  public RegistrationRequest at(StorageIdentity other) {
    return with(incarnation, clusterId, registerId, other, timeline, details);
  }

  /** Returns a copy with the given end of the journal. */
  public RegistrationRequest withJournal(Position end) {
    return new RegistrationRequest(
        nodeId,
        processId,
        startedNs,
        incarnation,
        clusterId,
        registerId,
        opening,
        ownVersion,
        end,
        configuration,
        wire,
        storage,
        isObserver,
        timeline,
        details);
  }

  public RegistrationRequest with(NodeDetails other) {
    return with(incarnation, clusterId, registerId, storage, timeline, other);
  }

  private RegistrationRequest with(
      long given,
      long ofCluster,
      long register,
      StorageIdentity other,
      Timeline stored,
      NodeDetails added) {
    return new RegistrationRequest(
        nodeId,
        processId,
        startedNs,
        given,
        ofCluster,
        register,
        opening,
        ownVersion,
        journal,
        configuration,
        wire,
        other,
        isObserver,
        stored,
        added);
  }
}
