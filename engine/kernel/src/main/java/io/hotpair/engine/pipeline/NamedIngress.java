package io.hotpair.engine.pipeline;

import io.hotpair.engine.session.NamedSession;
import org.jspecify.annotations.Nullable;

/**
 * An in-process ingress whose session has a durable name. A later client can open the same name and
 * learn which operations were applied. That client may be remote, or in-process on any node.
 *
 * <p>A named session never skips an operation. If one operation is dropped, all later operations
 * are dropped too, and the session ends with {@link InProcessAnswers#onSessionLost}. Each submitted
 * operation still gets its own callback, possibly after the session has ended.
 *
 * <p>At most {@code hotpair.session.window} operations can be unanswered.
 */
public interface NamedIngress extends InProcessIngress {
  /** Returned by {@link #tryOpen} when the name is open. */
  int OPEN = 2;

  /**
   * Returned by {@link #tryOpen} and {@link #tryClaim} when the session has ended. The listener
   * receives the reason.
   */
  int ENDED = -3;

  /**
   * Takes the next step in opening the name, without blocking. Call this method until it returns
   * {@link #OPEN}. Calls of {@link #tryClaim} also advance the opening. The result stays {@link
   * #BACK_PRESSURED} while any node runs a release that does not support named sessions.
   *
   * @return {@link #OPEN}, {@link #BACK_PRESSURED}, {@link #NOT_PRIMARY} or {@link #ENDED}.
   * @throws IllegalStateException if this ingress was closed.
   */
  int tryOpen();

  /**
   * Returns the state of the session at the time it was opened, or null if the name is not open
   * yet.
   */
  @Nullable NamedSession namedSession();

  /**
   * Asks the cluster to forget the name and its cached answers, which ends the session. A failover
   * can drop the request, so repeat the call until the listener receives {@link
   * InProcessAnswers#onNameReleased} or the session ends in another way.
   *
   * @return false if no request is in progress. This is the case if the name is not open, an
   *     operation is claimed or unanswered, there is no space, or this node is not the primary.
   * @throws IllegalStateException if this ingress was closed.
   */
  boolean releaseName();
}
