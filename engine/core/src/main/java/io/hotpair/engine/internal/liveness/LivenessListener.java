package io.hotpair.engine.internal.liveness;

/**
 * Receives changes in the state of a node's liveness connection. Methods must not block for long.
 */
@FunctionalInterface
public interface LivenessListener {
  /**
   * Called when there is no connection. It is not called again until a connection has been
   * established.
   */
  void onMissing(String why);

  /** Called when a connection is established after {@link #onMissing}. */
  default void onHeld() {}
}
