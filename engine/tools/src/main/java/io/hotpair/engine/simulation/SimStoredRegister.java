package io.hotpair.engine.simulation;

import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.protocol.Member;

/**
 * A node's stored copy of the register. The copy always survives a process crash. It survives a
 * power failure only if it was fsynced.
 */
final class SimStoredRegister {
  private static final Entry NOTHING = new Entry(StoredView.NONE, null);

  private Entry entry = NOTHING;
  private Entry forced = NOTHING;

  private record Entry(StoredView view, Member newcomer) {}

  void write(StoredView view, Member asked) {
    entry = new Entry(view, asked);
  }

  void force() {
    forced = entry;
  }

  boolean isForced() {
    return forced == entry;
  }

  StoredView view() {
    return entry.view();
  }

  Member newcomer() {
    return entry.newcomer();
  }

  /** Returns whether any view has been fsynced. */
  boolean isAnyForced() {
    return forced.view().view().version() > 0;
  }

  void losePower() {
    entry = forced;
  }

  void restoreFrom(SimStoredRegister other) {
    entry = other.entry;
    forced = other.entry;
  }
}
