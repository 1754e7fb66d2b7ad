package io.hotpair.engine.kernel.client;

/**
 * Limits how far the sessions on one stream together run ahead of the primary. The stream's flow
 * control follows the fastest node, so a busy primary could otherwise lose data that is too old to
 * retransmit. The stream is ordered, so an answer confirms everything before its operation.
 * Positions are the stream's. Not thread-safe.
 */
public final class SendLimit {
  /** The pace beyond the limit, 10 MB/s. */
  private static final long NS_PER_BYTE = 100;

  private boolean isAllConfirmed = true;
  private long confirmed;
  private long newest;
  private boolean hasExceeded;
  private long exceedAgainNs;

  /**
   * Returns whether an operation may be sent.
   *
   * @param reach how many unconfirmed bytes the stream may have.
   * @param isOnlyOne whether its session has no unanswered operation. Such operations may slowly
   *     exceed the limit, because a session that has ended or is not polled confirms nothing (G3).
   */
  boolean allows(long position, long reach, boolean isOnlyOne, long nowNs) {
    return isAllConfirmed
        || position - confirmed <= reach
        || (isOnlyOne && (!hasExceeded || nowNs - exceedAgainNs >= 0));
  }

  void onSent(long position, int length, long reach, long nowNs) {
    if (isAllConfirmed) {
      isAllConfirmed = false;
      confirmed = position;
    } else if (position - confirmed > reach) {
      hasExceeded = true;
      exceedAgainNs = nowNs + length * NS_PER_BYTE;
    }
    newest = position;
  }

  /** Notes the answer to the operation that was sent at a position. */
  void onAnswered(long position, int length) {
    isAllConfirmed |= position >= newest;
    confirmed = Math.max(confirmed, position + length);
  }
}
