package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.Notices;
import java.util.function.BiConsumer;

/** Receives the adapters' events and notices: an {@link EventLog}, or the simulator's trace. */
public record AdapterLog(BiConsumer<String, Object[]> events, Notices notices) {
  public static AdapterLog of(EventLog log) {
    return new AdapterLog(log::event, log.notices());
  }

  void event(String name, Object... keyValues) {
    events.accept(name, keyValues);
  }
}
