package io.hotpair.benchmarks.report;

import java.math.BigDecimal;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Draws a line chart with a logarithmic y axis as static SVG. Markdown pages cannot run the script
 * that draws the plots of the HTML report.
 */
final class SvgChart {
  private static final int WIDTH = 760;
  private static final int HEIGHT = 340;
  private static final int LEFT = 70;
  private static final int RIGHT = WIDTH - 30;
  private static final int TOP = 64;
  private static final int BOTTOM = HEIGHT - 48;
  private static final int LEGEND_STEP = 160;

  /** Colors that readers with a color vision deficiency can tell apart (Okabe and Ito). */
  private static final List<String> COLORS = List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7");

  /** A labelled position on the x axis. */
  record Tick(double x, String label) {}

  private final StringBuilder svg = new StringBuilder();
  private final double leastX;
  private final double mostX;
  private final int leastPower;
  private final int mostPower;

  private SvgChart(Map<String, List<double[]>> lines, List<Tick> ticks) {
    leastX = ticks.get(0).x();
    mostX = ticks.get(ticks.size() - 1).x();
    DoubleSummaryStatistics values =
        lines.values().stream().flatMap(List::stream).mapToDouble(p -> p[1]).summaryStatistics();
    leastPower = (int) Math.floor(StrictMath.log10(values.getMin()));
    mostPower = Math.max(leastPower + 1, (int) Math.ceil(StrictMath.log10(values.getMax())));
  }

  /**
   * Returns the chart.
   *
   * @param lines the points of each line, by name. There must be a point, and each y must be above
   *     0.
   * @param ticks at least two ticks in ascending order, which enclose all points
   */
  static String of(
      String title,
      String xTitle,
      String yUnit,
      List<Tick> ticks,
      Map<String, List<double[]>> lines) {
    SvgChart chart = new SvgChart(lines, ticks);
    chart.add(
        "<svg xmlns='http://www.w3.org/2000/svg' width='%1$d' height='%2$d' viewBox='0 0 %1$d %2$d'"
            + " font-family='sans-serif' font-size='12' fill='#333'>",
        WIDTH, HEIGHT);
    chart.add("<rect width='%d' height='%d' fill='#fff'/>", WIDTH, HEIGHT);
    chart.add("<text x='%d' y='24' font-size='15'>%s</text>", LEFT, escape(title));
    chart.axes(xTitle, yUnit, ticks);
    int index = 0;
    for (Map.Entry<String, List<double[]>> line : lines.entrySet()) {
      chart.line(index++, line.getKey(), line.getValue());
    }
    return chart.svg.append("</svg>\n").toString();
  }

  private void axes(String xTitle, String yUnit, List<Tick> ticks) {
    for (Tick tick : ticks) {
      add("<path d='M%.1f %dV%d' stroke='#ddd'/>", x(tick.x()), TOP, BOTTOM);
      text(x(tick.x()), BOTTOM + 16, "middle", tick.label());
    }
    for (int power = leastPower; power <= mostPower; power++) {
      BigDecimal value = BigDecimal.ONE.scaleByPowerOfTen(power);
      double y = y(value.doubleValue());
      add("<path d='M%d %.1fH%d' stroke='#ddd'/>", LEFT, y, RIGHT);
      text(LEFT - 6, y + 4, "end", value.toPlainString() + " " + yUnit);
    }
    text((LEFT + RIGHT) / 2.0, HEIGHT - 12, "middle", xTitle);
  }

  private void line(int index, String name, List<double[]> points) {
    String color = COLORS.get(index % COLORS.size());
    int legendX = LEFT + index * LEGEND_STEP;
    add("<path d='M%d 44h18' stroke='%s' stroke-width='3'/>", legendX, color);
    text(legendX + 24, 48, "start", name);
    String coordinates =
        points.stream()
            .map(point -> String.format(Locale.ROOT, "%.1f,%.1f", x(point[0]), y(point[1])))
            .collect(Collectors.joining(" "));
    add("<polyline fill='none' stroke='%s' stroke-width='1.5' points='%s'/>", color, coordinates);
  }

  private double x(double value) {
    return LEFT + (RIGHT - LEFT) * (value - leastX) / (mostX - leastX);
  }

  private double y(double value) {
    double share = (StrictMath.log10(value) - leastPower) / (mostPower - leastPower);
    return BOTTOM - (BOTTOM - TOP) * share;
  }

  private void text(double x, double y, String anchor, String text) {
    add("<text x='%.1f' y='%.1f' text-anchor='%s'>%s</text>", x, y, anchor, escape(text));
  }

  private void add(String format, Object... arguments) {
    svg.append(String.format(Locale.ROOT, format, arguments)).append('\n');
  }

  private static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;");
  }
}
