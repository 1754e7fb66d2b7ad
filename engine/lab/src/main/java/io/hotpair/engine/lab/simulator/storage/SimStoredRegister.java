package io.hotpair.engine.lab.simulator.storage;

import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.lab.simulator.base.CrashPoints;
import io.hotpair.engine.protocol.Member;

/**
 * A node's stored copy of the register. The copy always survives a process crash. It survives a
 * power failure only if it was fsynced.
 */
public final class SimStoredRegister {
  private static final Entry NOTHING = new Entry(StoredView.NONE, null);

  private Entry entry = NOTHING;
  private Entry forced = NOTHING;

  private record Entry(StoredView view, Member newcomer) {}

  public void write(StoredView view, Member asked) {
    entry = new Entry(view, asked);
  }

  /** Like the file VIEW, this does not count an fsync whose slot was overwritten meanwhile. */
  public void force(CrashPoints points) {
    Entry covered = entry;
    points.awaitFsync();
    if (covered == entry) {
      forced = covered;
    }
  }

  public boolean isForced() {
    return forced == entry;
  }

  public StoredView view() {
    return entry.view();
  }

  public Member newcomer() {
    return entry.newcomer();
  }

  /** Returns whether any view has been fsynced. */
  public boolean isAnyForced() {
    return forcedVersion() > 0;
  }

  /** Returns the version of the view that a power failure would leave. */
  public long forcedVersion() {
    return forced.view().view().version();
  }

  void losePower() {
    entry = forced;
  }

  void restoreFrom(SimStoredRegister other) {
    entry = other.entry;
    forced = other.entry;
  }
}
