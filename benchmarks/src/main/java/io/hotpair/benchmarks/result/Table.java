package io.hotpair.benchmarks.result;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** A Markdown table whose columns are aligned, so that it is also readable as plain text. */
public final class Table {
  private static final int DIGITS = 3;
  private static final int CELL_MARGIN = "|  ".length();

  private final Set<String> columns = new LinkedHashSet<>();
  private final Map<List<String>, Map<String, String>> cells = new LinkedHashMap<>();

  /** Creates a table with initial columns. The leading columns hold the row keys. */
  public Table(String... heads) {
    columns.addAll(List.of(heads));
  }

  /** Sets a cell unless it already has a value. New rows and columns are appended. */
  public void put(List<String> key, String column, String text) {
    columns.add(column);
    cells.computeIfAbsent(key, any -> new HashMap<>()).putIfAbsent(column, text);
  }

  /** Returns the header, followed by the rows. */
  public List<List<String>> rows() {
    List<List<String>> rows = new ArrayList<>(List.of(List.copyOf(columns)));
    cells.forEach((key, own) -> {
      Stream<String> rest = columns.stream().skip(key.size()).map(it -> own.getOrDefault(it, ""));
      rows.add(Stream.concat(key.stream(), rest).toList());
    });
    return rows;
  }

  /** Formats a number with at least three significant digits. */
  public static String number(double value) {
    if (Double.isNaN(value)) {
      return "unknown";
    }
    // Small values get more decimals, because a ratio of failover times can be below 0.001.
    double size = Math.abs(value);
    int decimals = size == 0 ? 0 : Math.max(0, DIGITS - 1 - (int) Math.floor(Math.log10(size)));
    return String.format(Locale.ROOT, "%,." + decimals + "f", value);
  }

  @Override
  public String toString() {
    return format(rows());
  }

  /** Formats the table as several narrower tables if necessary. Each repeats the first column. */
  public String toString(int width) {
    List<List<String>> rows = rows();
    int[] widths = widths(rows);
    StringJoiner tables = new StringJoiner("\n");
    int from = 1;
    while (from < widths.length) {
      int to = endOfFit(widths, from, width);
      tables.add(format(select(rows, from, to)));
      from = to;
    }
    return tables.toString();
  }

  /** Returns the end of the columns that fit beside the first one. At least one is taken. */
  private static int endOfFit(int[] widths, int from, int width) {
    int used = 1 + widths[0] + widths[from] + 2 * CELL_MARGIN;
    int to = from + 1;
    while (to < widths.length && used + widths[to] + CELL_MARGIN <= width) {
      used += widths[to] + CELL_MARGIN;
      to++;
    }
    return to;
  }

  /** Returns the first column and a range of other columns. */
  private static List<List<String>> select(List<List<String>> rows, int from, int to) {
    return rows.stream()
        .map(row -> Stream.concat(Stream.of(row.get(0)), row.subList(from, to).stream()).toList())
        .toList();
  }

  private static int[] widths(List<List<String>> rows) {
    int[] widths = new int[rows.get(0).size()];
    for (List<String> row : rows) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    return widths;
  }

  private static String format(List<List<String>> rows) {
    int[] widths = widths(rows);
    StringBuilder text = new StringBuilder();
    for (int r = 0; r < rows.size(); r++) {
      append(text, rows.get(r), widths);
      if (r == 0) {
        for (int i = 0; i < widths.length; i++) {
          String line = "-".repeat(widths[i] + 1);
          text.append('|').append(i == 0 ? ":" + line : line + ":");
        }
        text.append("|\n");
      }
    }
    return text.toString();
  }

  private static void append(StringBuilder text, List<String> row, int[] widths) {
    for (int i = 0; i < widths.length; i++) {
      String padding = " ".repeat(widths[i] - row.get(i).length());
      text.append("| ").append(i == 0 ? row.get(i) + padding : padding + row.get(i)).append(' ');
    }
    text.append("|\n");
  }
}
