package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.Notices;
import java.util.function.BiConsumer;

/**
 * The destination of the events and notices of a node's adapters and storage. It is backed by an
 * {@link EventLog} in production, and by the trace in the simulator.
 */
public record AdapterLog(BiConsumer<String, Object[]> events, Notices notices) {
  public static AdapterLog of(EventLog log) {
    return new AdapterLog(log::event, log.notices());
  }

  public void event(String name, Object... keyValues) {
    events.accept(name, keyValues);
  }
}
