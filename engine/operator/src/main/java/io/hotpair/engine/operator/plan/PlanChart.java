package io.hotpair.engine.operator.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Plots availability against repair time, with one curve for each replica count. */
final class PlanChart {
  private static final int WIDTH = 900;
  private static final int HEIGHT = 500;
  private static final int LEFT = 200;
  private static final int RIGHT = 780;
  private static final int TOP = 70;
  private static final int BOTTOM = 430;
  private static final int LABEL_HEIGHT = 18;
  private static final int STEPS = 48;
  private static final List<Double> TICKS_S =
      List.of(60.0, 600.0, 3_600.0, 6 * 3_600.0, 86_400.0, 7 * 86_400.0);
  private static final List<String> COLOURS =
      List.of("#b2182b", "#2166ac", "#1b7837", "#762a83", "#e08214", "#4d4d4d");

  private final StringBuilder svg = new StringBuilder();
  private final HotSystem system;
  private final double leastS;
  private final double mostS;
  private final int leastNines;
  private final int mostNines;
  private final List<Curve> curves;

  /**
   * One curve. Its values are nines of availability, ordered from the shortest repair time to the
   * longest.
   */
  private record Curve(int replicas, List<Double> nines) {
    double start() {
      return nines.get(0);
    }

    double end() {
      return nines.get(STEPS);
    }
  }

  PlanChart(HotSystem system) {
    this.system = system;
    leastS = Math.min(TICKS_S.get(0), system.host().repairS());
    mostS = Math.max(TICKS_S.get(TICKS_S.size() - 1), system.host().repairS());
    curves =
        IntStream.rangeClosed(1, system.replicas() + 1)
            .mapToObj(replicas -> new Curve(replicas, nines(system.withReplicas(replicas))))
            .toList();
    leastNines = (int) curves.stream().mapToDouble(Curve::end).min().orElseThrow();
    mostNines = (int) Math.ceil(curves.stream().mapToDouble(Curve::start).max().orElseThrow());
  }

  private List<Double> nines(HotSystem each) {
    return IntStream.rangeClosed(0, STEPS)
        .mapToDouble(step -> leastS * Math.pow(mostS / leastS, (double) step / STEPS))
        .mapToObj(repairS -> nines(Availability.of(each.withRepair(repairS))))
        .toList();
  }

  private static double nines(Availability availability) {
    return -Math.log10(availability.unavailability());
  }

  String svg() {
    svg.setLength(0);
    add(
        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' font-family='sans-serif'"
            + " font-size='13'>",
        WIDTH, HEIGHT);
    add("<rect width='100%%' height='100%%' fill='white'/>");
    text(LEFT, 30, "start", "Availability by replica count and host repair time");
    text(LEFT, 50, "start", "a host fails every " + Words.duration(system.host().mtbfS()));
    addAxes();
    curves.forEach(this::addCurve);
    addLabels();
    addSystem();
    add("</svg>");
    return svg.toString();
  }

  private void addAxes() {
    for (int nines = leastNines; nines <= mostNines; nines++) {
      double away = Math.pow(10, -nines);
      add(
          "<line x1='%d' x2='%d' y1='%.1f' y2='%.1f' stroke='#ddd'/>",
          LEFT, RIGHT, y(nines), y(nines));
      text(
          LEFT - 8,
          y(nines) + 4,
          "end",
          Words.availability(away) + " (" + Words.duration(away * Availability.YEAR_S) + ")");
    }
    for (double tickS : TICKS_S) {
      add(
          "<line x1='%.1f' x2='%.1f' y1='%d' y2='%d' stroke='#ddd'/>",
          x(tickS), x(tickS), TOP, BOTTOM);
      text(x(tickS), BOTTOM + 20, "middle", Words.duration(tickS));
    }
    text(
        (LEFT + RIGHT) / 2.0,
        BOTTOM + 45,
        "middle",
        "host repair time (vertical axis: availability, with downtime per year)");
  }

  private void addCurve(Curve curve) {
    String points =
        IntStream.rangeClosed(0, STEPS)
            .mapToObj(step ->
                String.format(
                    Locale.ROOT,
                    "%.1f,%.1f",
                    LEFT + (double) (RIGHT - LEFT) * step / STEPS,
                    y(curve.nines.get(step))))
            .collect(Collectors.joining(" "));
    add("<polyline fill='none' stroke='%s' stroke-width='2' points='%s'/>", colour(curve), points);
  }

  /** Labels the end of each curve, and stacks labels that would overlap. */
  private void addLabels() {
    double free = BOTTOM;
    for (Curve curve : curves.stream().sorted(Comparator.comparing(Curve::end)).toList()) {
      double y = Math.min(free, y(curve.end()));
      free = y - LABEL_HEIGHT;
      add("<g fill='%s'>", colour(curve));
      text(RIGHT + 8, y + 4, "start", Words.counted(curve.replicas, "replica"));
      add("</g>");
    }
  }

  private void addSystem() {
    Availability availability = Availability.of(system);
    double x = x(system.host().repairS());
    double y = y(nines(availability));
    add("<circle cx='%.1f' cy='%.1f' r='5'/>", x, y);
    text(x + 8, y - 8, "start", Words.availability(availability.unavailability()));
  }

  private static String colour(Curve curve) {
    return COLOURS.get((curve.replicas - 1) % COLOURS.size());
  }

  private double x(double repairS) {
    return LEFT + (RIGHT - LEFT) * Math.log(repairS / leastS) / Math.log(mostS / leastS);
  }

  private double y(double nines) {
    return BOTTOM - (BOTTOM - TOP) * (nines - leastNines) / (mostNines - leastNines);
  }

  private void text(double x, double y, String anchor, String text) {
    add("<text x='%.1f' y='%.1f' text-anchor='%s'>%s</text>", x, y, anchor, text);
  }

  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values)).append('\n');
  }
}
