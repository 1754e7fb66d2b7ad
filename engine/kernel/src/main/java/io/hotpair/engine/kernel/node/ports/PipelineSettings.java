package io.hotpair.engine.kernel.node.ports;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.node.membership.Durability;
import org.agrona.BitUtil;

/**
 * The sizes and limits of a node's pipeline.
 *
 * @param ringSize the number of slots, a power of two.
 * @param pendingCapacity the size in bytes of a standby's queue of unsequenced operations, a power
 *     of two.
 * @param configuration the cluster configuration, which must be the same on all nodes. Its session
 *     window must be a power of two.
 * @param sessionTimeoutNs the time after which a silent client loses its session.
 * @param durability when an answer waits for an fsync.
 */
public record PipelineSettings(
    int ringSize,
    int pendingCapacity,
    ClusterConfiguration configuration,
    int maxSessions,
    long sessionTimeoutNs,
    Durability durability,
    FsyncSettings fsyncs,
    Waits waits,
    Capacities capacities) {
  /** Defaults for tests and small deployments. */
  public static final PipelineSettings DEFAULT =
      new PipelineSettings(
          8192,
          1 << 23,
          new ClusterConfiguration(2048, 4096, 4096),
          256,
          30_000_000_000L,
          Durability.MAPPED,
          new Waits(50_000_000, 100_000, 10_000_000, 100_000));

  /**
   * The delays and time limits of the stages.
   *
   * @param sendPatienceNs how long the primary retries a back-pressured record on the live stream.
   * @param ackHoldNs how long the hot standby in a two-node view delays an ack.
   * @param secondAnswerNs how long a node delays an answer that another node sends first. The
   *     answer is skipped if the client acknowledges it in that time. With 0, all nodes answer
   *     immediately.
   * @param turnNs how much of a duty cycle each busy stage may use.
   * @param backlogNs how much of a duty cycle the apply stage may use for a backlog, if that is
   *     more than its usual share.
   */
  public record Waits(
      long sendPatienceNs, long ackHoldNs, long secondAnswerNs, long turnNs, long backlogNs) {
    /** Gives a backlog no extra time. */
    public Waits(long sendPatienceNs, long ackHoldNs, long secondAnswerNs, long turnNs) {
      this(sendPatienceNs, ackHoldNs, secondAnswerNs, turnNs, 0);
    }

    public Waits {
      if (turnNs < 1) {
        throw new IllegalArgumentException("turnNs " + turnNs + " must be 1 or more");
      }
      if (sendPatienceNs < 0 || ackHoldNs < 0 || secondAnswerNs < 0) {
        throw new IllegalArgumentException(
            "sendPatienceNs, ackHoldNs and secondAnswerNs must be 0 or more");
      }
    }
  }

  /** Validates the settings. */
  public PipelineSettings {
    requirePowerOfTwo("ringSize", ringSize, 64);
    requirePowerOfTwo("sessionWindow", configuration.sessionWindow(), 1);
    requirePowerOfTwo("pendingCapacity", pendingCapacity, 1 << 13);
    int longest = configuration.operationMaxLength();
    if (longest < 512 || longest > pendingCapacity / 16) {
      throw new IllegalArgumentException(
          "operationMaxLength " + longest + " must be 512 to " + pendingCapacity / 16);
    }
    if (maxSessions < 1 || sessionTimeoutNs < 1 || configuration.digestInterval() < 1) {
      throw new IllegalArgumentException(
          "maxSessions, sessionTimeoutNs and digestInterval must be positive");
    }
  }

  /** Creates settings with the default fsyncs, and the capacities of production. */
  public PipelineSettings(
      int ringSize,
      int pendingCapacity,
      ClusterConfiguration configuration,
      int maxSessions,
      long sessionTimeoutNs,
      Durability durability,
      Waits waits) {
    this(
        ringSize,
        pendingCapacity,
        configuration,
        maxSessions,
        sessionTimeoutNs,
        durability,
        FsyncSettings.DEFAULT,
        waits,
        Capacities.PRODUCTION);
  }

  /** Returns a copy with a different ack delay. Use 0 for no delay. */
  public PipelineSettings withAckHoldNs(long value) {
    Waits other =
        new Waits(
            waits.sendPatienceNs(),
            value,
            waits.secondAnswerNs(),
            waits.turnNs(),
            waits.backlogNs());
    return new PipelineSettings(
        ringSize,
        pendingCapacity,
        configuration,
        maxSessions,
        sessionTimeoutNs,
        durability,
        fsyncs,
        other,
        capacities);
  }

  private static void requirePowerOfTwo(String name, int value, int least) {
    if (value < least || !BitUtil.isPowerOfTwo(value)) {
      throw new IllegalArgumentException(
          name + " " + value + " must be a power of two, at least " + least);
    }
  }
}
