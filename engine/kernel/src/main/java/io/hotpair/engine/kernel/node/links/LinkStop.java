package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.state.LinkSession;
import java.util.Locale;

/**
 * Why a link cannot continue from its position.
 *
 * @param shared the last output that the target and the source seem to have in common, or {@link
 *     #UNKNOWN}.
 * @param resumeAfter the earliest position from which the link may be able to continue, or {@link
 *     #UNKNOWN}.
 */
record LinkStop(Cause cause, long shared, long resumeAfter, String reason) {
  static final long UNKNOWN = -1;

  enum Cause {
    HISTORY_DIFFERS,
    NEW_CLUSTER,
    OUTPUTS_GONE,
    OUTPUT_TOO_LONG,
    /** The source's nodes disagree. A new subscription would not see that again. */
    SOURCE_DIVERGED,
    /** Any other refusal. */
    REFUSED
  }

  static LinkStop refused(long differsFrom, String reason) {
    return differsFrom > 0
        ? new LinkStop(Cause.HISTORY_DIFFERS, differsFrom - 1, differsFrom - 1, reason)
        : new LinkStop(Cause.REFUSED, UNKNOWN, UNKNOWN, reason);
  }

  static LinkStop newCluster(long boundId, long foundId) {
    String reason =
        String.format(
            Locale.ROOT,
            "history differs from output 1 on: this component has applied outputs of cluster %016x,"
                + " and cluster %016x is a new cluster that does not continue it. Restore the source"
                + " from a backup. To apply the new cluster's outputs instead, resume after output 0",
            boundId,
            foundId);
    return new LinkStop(Cause.NEW_CLUSTER, 0, 0, reason);
  }

  static LinkStop gone(long from, long to) {
    String reason =
        "outputs "
            + from
            + " to "
            + to
            + " are gone: the source's nodes have deleted them. To continue"
            + " without them, resume after output "
            + to;
    return new LinkStop(
        Cause.OUTPUTS_GONE, from - 1, from - 1, reason); // a plan looks for the gap again
  }

  static LinkStop tooLong(long number, int length) {
    String reason =
        "output "
            + number
            + " has "
            + length
            + " bytes, which exceeds this component's maximum operation length. Raise"
            + " hotpair.operation.max.length to "
            + (length + LinkSession.EPOCH_LENGTH)
            + " on all nodes of this component";
    return new LinkStop(Cause.OUTPUT_TOO_LONG, number - 1, number, reason);
  }

  static LinkStop diverged(long position, String reason) {
    return new LinkStop(Cause.SOURCE_DIVERGED, position, position, reason);
  }
}
