package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.identity.Terms;
import org.agrona.BitUtil;

/**
 * Sizes and bounds of a node's pipeline.
 *
 * @param ringSize slots; a power of two.
 * @param pendingCapacity bytes of client operations remembered on a node that does not sequence; a
 *     power of two.
 * @param terms part of the replicated behaviour, so the same on all nodes; the window is a power of
 *     two.
 * @param sessionTimeoutNs after which a silent client loses its session.
 * @param durability when the journal is forced.
 */
public record PipelineSettings(
    int ringSize,
    int pendingCapacity,
    Terms terms,
    int maxSessions,
    long sessionTimeoutNs,
    Durability durability,
    Waits waits) {
  /** What suits tests and small set-ups. */
  public static final PipelineSettings DEFAULT =
      new PipelineSettings(
          8192,
          1 << 23,
          new Terms(2048, 4096, 4096),
          256,
          30_000_000_000L,
          Durability.MAPPED,
          new Waits(50_000_000, 100_000, 10_000_000, 100_000));

  /**
   * How long stages wait, and work.
   *
   * @param sendPatienceNs for how long a record may find no room in the live stream.
   * @param ackHoldNs for how long the hot node of a pair holds an ack back.
   * @param secondAnswerNs after which a node gives answers that another one gives at once, unless
   *     the client has them; 0: all give them at once.
   * @param turnNs what each stage may take of a duty cycle, where there is more to do.
   */
  public record Waits(long sendPatienceNs, long ackHoldNs, long secondAnswerNs, long turnNs) {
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

  /** Checks ranges and relations. */
  public PipelineSettings {
    requirePowerOfTwo("ringSize", ringSize, 64);
    requirePowerOfTwo("sessionWindow", terms.sessionWindow(), 1);
    requirePowerOfTwo("pendingCapacity", pendingCapacity, 1 << 16);
    int longest = terms.operationMaxLength();
    if (longest < 512 || longest > pendingCapacity / 16) {
      throw new IllegalArgumentException(
          "operationMaxLength " + longest + " must be 512 to " + pendingCapacity / 16);
    }
    if (maxSessions < 1 || sessionTimeoutNs < 1 || terms.digestInterval() < 1) {
      throw new IllegalArgumentException(
          "maxSessions, sessionTimeoutNs and digestInterval must be positive");
    }
  }

  /** The same with another hold of acks; 0 for none. */
  public PipelineSettings withAckHoldNs(long value) {
    Waits other = new Waits(waits.sendPatienceNs(), value, waits.secondAnswerNs(), waits.turnNs());
    return new PipelineSettings(
        ringSize, pendingCapacity, terms, maxSessions, sessionTimeoutNs, durability, other);
  }

  private static void requirePowerOfTwo(String name, int value, int least) {
    if (value < least || !BitUtil.isPowerOfTwo(value)) {
      throw new IllegalArgumentException(
          name + " " + value + " must be a power of two, at least " + least);
    }
  }
}
