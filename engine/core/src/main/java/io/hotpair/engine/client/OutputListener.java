package io.hotpair.engine.client;

/**
 * Takes a service's outputs: each once, in the order of its stream. Called from within {@code
 * poll}, on its thread.
 *
 * <p>If a method throws, {@code poll} throws the same exception, and the next {@code poll} repeats
 * the call before it delivers anything newer. The position, in a position file too, stays before an
 * output until {@link #onOutput} has returned normally. {@link #onGone} is repeated when the nodes
 * report the gap again, which can take a few seconds.
 */
@FunctionalInterface
public interface OutputListener {
  /**
   * The next output.
   *
   * @param output valid only during the call.
   */
  void onOutput(Output output);

  /**
   * No node has these outputs any more: this follower was away for longer than output logs last.
   * The next one is {@code to + 1}. By default the follower stops here, and says so.
   *
   * @param from the first number that is gone.
   * @param to the last one.
   * @return whether to go on behind them.
   */
  default boolean onGone(long from, long to) {
    return false;
  }

  /**
   * Nothing more comes: the stream does not exist, another client has stated the same owner, or the
   * pair's history is another than the one that was followed.
   *
   * @param reason one sentence with the way out.
   */
  default void onStopped(String reason) {
    System.err.println("hotpair outputs: " + reason);
  }
}
