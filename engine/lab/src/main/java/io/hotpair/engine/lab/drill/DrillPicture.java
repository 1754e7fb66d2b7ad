package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.drill.proof.AnswerLog;
import io.hotpair.engine.report.Plot;
import io.hotpair.engine.report.ReportPage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Renders an HTML page that plots a client's latencies during a drill, with a close-up of each
 * kill.
 */
record DrillPicture(DrillClient client) {
  private static final double NS_PER_MS = 1e6;
  private static final double US_PER_MS = 1_000;

  /** How much time a close-up plot shows before the kill, and after answers have resumed. */
  private static final double MARGIN_MS = 40;

  /** Returns the HTML page. The lines of {@code summary} appear at the end of the page. */
  String html(List<FailoverGap> failovers, List<String> summary) {
    ReportPage page =
        new ReportPage(
            "Hotpair drill",
            "Each point is one operation: its intended send time, and its latency from that time.");
    for (FailoverGap failover : failovers) {
      if (failover.gap().isKnown()) {
        add(page, failover);
      }
    }
    page.heading("The whole run");
    Plot whole = plot("Latency", "s since the start of the load");
    whole.line("latency", points(client.load().startNs(), 0, Double.MAX_VALUE, 1_000));
    page.plot(whole.zoom());
    page.lines(String.join("\n", summary));
    return page.html();
  }

  private void add(ReportPage page, FailoverGap failover) {
    double firstAnswerMs = failover.firstAnswerMicros() / US_PER_MS;
    Kill kill = failover.failover().kill();
    page.heading(
        String.format(
            Locale.ROOT,
            "The %s is killed: no answer for %.1f ms",
            kill.role(),
            failover.gapMicros() / US_PER_MS));
    Map<String, Double> marks = new LinkedHashMap<>();
    marks.put("killed", 0.0);
    mark(marks, "suspected", failover.suspectedMicros());
    mark(marks, "next view", failover.grantedMicros());
    mark(marks, "answers", failover.firstAnswerMicros());
    Plot plot = plot("Around the kill", "ms since the kill");
    long killedNs = failover.failover().killedAtNs();
    plot.line("latency", points(killedNs, -MARGIN_MS, firstAnswerMs + MARGIN_MS, 1));
    if (plot.hasSeries()) { // Empty if the client lagged by more than the plot's width.
      plot.marks(marks);
      page.plot(plot);
    }
  }

  private static void mark(Map<String, Double> marks, String what, Double micros) {
    if (micros != null) {
      marks.put(what, micros / US_PER_MS);
    }
  }

  private static Plot plot(String title, String time) {
    return new Plot(title).valueAxis("xAxis", time).logAxis("yAxis", "ms");
  }

  /**
   * Returns a latency point for each answered operation whose intended send time is between {@code
   * fromMs} and {@code toMs}, measured from {@code zeroNs}. One unit on the x axis is {@code
   * unitMs} milliseconds.
   */
  private List<double[]> points(long zeroNs, double fromMs, double toMs, double unitMs) {
    List<double[]> points = new ArrayList<>();
    AnswerLog answers = client.answers();
    for (long i = client.firstOfLoad(); i <= answers.capacity() && answers.isOffered(i); i++) {
      double atMs = (client.intendedNs(i) - zeroNs) / NS_PER_MS;
      if (answers.isAnswered(i) && atMs >= fromMs && atMs <= toMs) {
        double tookMs = (answers.answeredAtNs(i) - client.intendedNs(i)) / NS_PER_MS;
        points.add(new double[] {rounded(atMs / unitMs), rounded(Math.max(0.001, tookMs))});
      }
    }
    return thinned(points);
  }

  /**
   * Reduces the number of points by keeping only the highest of each group of consecutive points.
   * The worst latencies therefore stay visible.
   */
  private static List<double[]> thinned(List<double[]> points) {
    int each = 1 + points.size() / 4_000;
    List<double[]> few = new ArrayList<>();
    for (int i = 0; i < points.size(); i += each) {
      List<double[]> group = points.subList(i, Math.min(points.size(), i + each));
      few.add(Collections.max(group, Comparator.comparingDouble(point -> point[1])));
    }
    return few;
  }

  private static double rounded(double value) {
    return Math.round(value * 1_000) / 1_000.0;
  }
}
