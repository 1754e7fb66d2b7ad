package io.hotpair.engine.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Outputs for one transaction.
 *
 * @param after the position that the sink has committed. Updating the stored position only if it
 *     still equals this one keeps a second subscriber from writing the same outputs.
 * @param outputs one or more, in stream order. They are copies, which the sink may keep.
 * @param clusterId of the cluster that sent them; see {@link OutputSink#clusterId}.
 */
@NullMarked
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
   * The position to store in the same transaction as the outputs' effects.
   *
   * @return the position of the last output.
   */
  public StreamPosition end() {
    Output last = outputs.get(outputs.size() - 1);
    return new StreamPosition(last.number(), last.epoch());
  }
}
