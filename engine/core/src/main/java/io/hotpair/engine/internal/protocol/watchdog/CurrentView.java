package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.protocol.View;

/** The newest view that this watchdog knows of, and the versions that still refer to it (I5). */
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
   * A roll call changes only the version. A restarted watchdog repeats it, which must not void a
   * decision that was passed on its command line.
   */
  void onRollCall(View next) {
    view = next;
  }

  /** Whether an operator who saw this version saw the current view. */
  boolean isCurrent(long version) {
    return version >= unchangedSince && version <= view.version();
  }
}
