package io.hotpair.benchmarks.page;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.Ratio;
import io.hotpair.benchmarks.result.Spread;
import io.hotpair.benchmarks.result.Table;
import io.hotpair.engine.config.Setting;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Renders results as Markdown tables. */
final class Tables {
  static final String HOTPAIR = "hotpair";
  static final String PEER = "aeron-cluster";
  static final String OLDER = "hotpair other build";

  private static final String OLDER_IN_METER = "other build";

  /** An archive unpacks to a directory whose name ends in its release. */
  private static final Pattern OLDER_RELEASE =
      Pattern.compile("--against-build hotpair-([0-9.]+)( |$)");

  private Tables() {}

  /** Returns a system's name for readers. A variant of Hotpair is named after the variant. */
  static String titleOf(BenchResult result, String system) {
    if (system.equals(OLDER) || system.equals(OLDER_IN_METER)) {
      Matcher release = OLDER_RELEASE.matcher(result.command());
      return release.find() ? "Hotpair " + release.group(1) : "Older build";
    }
    if (system.startsWith(PEER)) {
      // The first word may end in a timeout, and a second word names a further setup.
      return "Aeron Cluster"
          + (isFurtherSetup(system) ? "," + system.substring(system.indexOf(' ')) : "");
    }
    String variant = system.replaceFirst("^" + HOTPAIR + " ", "");
    return variant.substring(0, 1).toUpperCase(Locale.ROOT) + variant.substring(1);
  }

  private static boolean isFurtherSetup(String system) {
    return system.startsWith(PEER) && system.contains(" ");
  }

  /** Returns the transport on which a system has replicated, if its settings name it. */
  static Optional<String> transportOf(BenchResult result, String system) {
    Map<String, String> settings = result.settings().getOrDefault(system, Map.of());
    return Optional.ofNullable(settings.get(Setting.CHANNEL.key()))
        .or(() ->
            Optional.ofNullable(settings.get("channels"))
                .map(text -> text.endsWith("multicast") ? "multicast" : "unicast"));
  }

  /** Returns a column for each system. */
  static String bySystem(BenchResult result, List<Row> rows) {
    Table table = new Table("Measurement");
    for (String system : result.settings().keySet()) {
      transportOf(result, system)
          .ifPresent(it -> table.put(List.of("Transport"), titleOf(result, system), it));
      for (Row row : rows) {
        row.in(result, system)
            .ifPresent(it -> table.put(List.of(row.title()), titleOf(result, system), cell(it)));
      }
    }
    return table.toString();
  }

  /** Compares Hotpair with each other system, if there are enough pairs to rule out chance. */
  static Optional<String> ratios(BenchResult result, List<Row> rows) {
    Table table = new Table("Hotpair against");
    for (String system : result.settings().keySet()) {
      for (Row row : rows) {
        row.in(result, system)
            .flatMap(other -> ratio(result, row, other))
            .ifPresent(it -> table.put(List.of(row.title()), titleOf(result, system), it));
      }
    }
    return table.rows().size() > 1 ? Optional.of(table.toString()) : Optional.empty();
  }

  /** Returns Hotpair's comparison with another system's values, if it has enough pairs. */
  static Optional<Ratio> pairsWith(BenchResult result, Row row, Spread other) {
    return result.ratios().stream()
        .filter(it -> row.hasRatio() && it.system().equals(HOTPAIR))
        .filter(it -> it.other().equals(other.system()) && it.label().equals(other.label()))
        .filter(it -> it.figure().equals(other.figure()))
        .filter(Ratio::hasEnoughPairs)
        .findFirst();
  }

  private static Optional<String> ratio(BenchResult result, Row row, Spread other) {
    return pairsWith(result, row, other)
        .flatMap(pairs ->
            row.in(result, HOTPAIR)
                .map(own ->
                    quotient(own, other) + RunRatios.text(result, pairs) + wins(row, pairs)));
  }

  /** Divides the medians as they are printed, so that a reader gets the same ratio. */
  private static String quotient(Spread own, Spread other) {
    return Ratio.text(round(own.median()) / round(other.median()));
  }

  private static String wins(Row row, Ratio pairs) {
    int won = row.isHigherBetter() ? pairs.higher() : pairs.lower();
    return "; won " + won + " of " + pairs.pairs() + doubt(pairs);
  }

  static String doubt(Ratio pairs) {
    return pairs.pairsAgree() ? "" : " (not significant)";
  }

  /** Returns a column of Hotpair's results for each label, with the given heading. */
  static String byLabel(BenchResult result, List<Map.Entry<String, String>> heads, List<Row> rows) {
    Table table = new Table("Measurement");
    for (Map.Entry<String, String> head : heads) {
      for (Row row : rows) {
        row.at(head.getKey())
            .in(result, HOTPAIR)
            .ifPresent(it -> table.put(List.of(row.title()), head.getValue(), cell(it)));
      }
    }
    return table.toString();
  }

  static String faults(MatrixResult result) {
    Map<String, List<MatrixResult.Cell>> kinds = new LinkedHashMap<>();
    result
        .cells()
        .forEach(cell -> kinds.computeIfAbsent(cell.kind(), any -> new ArrayList<>()).add(cell));
    Table table = new Table("Kind of fault", "Faults", "Longest gap, ms", "Worst case", "Verdict");
    kinds.forEach((kind, cells) -> {
      List<String> key = List.of(kind);
      int faults = cells.stream().mapToInt(cell -> cell.gapsMillis().size()).sum();
      MatrixResult.Cell worst =
          Collections.max(cells, Comparator.comparing(MatrixResult.Cell::longestGap));
      table.put(key, "Faults", Integer.toString(faults));
      if (faults > 0) {
        table.put(key, "Longest gap, ms", number(worst.longestGap()));
        table.put(key, "Worst case", "`" + worst.cell() + "`");
      }
      table.put(
          key, "Verdict", cells.stream().allMatch(MatrixResult.Cell::ok) ? "passed" : "**FAILED**");
    });
    return table.toString();
  }

  private static String cell(Spread spread) {
    return cell(spread.median(), spread.least(), spread.most(), spread.runs());
  }

  private static String cell(double median, double least, double most, int runs) {
    return runs == 1 || least == most
        ? rounded(median)
        : rounded(median) + " (" + rounded(least) + " to " + rounded(most) + ")";
  }

  static String rounded(double value) {
    return number(value >= 1000 ? round(value) : value);
  }

  /** Short runs justify no more than three significant digits. */
  private static double round(double value) {
    return Double.isFinite(value)
        ? BigDecimal.valueOf(value).round(new MathContext(3)).doubleValue()
        : value;
  }

  /** Formats a number. Counts get no decimals. */
  static String number(double value) {
    return value == Math.rint(value)
        ? String.format(Locale.ROOT, "%,.0f", value)
        : Table.number(value);
  }
}
