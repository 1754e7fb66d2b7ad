package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.model.Limit;

/**
 * Slows a link while a joining node is applying records (L6). A link's backlog saturates the
 * primary, so a node that is no faster would never catch up. The outputs wait at the source
 * meanwhile. Used on the sequencing thread.
 */
final class LinkPace {
  /** Stands for the position of a joining node if no link has to wait for one. */
  static final long NO_JOINER = 0;

  /** All links together get one output for this many records that the joining node applies. */
  private static final int RECORDS_PER_OUTPUT = 4;

  private final Limit burst;
  private long joinerApplied = NO_JOINER;
  private int price;
  private long credit;

  LinkPace(Limit burst) {
    this.burst = burst;
  }

  /** Call this before each poll, with the number of links that share the pace. */
  void onJoinerAt(long applied, int links) {
    price = RECORDS_PER_OUTPUT * links;
    long progress = joinerApplied == NO_JOINER ? 0 : Math.max(0, applied - joinerApplied);
    credit += progress;
    if (credit > burst.value() * price) {
      credit = burst.value() * price;
      burst.onReached();
    }
    joinerApplied = applied;
  }

  boolean allowsOutput() {
    return joinerApplied == NO_JOINER || credit >= price;
  }

  void onOutput() {
    assert allowsOutput() : "a link keeps to its pace";
    credit = joinerApplied == NO_JOINER ? 0 : credit - price;
  }
}
