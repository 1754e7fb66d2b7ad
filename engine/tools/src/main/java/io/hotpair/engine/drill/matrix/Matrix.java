package io.hotpair.engine.drill.matrix;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.drill.Drill;
import io.hotpair.engine.drill.DrillPlan;
import io.hotpair.engine.drill.Fault;
import io.hotpair.engine.drill.KillTarget;
import io.hotpair.engine.drill.Verdict;
import io.hotpair.engine.harness.lab.NetworkLab;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.ServiceKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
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
 */
public record Matrix(
    int runs,
    boolean isQuick,
    String cells,
    long rate,
    long seed,
    Path directory,
    Settings settings,
    Optional<Path> operations) {
  private static final int FAULTS_PER_DRILL = 2;

  /**
   * The maximum number of storms in one drill. A storm is a series of kills, so it takes longer
   * than other faults, and a drill can extend its load by at most a minute.
   */
  private static final int STORMS_PER_DRILL = 1;

  private static final int CLIENTS = 2;
  private static final long FAULT_FOR_MS = 3_000;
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
    Optional<String> noLab = NetworkLab.whyUnavailable();
    Files.createDirectories(directory);
    CellResult.header().forEach(out::println);
    boolean isOk = true;
    boolean isSkipping = false;
    for (MatrixCell cell : chosen) {
      if (cell.fault().filter(Fault::isOfLinks).isPresent() && noLab.isPresent()) {
        out.println("| " + cell.name() + " | 0 | | | | | | skipped |");
        isSkipping = true;
        continue;
      }
      CellResult result = runCell(cell);
      out.println(result.row());
      result.problems().forEach(problem -> out.println("<!-- " + problem + " -->"));
      out.flush();
      isOk &= result.isOk();
    }
    if (isSkipping) {
      out.println();
      out.println("Skipped: network faults cannot be injected here (" + noLab.get() + ").");
    }
    String[] kept = directory.toFile().list();
    if (kept != null && kept.length == 0) {
      Files.delete(directory);
    } else {
      out.println();
      out.println("Failed runs are kept in " + directory);
    }
    out.flush();
    return isOk;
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
    if (isQuick) {
      return MatrixCell.quick(service);
    }
    return operations.isPresent() ? MatrixCell.of(service) : MatrixCell.all();
  }

  private CellResult runCell(MatrixCell cell) throws IOException, InterruptedException {
    CellResult result = new CellResult(cell);
    boolean isStorm =
        cell.fault().filter(fault -> fault.action() == Fault.Action.STORM).isPresent();
    int atOnce = isStorm ? STORMS_PER_DRILL : FAULTS_PER_DRILL;
    int left = runs;
    for (int i = 0; left > 0; i++) {
      int faults = Math.min(left, atOnce);
      left -= faults;
      String name = cell.name().replace(">", "-to-").replaceAll("[^a-z]+", "-") + "-" + (seed + i);
      Path own = directory.resolve(name);
      Path log = directory.resolve(name + ".log");
      boolean isOk = runDrill(drill(cell, faults, seed + i, own), log, result);
      if (isOk) {
        IoUtil.delete(own.toFile(), true);
        Files.delete(log);
      }
    }
    return result;
  }

  private boolean runDrill(DrillPlan drill, Path log, CellResult result)
      throws IOException, InterruptedException {
    try (PrintWriter writer = new PrintWriter(Files.newBufferedWriter(log))) {
      Verdict verdict = Drill.run(drill, writer, false);
      result.add(verdict);
      return verdict.isOk();
    } catch (CommandException e) {
      result.fail(log + ": " + e.getMessage());
      return false;
    }
  }

  private DrillPlan drill(MatrixCell cell, int faults, long ownSeed, Path own) {
    return new DrillPlan(
        Optional.empty(),
        cell.service(),
        operations,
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
        CLIENTS,
        cell.fault(),
        FAULT_FOR_MS);
  }
}
