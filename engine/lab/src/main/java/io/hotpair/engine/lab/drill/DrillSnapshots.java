package io.hotpair.engine.lab.drill;

import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.process.SnapshotRequest;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes each node take a snapshot before it is killed, and checks that it restarts from one. A
 * short drill would otherwise never run the service's snapshot code. Not thread-safe.
 */
final class DrillSnapshots {
  private static final String REMEDY =
      "'hotpair check' finds state that writeSnapshot or readSnapshot loses";

  private final DrilledSystem system;
  private final Map<Node, SnapshotRequest> requests = new LinkedHashMap<>();
  private final Map<Node, Long> takenAtNs = new LinkedHashMap<>();
  private final List<String> failures = new ArrayList<>();

  private record Node(DrilledComponent component, String name) {
    String title() {
      return component.site().prefix() + "node " + component.site().titleOf(name);
    }

    Stream<LoggedEvent> eventsAfter(long atNs) {
      return component.observer().events().stream()
          .filter(event -> event.source().equals(name) && event.atNs() - atNs > 0);
    }
  }

  DrillSnapshots(DrilledSystem system) {
    this.system = system;
  }

  /** Requests the snapshots that a process's nodes lack, and returns whether all have responded. */
  boolean areTakenIn(String process) {
    boolean areTaken = true;
    for (DrilledComponent each : system.components()) {
      Optional<String> name =
          each.site().nameOn(process).filter(it -> PairObserver.nodeOf(it) >= 0);
      areTaken &= name.isEmpty() || isTaken(new Node(each, name.get()));
    }
    return areTaken;
  }

  private boolean isTaken(Node node) {
    if (!requests.containsKey(node)) {
      SnapshotRequest request =
          SnapshotRequest.of(new SnapshotStore(node.component().site().directoryOf(node.name())));
      request.make();
      requests.put(node, request);
    }
    return takenAtNs.containsKey(node);
  }

  /** Notices the responses, also of a node that a failover has spared its kill. */
  void poll() {
    requests.forEach((node, request) -> {
      if (!takenAtNs.containsKey(node) && request.isDone()) {
        takenAtNs.put(node, System.nanoTime());
        request
            .failure()
            .ifPresent(why ->
                failures.add(node.title() + " could not take a snapshot: " + why + ". " + REMEDY));
      }
    });
  }

  /** Returns whether a node has written a snapshot and read it, if only to test it. */
  boolean isAnyTried() {
    return !failures.isEmpty() || isAnyRestored();
  }

  boolean hasAnyIn(String process) {
    return failures.isEmpty()
        && takenAtNs.keySet().stream()
            .anyMatch(
                node -> node.component().site().nameOn(process).equals(Optional.of(node.name())));
  }

  /** Returns whether any node has started from a snapshot. */
  private boolean isAnyRestored() {
    return system.components().stream()
        .flatMap(each -> each.observer().events().stream())
        .anyMatch(DrillSnapshots::isRestore);
  }

  private static boolean isRestore(LoggedEvent event) {
    return event.is("restored") || event.is("snapshotInstalled");
  }

  /** Returns what to add to the message about a process that has failed. */
  String suspicion() {
    return isAnyRestored()
        ? " ('hotpair check' tests the service's determinism, snapshots and queries)"
        : "";
  }

  /** Call this after the processes have ended. */
  List<String> problems() {
    List<String> problems = new ArrayList<>(failures);
    requests.keySet().stream()
        .filter(node -> !takenAtNs.containsKey(node))
        .forEach(node -> problems.add(node.title() + " did not finish its snapshot in time"));
    takenAtNs.forEach((node, atNs) -> {
      if (failures.isEmpty()
          && node.eventsAfter(atNs).anyMatch(event -> event.is("processStarted"))
          && node.eventsAfter(atNs).noneMatch(DrillSnapshots::isRestore)) {
        problems.add(node.title() + " could not start from its snapshot. " + REMEDY);
      }
    });
    return problems;
  }
}
