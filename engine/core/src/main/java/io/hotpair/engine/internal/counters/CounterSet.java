package io.hotpair.engine.internal.counters;

import io.aeron.Aeron;
import io.aeron.Counter;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/** Counters that are opened and closed together. One thread opens and closes them. */
public final class CounterSet implements AutoCloseable {
  private final Aeron aeron;
  private final String prefix;
  private final List<Counter> counters = new ArrayList<>();

  /**
   * Labels begin with the prefix, such as "hotpair watchdog". The group tells them apart where
   * Aeron's counters file has those of several, and is empty else.
   */
  public CounterSet(Aeron aeron, String prefix, String group) {
    this.aeron = aeron;
    this.prefix = group.isEmpty() ? prefix : prefix + " of " + group;
  }

  /** Opens a counter, 0 at first; its label has the unit. */
  public Counter add(int typeId, String label) {
    Counter counter = aeron.addCounter(typeId, prefix + ": " + label);
    counters.add(counter);
    return counter;
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(counters);
  }
}
