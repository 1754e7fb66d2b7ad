package io.hotpair.engine.internal.status;

import io.hotpair.engine.internal.counters.CounterName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The outputs that wait on a source node for one link. A value is empty if it does not exist yet.
 *
 * @param lag the outputs of the link's stream that the target has not confirmed
 * @param heldOutputs the outputs of all streams that the node must keep for the link
 */
public record LinkBacklog(OptionalLong lag, OptionalLong heldOutputs) {
  static LinkBacklog of(Map<CounterName, Long> counters) {
    return new LinkBacklog(
        NodeStatus.known(counters, CounterName.LAG),
        NodeStatus.known(counters, CounterName.HELD_OUTPUTS));
  }

  Map<String, Object> toJson() {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("lag", orNull(lag));
    object.put("heldOutputs", orNull(heldOutputs));
    return object;
  }

  private static Long orNull(OptionalLong value) {
    return value.isPresent() ? value.getAsLong() : null;
  }
}
