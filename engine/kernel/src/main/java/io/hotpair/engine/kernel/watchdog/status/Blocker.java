package io.hotpair.engine.kernel.watchdog.status;

import io.hotpair.engine.kernel.model.Invariants;
import io.hotpair.engine.kernel.model.StorageIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Describes why the watchdog cannot proceed, and what an operator can do about it (L2).
 *
 * @param remedies the possible actions, in order of preference. The operator should take the first
 *     action that is feasible. Actions that can lose data come last.
 */
public record Blocker(Reason reason, List<Remedy> remedies) {
  /** Checks that there is a remedy. */
  public Blocker {
    Invariants.check(!remedies.isEmpty(), "every blocked state has a remedy");
  }

  /** Creates a blocker that cannot be resolved by starting a node. */
  public static Blocker of(Reason reason) {
    return of(reason, List.of());
  }

  /** Creates a blocker that may be resolved by starting the awaited nodes. */
  public static Blocker of(Reason reason, List<AwaitedNode> awaited) {
    List<Remedy> remedies = new ArrayList<>();
    List<AwaitedNode> toStart = awaited.stream().filter(AwaitedNode::needsStart).toList();
    if (!toStart.isEmpty()) {
      remedies.add(new Remedy.StartNodes(toStart));
    }
    List<AwaitedNode> moved = awaited.stream().filter(AwaitedNode::mayHaveMoved).toList();
    if (!moved.isEmpty()) {
      remedies.add(new Remedy.AcceptDirectories(moved));
    }
    remedies.addAll(reason.otherRemedies());
    return new Blocker(reason, List.copyOf(remedies));
  }

  /** Returns the remedy of the given type, or empty if this blocker offers no such remedy. */
  public <T extends Remedy> Optional<T> remedy(Class<T> type) {
    return remedies.stream().filter(type::isInstance).map(type::cast).findFirst();
  }

  /** Returns the directory that an operator is offered to accept for a node, if there is one. */
  public Optional<StorageIdentity> movedDirectory(int nodeId) {
    return remedy(Remedy.AcceptDirectories.class).stream()
        .flatMap(accept -> accept.nodes().stream())
        .filter(node -> node.nodeId() == nodeId)
        .map(AwaitedNode::found)
        .findFirst();
  }
}
