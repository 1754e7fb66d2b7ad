package io.hotpair.engine.internal.protocol.identity;

/**
 * What a process says of itself to be let in: it has no incarnation yet, and takes part in nothing.
 *
 * @param nodeId that it wants to be.
 * @param processId chosen at random, so that its repetitions are known.
 * @param startedNs when it was started, by the clock of its host that counts from the boot: of two
 *     processes of one directory the later one is alive.
 * @param incarnation that it was given, 0 for none yet: who has one says now and then where it is,
 *     so that a register that does not know it, being a copy, learns that.
 * @param clusterId of the pair to which its directory belongs, 0 for a new directory.
 * @param registerId that its directory follows, 0 for none.
 * @param opening how often its directory was opened, this time included; greater than each
 *     incarnation that a release took from its clock.
 * @param ownVersion of the last view that its directory keeps, 0 for none.
 * @param journal where its journal ends.
 * @param terms that it is set to.
 * @param wire that its build speaks.
 * @param isObserver whether it only wants to watch.
 */
public record Claim(
    int nodeId,
    long processId,
    long startedNs,
    long incarnation,
    long clusterId,
    long registerId,
    long opening,
    long ownVersion,
    Position journal,
    Terms terms,
    WireVersions wire,
    Home home,
    boolean isObserver) {
  /** The same, said by a process that was let in. */
  public Claim as(long given) {
    return with(given, clusterId, registerId, home);
  }

  /** The same once its directory belongs to a pair, and follows a register. */
  public Claim following(long ofCluster, long register) {
    return with(incarnation, ofCluster, register, home);
  }

  /** The same of a process with another home. */
  public Claim at(Home other) {
    return with(incarnation, clusterId, registerId, other);
  }

  private Claim with(long given, long ofCluster, long register, Home other) {
    return new Claim(
        nodeId,
        processId,
        startedNs,
        given,
        ofCluster,
        register,
        opening,
        ownVersion,
        journal,
        terms,
        wire,
        other,
        isObserver);
  }
}
