package io.hotpair.engine.drill;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Who follows whom where all nodes succeed each other: each primary dies once it carries on, until
 * none is left; then they come back in turn. The last that served is the first, since it alone is
 * sure to hold all that was answered: the others could only wait for it. One thread.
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
    returned = node.equals(returned) ? null : returned;
    isReturning |= dead.size() == nodeCount;
  }

  /** Whether some have died and the next ones are still to follow. */
  boolean isUnderWay() {
    return !dead.isEmpty() && !isReturning;
  }

  /** Whether a dead node is to stay so for now. */
  boolean isHeldBack(String node) {
    return dead.contains(node);
  }

  /**
   * The node that starts again now, if one does; it waits until the one before is a member again.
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
