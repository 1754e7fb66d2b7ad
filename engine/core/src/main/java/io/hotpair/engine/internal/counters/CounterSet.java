package io.hotpair.engine.internal.counters;

import io.aeron.Aeron;
import io.aeron.Counter;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * A set of counters that are opened and closed together. Open and close them on a single thread.
 */
public final class CounterSet implements AutoCloseable {
  private final Aeron aeron;
  private final String prefix;
  private final List<Counter> counters = new ArrayList<>();

  /**
   * Creates an empty set.
   *
   * @param prefix the start of every label, such as "hotpair watchdog"
   * @param group distinguishes components that share one Aeron counters file; empty otherwise
   */
  public CounterSet(Aeron aeron, String prefix, String group) {
    this.aeron = aeron;
    this.prefix = group.isEmpty() ? prefix : prefix + " of " + group;
  }

  /** Opens a counter with the initial value 0. The notes explain its values in Aeron's tools. */
  public Counter add(int typeId, CounterName name, String... notes) {
    return open(typeId, name.label(), notes);
  }

  /** Opens one of the counters that a watchdog or a node keeps for another node. */
  public Counter addForNode(int nodeId, int typeId, CounterName name, String... notes) {
    return open(typeId, "node " + nodeId + " " + name.label(), notes);
  }

  /** Opens one of a node's counters for a link that reads the node's outputs. */
  Counter addForLink(String link, int typeId, CounterName name) {
    return open(typeId, "link " + link + ": " + name.label());
  }

  private Counter open(int typeId, String label, String... notes) {
    String note = notes.length == 0 ? "" : " (" + String.join("; ", notes) + ")";
    Counter counter = aeron.addCounter(typeId, prefix + ": " + label + note);
    counters.add(counter);
    return counter;
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(counters);
  }
}
