package io.hotpair.engine.pipeline;

import org.agrona.MutableDirectBuffer;

/**
 * The way in for the engine that embeds a replica: claims a slot of the ring, has the operation
 * written into it, and commits it. Nothing waits and nothing is copied. One thread for each
 * instance; there may be several instances, each is a session of its own until it is closed.
 *
 * <p>Only the primary takes operations; on another node {@link #tryClaim} says {@link
 * #NOT_PRIMARY}.
 */
public interface InProcessIngress extends AutoCloseable {
  /** {@link #tryClaim}: an operation can be written. */
  int CLAIMED = 1;

  /** {@link #tryClaim}: no room now; come again. */
  int BACK_PRESSURED = -1;

  /** {@link #tryClaim}: this node is not the primary, has failed, or is closed. */
  int NOT_PRIMARY = -2;

  /**
   * Claims room for an operation. It must be followed by {@link #commit} or {@link #abort}.
   *
   * @param length of the operation in bytes.
   * @return {@link #CLAIMED}, {@link #BACK_PRESSURED} or {@link #NOT_PRIMARY}.
   * @throws IllegalArgumentException if the operation is longer than the setting allows.
   */
  int tryClaim(int length);

  /**
   * Buffer in which the claimed operation is to be written.
   *
   * @return the buffer.
   * @throws IllegalStateException if nothing is claimed.
   */
  MutableDirectBuffer buffer();

  /**
   * Where the claimed operation is to be written.
   *
   * @return index in {@link #buffer()}.
   */
  int offset();

  /**
   * Returns the client sequence that the next {@link #commit} will return. The answer can arrive on
   * the apply thread before {@code commit} returns, so register whatever awaits the answer under
   * this number first. An {@link #abort} uses no number.
   *
   * @return the client sequence of the claimed operation, or of the next one.
   * @throws IllegalStateException if this is a {@link NamedIngress} that is not open yet.
   */
  default long nextClientSequence() {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement this");
  }

  /**
   * Has the claimed operation sequenced. If the replica has stopped since the claim, this method
   * calls {@link InProcessAnswers#onDropped} itself.
   *
   * @return the client sequence with which its answer comes.
   * @throws IllegalStateException if nothing is claimed.
   */
  long commit();

  /**
   * Gives the claimed room back.
   *
   * @throws IllegalStateException if nothing is claimed.
   */
  void abort();

  /**
   * Ends the session. What was committed before is still answered. A session whose ingress is not
   * closed ends a while after the ingress was garbage-collected or its process died.
   */
  @Override
  void close();
}
