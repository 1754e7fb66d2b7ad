package io.hotpair.engine.lab.drill.matrix;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.drill.Drill;
import io.hotpair.engine.lab.drill.DrillPlan;
import io.hotpair.engine.lab.drill.Fault;
import io.hotpair.engine.lab.drill.KillTarget;
import io.hotpair.engine.lab.drill.Screen;
import io.hotpair.engine.lab.drill.Verdict;
import io.hotpair.engine.lab.drill.WarmUpPlan;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.standalone.CallbackCoverage;
import io.hotpair.engine.process.standalone.StateWatch;
import io.hotpair.engine.report.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.agrona.IoUtil;

/**
 * Runs the fault matrix with real processes. Each cell of the matrix combines a fault with a
 * service, and is tested by one or more drills with two clients.
 *
 * @param runs how many times each cell's fault is injected
 * @param cells a comma-separated list of substrings. Only cells whose names contain one of the
 *     substrings are run. An empty string selects all cells.
 * @param rate the combined rate of both clients
 * @param operations the file of operations for a user's own service. If a file is given, every
 *     fault is tested on that service.
 * @param isChained whether one drill injects the faults of several cells, one after another
 * @param json the file for the results, if any
 */
public record Matrix(
    int runs,
    boolean isQuick,
    String cells,
    long rate,
    long seed,
    Path directory,
    Settings settings,
    Optional<Path> operations,
    boolean isOrderStrict,
    boolean isChained,
    long faultForMs,
    Optional<Path> json) {
  private static final int FAULTS_PER_DRILL = 2;

  /**
   * The maximum number of storms in one drill. A storm is a series of kills, so it takes longer
   * than other faults, and a drill can extend its load by only about a minute.
   */
  private static final int STORMS_PER_DRILL = 1;

  private static final int CLIENTS = 2;
  private static final long RESTART_AFTER_MS = 300;

  /**
   * The session timeout for the drills. It is longer than any stall of a busy disk, so that a slow
   * machine does not cause a drill to fail.
   */
  private static final long SESSION_TIMEOUT_MS = 120_000;

  private static final double AT = 0.5;
  private static final String TWO_WATCHDOGS = "127.0.0.1, 127.0.0.1";

  public Matrix {
    directory = directory.toAbsolutePath().normalize();
  }

  /**
   * Runs the cells, prints a Markdown table, and returns whether every cell passed. The log and
   * files of a failed run are kept in the directory.
   */
  public boolean run(PrintWriter out) throws IOException, InterruptedException {
    List<MatrixCell> chosen = chosen();
    Files.createDirectories(directory);
    CellResult.header().forEach(out::println);
    List<CellResult> results = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    List<MatrixCell> possible = new ArrayList<>();
    Map<Fault.Action, Optional<String>> obstacles = new EnumMap<>(Fault.Action.class);
    String whySkipped = "";
    for (MatrixCell cell : chosen) {
      Optional<String> why =
          cell.fault()
              .flatMap(it -> obstacles.computeIfAbsent(it.action(), action -> it.whyUnavailable()));
      if (why.isPresent()) {
        whySkipped = why.get();
        skipped.add(cell.name());
        out.println("| " + cell.name() + " | 0 | | | | | | | skipped |");
      } else {
        possible.add(cell);
      }
    }
    for (List<MatrixCell> group : groups(possible)) {
      List<CellResult> own = runGroup(group);
      own.forEach(result -> out.println(result.row()));
      own.get(0).problems().forEach(problem -> out.println("<!-- " + problem + " -->"));
      out.flush();
      results.addAll(own);
    }
    if (json.isPresent()) {
      Json all =
          new Json()
              .put("cells", results.stream().map(CellResult::json).toList())
              .put("skipped", skipped)
              .put("whySkipped", whySkipped);
      Files.writeString(json.get(), all + "\n");
    }
    if (!skipped.isEmpty()) {
      out.println();
      out.println("Skipped: these network faults cannot be injected here (" + whySkipped + ").");
    }
    if (results.stream().anyMatch(CellResult::hasRunWithoutChange)) {
      out.println();
      out.println(StateWatch.WARNING);
    }
    CallbackCoverage coverage = new CallbackCoverage();
    results.forEach(result -> result.addTo(coverage));
    coverage.text().ifPresent(text -> out.println(System.lineSeparator() + text));
    String[] kept = directory.toFile().list();
    if (kept != null && kept.length == 0) {
      Files.delete(directory);
    } else {
      out.println();
      out.println("Failed runs are kept in " + directory);
    }
    out.flush();
    return results.stream().allMatch(CellResult::isOk);
  }

  private List<MatrixCell> chosen() {
    List<MatrixCell> all = allCells();
    if (cells.isEmpty()) {
      return all;
    }
    List<String> wanted = Arrays.stream(cells.split(",")).map(String::strip).toList();
    List<MatrixCell> chosen =
        all.stream()
            .filter(cell -> wanted.stream().anyMatch(part -> cell.name().contains(part)))
            .toList();
    if (chosen.isEmpty()) {
      throw new CommandException(
          "--cells "
              + cells
              + ": there is no such cell. The cells are "
              + String.join(" ", all.stream().map(MatrixCell::name).toList()));
    }
    return chosen;
  }

  private List<MatrixCell> allCells() {
    ServiceKind service = operations.isPresent() ? ServiceKind.of(settings) : ServiceKind.KV;
    List<MatrixCell> full = operations.isPresent() ? MatrixCell.of(service) : MatrixCell.all();
    List<MatrixCell> all = isQuick ? MatrixCell.quick(service) : full;
    return hasSenders()
        ? all.stream().filter(cell -> cell.fault().filter(Fault::isOfClient).isEmpty()).toList()
        : all;
  }

  /** A name has one session at a time, so operations with senders allow no second client. */
  private boolean hasSenders() {
    return operations.isPresent() && !ServiceKind.of(settings).sendersIn(operations).isEmpty();
  }

  /** Divides the cells into groups. The cells of a group share their drills. */
  private Collection<List<MatrixCell>> groups(List<MatrixCell> chosen) {
    Function<MatrixCell, Object> key = isChained ? MatrixCell::setup : MatrixCell::name;
    return chosen.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  private List<CellResult> runGroup(List<MatrixCell> group)
      throws IOException, InterruptedException {
    List<CellResult> results = group.stream().map(CellResult::new).toList();
    MatrixCell cell = group.get(0);
    boolean isStorm =
        cell.fault().filter(fault -> fault.action() == Fault.Action.STORM).isPresent();
    int atOnce = group.size() > 1 ? 1 : isStorm ? STORMS_PER_DRILL : FAULTS_PER_DRILL;
    int left = runs;
    for (int i = 0; left > 0; i++) {
      int faults = Math.min(left, atOnce);
      left -= faults;
      String name = cell.name().replace(">", "-to-").replaceAll("[^a-z]+", "-") + "-" + (seed + i);
      Path own = directory.resolve(name);
      Path log = directory.resolve(name + ".log");
      boolean isOk = runDrill(drill(group, faults, seed + i, own), log, results);
      if (isOk) {
        IoUtil.delete(own.toFile(), true);
        Files.delete(log);
      }
    }
    return results;
  }

  private boolean runDrill(DrillPlan drill, Path log, List<CellResult> results)
      throws IOException, InterruptedException {
    try (PrintWriter writer = new PrintWriter(Files.newBufferedWriter(log))) {
      Verdict verdict = Drill.run(drill, new Screen(writer, false));
      for (int i = 0; i < results.size(); i++) {
        results.get(i).add(verdict, i, results.size());
      }
      return verdict.isOk();
    } catch (CommandException e) {
      results.forEach(result -> result.fail(log + ": " + e.getMessage()));
      return false;
    }
  }

  private DrillPlan drill(List<MatrixCell> group, int faults, long ownSeed, Path own) {
    MatrixCell cell = group.get(0);
    return new DrillPlan(
        Optional.empty(),
        cell.service(),
        operations,
        isOrderStrict,
        ownSeed,
        rate,
        rate * 2,
        cell.kill(),
        AT,
        RESTART_AFTER_MS,
        faults,
        Optional.of(own),
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        settings
            .with(Setting.SERVICE, cell.service().name())
            .with(Setting.WATCHDOGS, cell.kill() == KillTarget.NONE ? "" : TWO_WATCHDOGS)
            .with(Setting.SESSION_TIMEOUT_MS, SESSION_TIMEOUT_MS),
        false,
        hasSenders() ? 1 : CLIENTS,
        group.stream().flatMap(each -> each.fault().stream()).toList(),
        faultForMs,
        WarmUpPlan.NONE);
  }
}
