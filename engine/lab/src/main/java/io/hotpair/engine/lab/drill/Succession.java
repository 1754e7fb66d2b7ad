package io.hotpair.engine.lab.drill;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tracks a drill that kills each new primary until no node is left, and then restarts the nodes one
 * at a time. Not thread-safe.
 *
 * <p>The node that was primary last is restarted first, because only that node is certain to have
 * all committed operations. If another node were restarted first, it would have to wait.
 */
final class Succession {
  private final int nodeCount;
  private final Deque<String> dead = new ArrayDeque<>();
  private String returned;
  private boolean isReturning;

  Succession(int nodeCount) {
    this.nodeCount = nodeCount;
  }

  void onDeath(String node) {
    dead.push(node);
    if (node.equals(returned)) {
      returned = null;
    }
    isReturning |= dead.size() == nodeCount;
  }

  /** Returns whether some nodes have been killed and more kills are to follow. */
  boolean isUnderWay() {
    return !dead.isEmpty() && !isReturning;
  }

  /** Returns whether the node was killed and is still waiting for its turn to restart. */
  boolean isHeldBack(String node) {
    return dead.contains(node);
  }

  /**
   * Returns the node to restart now, if any. Each restart waits until the previously restarted node
   * is a member again.
   */
  Optional<String> nextBack(Predicate<String> isMember) {
    if (!isReturning || (returned != null && !isMember.test(returned))) {
      return Optional.empty();
    }
    returned = dead.poll();
    isReturning = returned != null;
    return Optional.ofNullable(returned);
  }
}
