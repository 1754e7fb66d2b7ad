package io.hotpair.engine.lab.drill.matrix;

import io.hotpair.engine.lab.drill.Fault;
import io.hotpair.engine.lab.drill.KillTarget;
import io.hotpair.engine.process.loading.ServiceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One combination of a fault and a service. If {@code fault} is empty, the drill instead kills the
 * processes that {@code kill} specifies, one after another.
 */
public record MatrixCell(Optional<Fault> fault, KillTarget kill, ServiceKind service) {
  private static final List<String> OF_PROCESSES =
      List.of(
          "kill:primary",
          "kill:hot",
          "kill:watchdog",
          "kill:primary+hot",
          "kill:primary+watchdog",
          "kill:hot+watchdog",
          "kill:primary+hot+watchdog",
          "stop:primary",
          "stop:hot",
          "stop:watchdog",
          "stop:primary+hot",
          "stop:primary+watchdog",
          "stop:hot+watchdog",
          "storm:primary",
          "storm:hot",
          "storm:watchdog",
          "storm:primary+hot",
          "kill:client",
          "stop:client",
          "kill:client+primary",
          "storm:client");
  private static final List<String> OF_LINKS =
      List.of(
          "cut:primary-hot",
          "cut:primary>hot",
          "cut:hot>primary",
          "cut:watchdog-primary",
          "cut:primary>watchdog",
          "cut:watchdog>primary",
          "cut:watchdog-hot",
          "cut:client-primary",
          "cut:client>primary",
          "cut:primary>client",
          "cut:client-hot",
          "cut:primary",
          "cut:hot",
          "cut:watchdog",
          "loss:all",
          "delay:all",
          "duplicate:all",
          "reorder:all",
          "unroute:primary-hot",
          "unroute:primary",
          "unroute:watchdog",
          "unroute:client-hot",
          "down:primary",
          "down:hot",
          "down:watchdog",
          "recreate:primary",
          "recreate:hot",
          "recreate:watchdog",
          "recreate:client",
          "reject:primary-hot",
          "reject:primary",
          "reject:watchdog",
          "mtu:primary-hot",
          "mtu:hot",
          "throttle:primary-hot",
          "throttle:hot",
          "flap:primary-hot",
          "flap:primary",
          "flap:watchdog");
  private static final List<String> WITH_ORDERS =
      List.of("kill:primary", "kill:primary+hot", "stop:primary", "cut:primary-hot", "loss:all");
  private static final List<String> QUICK =
      List.of(
          "kill:primary",
          "kill:primary+hot",
          "kill:primary+watchdog",
          "stop:primary",
          "stop:hot+watchdog",
          "storm:hot",
          "cut:primary-hot",
          "cut:client-primary",
          "loss:all",
          "reorder:all");

  /**
   * Returns all cells of the fault matrix. The key-value service is combined with every fault,
   * because its history can be checked. The order book is combined with only a few faults.
   */
  public static List<MatrixCell> all() {
    List<MatrixCell> cells = of(ServiceKind.KV);
    cells.addAll(of(WITH_ORDERS, ServiceKind.ORDERBOOK));
    return cells;
  }

  /** Returns a cell for every fault on the given service. */
  static List<MatrixCell> of(ServiceKind service) {
    List<MatrixCell> cells = new ArrayList<>(of(OF_PROCESSES, service));
    cells.add(new MatrixCell(Optional.empty(), KillTarget.WATCHDOG_PRIMARY, service));
    cells.addAll(of(OF_LINKS, service));
    return cells;
  }

  private static List<MatrixCell> of(List<String> faults, ServiceKind service) {
    return faults.stream()
        .map(fault -> new MatrixCell(Optional.of(Fault.parse(fault)), KillTarget.NONE, service))
        .toList();
  }

  /** Returns a small selection of cells for a quick check. */
  static List<MatrixCell> quick(ServiceKind service) {
    return of(QUICK, service);
  }

  /** Returns whether the fault needs network namespaces. */
  private boolean needsLab() {
    return fault.filter(Fault::isOfLinks).isPresent();
  }

  /** Returns a value that is equal for cells that need the same processes and network. */
  List<Object> setup() {
    return List.of(service.name(), kill, needsLab(), fault.filter(Fault::isOfClient).isPresent());
  }

  /** Returns the name used to display and select the cell, such as {@code kill:primary/kv}. */
  String name() {
    String what =
        fault
            .map(Fault::toString)
            .orElseGet(() -> "kill:" + kill.toString().toLowerCase(Locale.ROOT).replace(',', '>'));
    return what + "/" + service;
  }
}
