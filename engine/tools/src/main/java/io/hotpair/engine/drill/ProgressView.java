package io.hotpair.engine.drill;

import io.hotpair.engine.harness.PairSite;
import io.hotpair.engine.harness.load.LoadRunner;
import java.util.List;
import java.util.Locale;

/** The status line: how far, how fast, who is what. One thread. */
final class ProgressView {
  private static final int WIDTH = 24;
  private static final double NS_PER_S = 1e9;
  private static final long INTERVAL_NS = 200_000_000;

  private final Screen screen;
  private final DrilledComponent entry;
  private final long count;
  private long lastOffered;
  private long nextNs = System.nanoTime();
  private long lastNs = System.nanoTime();

  ProgressView(Screen screen, DrilledComponent entry, long count) {
    this.screen = screen;
    this.entry = entry;
    this.count = count;
  }

  /** Shows it if the last time was a while ago. */
  void showNowAndThen(LoadRunner load) {
    if (System.nanoTime() - nextNs >= 0) {
      nextNs = System.nanoTime() + INTERVAL_NS;
      show(load);
    }
  }

  private void show(LoadRunner load) {
    long nowNs = System.nanoTime();
    // In this order, so that never more seem answered than offered.
    long answered = load.answered();
    long offered = load.offered();
    double rate = (offered - lastOffered) * NS_PER_S / Math.max(1, nowNs - lastNs);
    lastOffered = offered;
    lastNs = nowNs;
    long percent = Math.min(100, 100 * offered / count);
    int done = (int) (WIDTH * percent / 100);
    String bar = "[" + "#".repeat(done) + ".".repeat(WIDTH - done) + "]";
    PairSite site = entry.site();
    List<String> roles =
        site.followerIds().stream()
            .map(id -> site.letterOf(id) + " " + entry.observer().role(id))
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
