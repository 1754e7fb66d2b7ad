package io.hotpair.engine.pipeline;

import io.hotpair.engine.session.NamedSession;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An in-process ingress whose session has a durable name. A later process, in-process on any node
 * or remote, can open the same name and learn which operations were applied.
 *
 * <p>A named session has no gaps. So it ends with {@link InProcessAnswers#onSessionLost} as soon as
 * one of its operations is dropped, and the operations after that one are dropped too. Each
 * committed operation still gets its own callback, possibly after the session has ended. At most
 * {@code hotpair.session.window} operations can be unanswered.
 */
@NullMarked
public interface NamedIngress extends InProcessIngress {
  /** {@link #tryOpen}: the name is open. */
  int OPEN = 2;

  /** {@link #tryOpen} and {@link #tryClaim}: the session is over, and the listener is told why. */
  int ENDED = -3;

  /**
   * Takes the next step in opening the name, without blocking. Call it until it returns {@link
   * #OPEN}; {@link #tryClaim} does the same. While a node still runs a release without named
   * sessions, the result stays {@link #BACK_PRESSURED}.
   *
   * @return {@link #OPEN}, {@link #BACK_PRESSURED}, {@link #NOT_PRIMARY} or {@link #ENDED}.
   * @throws IllegalStateException if this ingress was closed.
   */
  int tryOpen();

  /**
   * Returns the session as it was opened.
   *
   * @return null until the name is open.
   */
  @Nullable NamedSession namedSession();

  /**
   * Asks the cluster to forget the name and its cached answers, which ends the session. Call it
   * until {@link InProcessAnswers#onNameReleased} or another end of the session is reported: a
   * failover can drop the request.
   *
   * @return false if no request is under way: the name is not open, operations are claimed or
   *     unanswered, the ring is full, or this node is not the primary.
   * @throws IllegalStateException if this ingress was closed.
   */
  boolean releaseName();
}
