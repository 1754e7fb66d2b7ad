package io.hotpair.engine.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the option object for an ECharts plot. */
public final class Plot {
  private static final int WIDEST_BAR = 90;

  private final Map<String, Object> option = new LinkedHashMap<>();
  private final List<Object> series = new ArrayList<>();

  public Plot(String title) {
    option.put("title", Map.of("text", title, "textStyle", Map.of("fontSize", 14)));
    option.put("legend", Map.of("top", 28));
    option.put("tooltip", Map.of("trigger", "item"));
    option.put("grid", Map.of("top", 70, "containLabel", true, "left", 20, "right", 30));
    option.put("animation", false);
    option.put("series", series);
  }

  /** Sets a logarithmic axis. {@code axis} is "xAxis" or "yAxis". */
  public Plot logAxis(String axis, String name) {
    return axis(axis, named(axis, "log", name));
  }

  public Plot valueAxis(String axis, String name) {
    return axis(axis, named(axis, "value", name));
  }

  /**
   * Builds an axis definition. The y axis has its name at the top, where the name cannot overlap a
   * tick label.
   */
  private static Map<String, Object> named(String axis, String type, String name) {
    return axis.equals("yAxis")
        ? Map.of(
            "type", type, "name", name, "nameLocation", "end", "axisLine", Map.of("onZero", false))
        : Map.of("type", type, "name", name, "nameLocation", "middle", "nameGap", 30);
  }

  /** Enables zooming on the x axis with the mouse wheel, dragging, or a slider below the plot. */
  public Plot zoom() {
    option.put("dataZoom", List.of(Map.of("type", "inside"), Map.of("type", "slider")));
    return this;
  }

  public Plot categories(String axis, Collection<String> names) {
    return axis(axis, Map.of("type", "category", "data", List.copyOf(names)));
  }

  private Plot axis(String axis, Map<String, Object> value) {
    option.put(axis, value);
    return this;
  }

  /** Adds a line, unless it has no points. */
  public void line(String name, List<double[]> points) {
    if (!points.isEmpty()) {
      series.add(Map.of("name", name, "type", "line", "showSymbol", false, "data", points));
    }
  }

  /** Adds a labeled marker at each given position on the x axis. */
  public void marks(Map<String, Double> marks) {
    List<Object> lines = new ArrayList<>();
    marks.forEach((what, x) -> lines.add(Map.of("xAxis", x, "name", what)));
    Map<String, Object> label =
        Map.of("formatter", "{b}", "rotate", 90, "position", "insideEndTop");
    series.add(
        Map.of(
            "type",
            "line",
            "data",
            List.of(),
            "markLine",
            Map.of("symbol", "none", "data", lines, "label", label, "animation", false)));
  }

  /**
   * Adds a bar series with one value for each category. A stacked series is drawn on top of the
   * earlier stacked series.
   */
  public void bar(String name, List<Object> values, boolean isStacked) {
    Map<String, Object> bar = new LinkedHashMap<>();
    bar.put("name", name);
    bar.put("type", "bar");
    bar.put("barMaxWidth", WIDEST_BAR);
    bar.put("data", values);
    if (isStacked) {
      bar.put("stack", "all");
    }
    series.add(bar);
  }

  public boolean hasSeries() {
    return !series.isEmpty();
  }

  /** Returns the option object to pass to ECharts. */
  Map<String, Object> option() {
    return option;
  }
}
