package io.hotpair.engine.client;

import java.util.List;

/**
 * The outputs for one transaction.
 *
 * @param after the position that the sink last committed. Commit the batch only if the stored
 *     position still equals this value. That check prevents a second subscriber from writing the
 *     same outputs.
 * @param outputs one or more outputs, in stream order. They are copies, which the sink may keep.
 * @param clusterId the id of the cluster that sent the outputs. See {@link OutputSink#clusterId}.
 */
public record OutputBatch(StreamPosition after, List<Output> outputs, long clusterId) {
  /**
   * Copies the list.
   *
   * @throws IllegalArgumentException if it is empty.
   */
  public OutputBatch {
    if (outputs.isEmpty()) {
      throw new IllegalArgumentException("A batch needs at least one output.");
    }
    outputs = List.copyOf(outputs);
  }

  /**
   * Returns the position of the last output. Store it in the same transaction as the outputs'
   * effects.
   */
  public StreamPosition end() {
    Output last = outputs.get(outputs.size() - 1);
    return new StreamPosition(last.number(), last.epoch());
  }
}
