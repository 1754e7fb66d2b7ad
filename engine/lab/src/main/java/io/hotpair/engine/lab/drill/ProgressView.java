package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.harness.PairSite;
import io.hotpair.engine.lab.harness.load.LoadRunner;
import java.util.List;
import java.util.Locale;

/**
 * Announces the start of the load, and shows a status line with the progress, the rate and the
 * nodes' roles. Not thread-safe.
 */
final class ProgressView {
  private static final int WIDTH = 24;
  private static final double NS_PER_S = 1e9;
  private static final long INTERVAL_NS = 200_000_000;

  private final DrillPlan plan;
  private final Screen screen;
  private final DrilledComponent entry;
  private boolean hasBegun;
  private long lastOffered;
  private long lastNs = System.nanoTime() - INTERVAL_NS;

  ProgressView(DrillPlan plan, Screen screen, DrilledComponent entry) {
    this.plan = plan;
    this.screen = screen;
    this.entry = entry;
  }

  /** Updates the display. The status line is refreshed at most once every {@link #INTERVAL_NS}. */
  void show(DrillClient client) {
    LoadRunner load = client.load();
    if (!hasBegun && (client.isFlowing() || (load.isDone() && load.startNs() != 0))) {
      Pace pace = client.pace();
      hasBegun = true;
      screen.note(
          "loaded",
          String.format(Locale.ROOT, "with %,d operations at %,d/s", pace.count(), pace.rate()));
    }
    long nowNs = System.nanoTime();
    if (nowNs - lastNs < INTERVAL_NS) {
      return;
    }
    if (!hasBegun) {
      lastNs = nowNs;
      screen.status("", entry.observer().isFullyRedundant() ? "warming up..." : "starting...");
      return;
    }
    // Read in this order, so that the answered count never exceeds the offered count.
    long answered = load.answered();
    long offered = load.offered();
    double rate = (offered - lastOffered) * NS_PER_S / (nowNs - lastNs);
    lastOffered = offered;
    lastNs = nowNs;
    long planned = Math.max(1, client.pace().count() / plan.clients());
    long percent = Math.min(100, 100 * offered / planned);
    int done = (int) (WIDTH * percent / 100);
    String bar = "[" + "#".repeat(done) + ".".repeat(WIDTH - done) + "]";
    PairSite site = entry.site();
    List<String> roles =
        site.replicaIds().stream()
            .map(id -> site.letterOf(id) + " " + entry.observer().role(id).replace('_', ' '))
            .toList();
    screen.status(
        bar,
        String.format(
            Locale.ROOT,
            "%3d%%  %,d/s  unanswered %,d  %s  lag %,d",
            percent,
            Math.round(rate),
            offered - answered,
            String.join("  ", roles),
            entry.progress().lag()));
  }
}
