package io.hotpair.engine.drill.matrix;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.process.ServiceKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a run of the matrix does: each fault so many times, at a rate of two clients together. Cells
 * are chosen by parts of their names, several with commas, or all by none. Logs and failed runs go
 * to the directory. With operations, the user's own service gets every fault.
 */
public record MatrixPlan(
    int runs,
    boolean isQuick,
    String cells,
    long rate,
    long seed,
    Path directory,
    Settings settings,
    Optional<Path> operations) {

  /** All cells that can be chosen. */
  List<MatrixCell> allCells() {
    if (operations.isPresent()) {
      ServiceKind service = ServiceKind.of(settings);
      return isQuick ? MatrixCell.quick(service) : MatrixCell.of(service);
    }
    return isQuick ? MatrixCell.quick(ServiceKind.KV) : MatrixCell.all();
  }
}
