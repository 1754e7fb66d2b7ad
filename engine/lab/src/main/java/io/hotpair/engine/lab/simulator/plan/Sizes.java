package io.hotpair.engine.lab.simulator.plan;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.lab.simulator.base.SimRandom;

/**
 * The sizes and thresholds that a seed draws. Apart from the capacities, they are settings in
 * production.
 *
 * @param configuration the cluster configuration with which the nodes start.
 */
public record Sizes(
    DrawnCapacities capacities,
    ClusterConfiguration configuration,
    Pipeline pipeline,
    Streams streams,
    Load load) {
  /** The window of runs whose tables and snapshots have fixed limits is at most this. */
  public static final int USUAL_WINDOW = 16;

  /** The payload of a datagram with the default MTU. */
  public static final int USUAL_DATAGRAM = 1376;

  private static final long MS = 1_000_000;
  private static final int USUAL_OPERATION_LIMIT = 512;

  /** The search for an injected bug needs its own situation, which tiny sizes would disturb. */
  static final Sizes USUAL =
      new Sizes(
          DrawnCapacities.PRODUCTION,
          new ClusterConfiguration(USUAL_OPERATION_LIMIT, USUAL_WINDOW, 8),
          new Pipeline(64, 1 << 16, 16, 20 * MS, 1, 0),
          Streams.USUAL,
          new Load(0, 0));

  /** See {@code PipelineSettings} and {@code ProtocolSettings}. */
  public record Pipeline(
      int ringSize,
      int pendingBytes,
      long admitLag,
      long sendPatienceNs,
      long turnNs,
      long backlogNs) {}

  /** The lengths that bound the transport's batches and windows. */
  public record Streams(int datagramLength, int termLength) {
    public static final Streams USUAL = new Streams(USUAL_DATAGRAM, 1 << 20);
  }

  /**
   * The shape of the clients' load.
   *
   * @param burstShare the share of offers that begin a burst of up to two windows.
   * @param longestOperation the length up to which operations are padded.
   */
  public record Load(double burstShare, int longestOperation) {}

  /**
   * Draws the sizes of one cluster.
   *
   * @param isScripted whether the run waits for joining replicas under load.
   * @param isLinked whether a link must find some outputs too long for an operation.
   * @param leaksNames whether clients may abandon more names than a small table holds.
   */
  static Sizes draw(boolean isScripted, boolean isLinked, boolean leaksNames, SimRandom random) {
    boolean hasLongOperations = random.happens(0.15) && !isLinked;
    int operationLimit = USUAL_OPERATION_LIMIT * (hasLongOperations ? 4 : 1);
    int window =
        random.happens(0.7) || isScripted
            ? powerOfTwo(4, USUAL_WINDOW, random)
            : powerOfTwo(32, 128, random);
    return new Sizes(
        DrawnCapacities.draw(leaksNames, random.split()),
        new ClusterConfiguration(operationLimit, window, random.between(2, 16)),
        new Pipeline(
            random.happens(0.7) ? 64 : powerOfTwo(128, 512, random),
            // A late incident doubles the operation length.
            powerOfTwo(32 * operationLimit, 1 << 16, random),
            random.scaled(4, 64),
            random.scaled(2 * MS, 40 * MS),
            random.happens(0.5) ? 1 : random.scaled(100, 100_000),
            random.happens(0.5) ? 0 : random.scaled(1_000, MS)),
        new Streams(
            random.happens(0.7) ? USUAL_DATAGRAM : (int) random.scaled(USUAL_DATAGRAM, 9_000),
            powerOfTwo(1 << 16, 1 << 20, random)),
        new Load(
            random.happens(0.8) ? random.scaled(2, 50) / 100.0 : 0,
            random.happens(0.7) || hasLongOperations
                ? (int) random.scaled(64, operationLimit + 1)
                : 0));
  }

  /**
   * Returns these sizes with the transfer rate of production. A drawn rate suits only a snapshot
   * that {@link StorageParameters#fetchableWith} has cut to size, and a user's state cannot be cut.
   */
  Sizes withProductionTransfers() {
    return new Sizes(capacities.withProductionTransfers(), configuration, pipeline, streams, load);
  }

  /** Returns whether lagging subscribers are served as fast as the runs' deadlines assume. */
  public boolean hasUsualOutputs() {
    return load.longestOperation() == 0 && capacities == DrawnCapacities.PRODUCTION;
  }

  private static int powerOfTwo(int least, int greatest, SimRandom random) {
    return Integer.highestOneBit((int) random.scaled(least, 2L * greatest - 1));
  }
}
