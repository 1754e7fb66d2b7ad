package io.hotpair.engine.pipeline;

import org.agrona.MutableDirectBuffer;

/**
 * Submits operations to a replica in the same process, without blocking. Claim space, write the
 * operation into this ingress's own buffer, and commit the operation.
 *
 * <p>A claim may stay open for any time, or forever. It delays no other client, because the replica
 * sees nothing until {@link #commit} copies the operation.
 *
 * <p>Only the primary accepts operations. On any other node, {@link #tryClaim} returns {@link
 * #NOT_PRIMARY}.
 *
 * <p>Not thread-safe. A replica can have several instances. Each instance is a separate session,
 * which lasts until the instance is closed.
 */
public interface InProcessIngress extends AutoCloseable {
  /** Returned by {@link #tryClaim} when space was claimed. */
  int CLAIMED = 1;

  /** Returned by {@link #tryClaim} when there is no space at the moment. Try again later. */
  int BACK_PRESSURED = -1;

  /** Returned by {@link #tryClaim} when this node is not the primary, has failed, or is closed. */
  int NOT_PRIMARY = -2;

  /**
   * Tries to claim space for an operation. After a successful claim, call {@link #commit} or {@link
   * #abort}.
   *
   * @param length the length of the operation in bytes.
   * @return {@link #CLAIMED}, {@link #BACK_PRESSURED} or {@link #NOT_PRIMARY}.
   * @throws IllegalArgumentException if the length exceeds {@code hotpair.operation.max.length}.
   */
  int tryClaim(int length);

  /**
   * Returns the buffer for the claimed operation. Write the operation at {@link #offset()}. The
   * buffer may still contain earlier operations of this ingress.
   *
   * @throws IllegalStateException if there is no claim.
   */
  MutableDirectBuffer buffer();

  /** Returns the index in {@link #buffer()} at which the operation starts. */
  int offset();

  /**
   * Returns the client sequence that the next {@link #commit} will return. An {@link #abort} does
   * not use up a number.
   *
   * <p>The answer can arrive on the apply thread before {@code commit} returns. If you match
   * answers to requests, store the request under this number before you commit.
   *
   * @throws IllegalStateException if this is a {@link NamedIngress} that is not open yet.
   */
  default long nextClientSequence() {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement this");
  }

  /**
   * Submits a copy of the claimed operation for sequencing. The operation gets exactly one
   * callback, however old the claim is. If the replica has stopped since the claim, this method
   * calls {@link InProcessAnswers#onDropped} on the caller's thread.
   *
   * @return the client sequence, which identifies the operation in {@link InProcessAnswers}.
   * @throws IllegalStateException if there is no claim.
   */
  long commit();

  /**
   * Ends the claim without submitting an operation.
   *
   * @throws IllegalStateException if there is no claim.
   */
  void abort();

  /**
   * Ends the session. Operations that were already submitted are still answered. If an ingress is
   * never closed, its session ends some time after the ingress is garbage-collected or its process
   * exits.
   */
  @Override
  void close();
}
