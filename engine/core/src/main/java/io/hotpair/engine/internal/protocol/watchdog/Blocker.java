package io.hotpair.engine.internal.protocol.watchdog;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Why the watchdog cannot proceed, and what an operator can do about it (L2).
 *
 * @param remedies in order of preference: the operator carries out the first one that is possible.
 *     Those that can lose data come last.
 */
public record Blocker(Reason reason, List<Remedy> remedies) {
  /** Checks that there is a remedy. */
  public Blocker {
    Invariants.check(!remedies.isEmpty(), "every blocked state has a remedy");
  }

  /** A blocker that no returning node resolves. */
  public static Blocker of(Reason reason) {
    return of(reason, List.of());
  }

  /** A blocker that the awaited nodes may resolve by returning. */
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

  /** The remedy of one type, if it is offered. */
  public <T extends Remedy> Optional<T> remedy(Class<T> type) {
    return remedies.stream().filter(type::isInstance).map(type::cast).findFirst();
  }
}
