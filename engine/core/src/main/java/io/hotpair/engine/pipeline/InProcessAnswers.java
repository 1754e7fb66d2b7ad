package io.hotpair.engine.pipeline;

import io.hotpair.engine.session.NamedSessionListener;
import org.agrona.DirectBuffer;

/**
 * Takes the answers to an in-process client's operations. Called by the apply thread; must not
 * block. Each committed operation gets exactly one of the three calls. Once the replica has
 * stopped, the remaining calls may come from another thread.
 *
 * <p>If a method throws, Hotpair raises a notice and keeps serving; the call is not repeated. The
 * methods of {@link NamedSessionListener} are called only for a {@link NamedIngress}.
 */
public interface InProcessAnswers extends NamedSessionListener {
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
   * the primary role in between, or its named session was fenced. It has no effect anywhere, never
   * will, and may be offered again, here or on the new primary.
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

  /**
   * Replaces {@link #onAnswer} for an operation of an earlier session of this name: it was applied,
   * but its answer is no longer cached, or was too long for the cache. By default nothing happens.
   *
   * @param clientSequence of the operation.
   * @param reason for people.
   */
  default void onNoAnswer(long clientSequence, String reason) {}
}
