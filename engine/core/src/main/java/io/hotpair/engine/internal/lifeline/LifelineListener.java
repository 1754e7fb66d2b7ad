package io.hotpair.engine.internal.lifeline;

/**
 * Receives changes in the state of a node's liveness connection. Methods must not block for long.
 */
@FunctionalInterface
public interface LifelineListener {
  /**
   * Called when there is no connection. It is not called again until a connection has been
   * established.
   */
  void onMissing(String why);

  /** Called when a connection is established after {@link #onMissing}. */
  default void onHeld() {}
}
