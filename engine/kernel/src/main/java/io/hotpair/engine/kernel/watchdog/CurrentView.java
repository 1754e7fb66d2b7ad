package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.protocol.View;

/**
 * Holds the newest view that this watchdog knows. It also tracks which earlier versions were the
 * same view, so that an operator's decision for such a version still applies (I5).
 */
final class CurrentView {
  private View view;
  private long unchangedSince;

  CurrentView(View view) {
    set(view);
  }

  View get() {
    return view;
  }

  void set(View next) {
    view = next;
    unchangedSince = next.version();
  }

  /**
   * Installs a roll call view, which differs from the previous view only in its version. Earlier
   * versions stay valid for operators' decisions. A restarted watchdog issues another roll call,
   * and that must not invalidate a decision that was passed on its command line.
   */
  void onRollCall(View next) {
    assert next.epoch() == view.epoch() && next.members().equals(view.members())
        : "a roll call changes only the version";
    view = next;
  }

  /** Returns whether a version that an operator has named still refers to the current view. */
  boolean isCurrent(long version) {
    return version >= unchangedSince && version <= view.version();
  }
}
