package io.hotpair.engine.client;

/**
 * Receives a service's outputs, each once and in stream order. The methods are called from within
 * {@code poll}.
 *
 * <p>If a method throws an exception, {@code poll} throws the same exception. The next {@code poll}
 * repeats the call before it delivers anything newer. The subscriber's position, including a
 * position file, advances only after {@link #onOutput} has returned normally. A failed call of
 * {@link #onGone} is repeated when the nodes report the gap again, which can take a few seconds.
 */
@FunctionalInterface
public interface OutputListener {
  /** Called with the next output, which is valid only during the call. */
  void onOutput(Output output);

  /**
   * Called when outputs are no longer available on any node, because the subscriber was
   * disconnected for longer than the nodes retain outputs. By default, the subscriber stops and
   * reports the reason.
   *
   * @param from the number of the first missing output.
   * @param to the number of the last missing output.
   * @return true to accept the loss and continue with output {@code to + 1}, or false to stop.
   */
  default boolean onGone(long from, long to) {
    return false;
  }

  /**
   * Called when the subscription has ended and no more outputs will arrive. For example, the stream
   * does not exist, another client has taken over the owner, or the cluster's history differs from
   * the outputs already received. The default implementation prints the reason to standard error.
   *
   * @param reason the cause and the remedy.
   */
  default void onStopped(String reason) {
    System.err.println("hotpair outputs: " + reason);
  }
}
