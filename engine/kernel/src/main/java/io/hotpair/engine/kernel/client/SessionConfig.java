package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.model.RulesFeature;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * The cluster configuration that the nodes send to a client. It overrides the client's own
 * settings.
 *
 * @param window the maximum number of unanswered operations.
 * @param maxOperationLength the maximum length of an operation in bytes.
 * @param timeoutNs how long the cluster keeps a session whose client is silent.
 * @param secondAnswerNs the delay after which a second node also answers, unless the client has
 *     acknowledged the first answer. With 0, all nodes answer at once.
 * @param rules the active version of Hotpair's rules, or 0 if the node does not report it.
 */
public record SessionConfig(
    int window, int maxOperationLength, long timeoutNs, long secondAnswerNs, int rules) {
  /** The number of keep-alives that a client sends per session timeout. */
  private static final int KEEP_ALIVES = 4;

  /** The values that apply until a node has sent the configuration. */
  static final SessionConfig UNKNOWN = new SessionConfig(1, 0, Long.MAX_VALUE, 0, 0);

  /** Decodes the configuration. Nodes of early releases omit the last three fields. */
  public static SessionConfig read(DirectBuffer buffer, int offset, int length) {
    long timeoutMs =
        length < 3 * Integer.BYTES ? Integer.MAX_VALUE : buffer.getInt(offset + 2 * Integer.BYTES);
    long secondAnswerUs =
        length < 4 * Integer.BYTES ? 0 : buffer.getInt(offset + 3 * Integer.BYTES);
    return new SessionConfig(
        buffer.getInt(offset),
        buffer.getInt(offset + Integer.BYTES),
        TimeUnit.MILLISECONDS.toNanos(timeoutMs),
        TimeUnit.MICROSECONDS.toNanos(secondAnswerUs),
        readRules(buffer, offset, length));
  }

  /** Decodes only the rules version, without allocating. */
  static int readRules(DirectBuffer buffer, int offset, int length) {
    return length < 5 * Integer.BYTES ? 0 : buffer.getInt(offset + 4 * Integer.BYTES);
  }

  /** Returns whether every node reads batches of operations. */
  public boolean acceptsBatches() {
    return RulesFeature.OPERATIONS_ARE_BATCHED.isIn(rules);
  }

  /**
   * Shortens an interval as far as needed for messages at that interval to keep the session alive.
   */
  long keepAliveIntervalNs(long longestNs) {
    return Math.min(longestNs, timeoutNs / KEEP_ALIVES);
  }
}
