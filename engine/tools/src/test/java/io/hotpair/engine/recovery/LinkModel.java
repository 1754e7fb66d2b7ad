package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.recovery.Deliveries.Delivery;
import java.util.ArrayList;
import java.util.List;

/**
 * The link's part of the target's history (K1). An output's value is a hash of the source's whole
 * history, so equal values mean equal histories.
 */
final class LinkModel {
  /**
   * A record of the target that has set the link's position.
   *
   * @param history the source's outputs at that time.
   * @param isApplied false for a skipped operation, and for an operator's move.
   */
  private record Entry(long sequence, int number, List<Long> history, boolean isApplied) {
    Delivery delivery() {
      return new Delivery(sequence, number, history.get(number - 1));
    }
  }

  private final List<Entry> entries = new ArrayList<>();

  /** A skipped operation that {@link #advance} has not reached yet, or null. */
  private Entry skipped;

  /** Returns the number of the output after which the link continues. */
  int position() {
    return entries.isEmpty() ? 0 : last().number;
  }

  private Entry last() {
    return entries.get(entries.size() - 1);
  }

  /** Returns how many outputs up to the position are still in the source's history. */
  int shared(List<Long> source) {
    int shared = 0;
    int limit = Math.min(position(), source.size());
    while (shared < limit && source.get(shared).equals(last().history.get(shared))) {
      shared++;
    }
    return shared;
  }

  /** Returns what the target's service must have received, and nothing else. */
  List<Delivery> deliveries() {
    return entries.stream().filter(Entry::isApplied).map(Entry::delivery).toList();
  }

  /** Returns whether a service has received the source's last output, or should not receive it. */
  boolean isComplete(List<Delivery> applied, List<Long> source) {
    int known = deliveries().size();
    return position() == source.size()
        ? applied.size() >= known
        : applied.size() > known && applied.get(applied.size() - 1).number() >= source.size();
  }

  /**
   * Checks that a service has received the known operations, and then each later output of the
   * source once and in order.
   *
   * @param first the first of those outputs.
   */
  void advance(List<Delivery> applied, List<Long> source, int first) {
    int index = deliveries().size();
    for (int number = first; number <= source.size(); number++) {
      if (skipped != null && skipped.number == number) {
        entries.add(skipped);
        skipped = null;
      } else {
        assertTrue(index < applied.size(), "the target lacks an output up to " + source.size());
        entries.add(new Entry(applied.get(index++).sequence(), number, source, true));
      }
    }
    check(applied);
  }

  void check(List<Delivery> applied) {
    List<Delivery> expected = deliveries();
    for (int i = 0; i < Math.min(expected.size(), applied.size()); i++) {
      assertEquals(expected.get(i), applied.get(i), "the target's operation from the link");
    }
    assertEquals(expected.size(), applied.size(), "the number of operations from the link");
  }

  void onSkip(long sequence, int number, List<Long> source) {
    skipped = new Entry(sequence, number, source, false);
  }

  void onMove(long sequence, int number, List<Long> source) {
    entries.add(new Entry(sequence, number, source, false));
  }

  void loseAfter(long sequence) {
    entries.removeIf(entry -> entry.sequence > sequence);
  }
}
