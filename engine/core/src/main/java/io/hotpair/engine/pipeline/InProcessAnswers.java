package io.hotpair.engine.pipeline;

import org.agrona.DirectBuffer;

/**
 * Takes the answers to an in-process client's operations. Called by the apply thread; must not
 * block. Each committed operation gets exactly one of the three calls. Once the replica has
 * stopped, the remaining calls may come from another thread.
 *
 * <p>If a method throws, Hotpair raises a notice and keeps serving; the call is not repeated.
 */
public interface InProcessAnswers {
  /**
   * An operation was applied.
   *
   * @param clientSequence that {@link InProcessIngress} gave it.
   * @param sequence of its record.
   * @param buffer that holds the answer; valid only during the call.
   * @param offset where it begins.
   * @param length in bytes.
   */
  void onAnswer(long clientSequence, long sequence, DirectBuffer buffer, int offset, int length);

  /**
   * An operation was not sequenced, or was cut before it was committed: this node stopped or lost
   * the primary role in between. It has no effect anywhere and may be offered again, here or on the
   * new primary.
   *
   * @param clientSequence that {@link InProcessIngress} gave it.
   */
  void onDropped(long clientSequence);

  /**
   * This node will never apply the operation, but another node or the next start may: the replica
   * failed, was closed, or installed a snapshot after the operation was sequenced. Offering it
   * again may apply it twice, so check the service's state first. By default nothing happens beyond
   * the notice that the replica raises.
   *
   * @param clientSequence that {@link InProcessIngress} gave it.
   */
  default void onUnknown(long clientSequence) {}
}
