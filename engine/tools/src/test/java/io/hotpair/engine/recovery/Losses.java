package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Optional;

/** Forces promotions, and tells the model and the clients what a procedure has lost. */
final class Losses {
  private final Cluster cluster;
  private final Traffic traffic;
  private final Operator operator;
  private final Backups backups;

  Losses(Cluster cluster, Traffic traffic, Operator operator, Backups backups) {
    this.cluster = cluster;
    this.traffic = traffic;
    this.operator = operator;
    this.backups = backups;
  }

  /** Promotes a node that has the records up to {@code shared}. Returns the last record left. */
  long promote(long shared) throws IOException {
    return cluster.awaitValue("a node is promoted", () -> tryPromote(shared));
  }

  /** As {@link #promote}, but the node may have become a member. Nothing may be lost then. */
  long promoteIfBlocked(long shared) throws IOException {
    return cluster.awaitValue(
        "a node serves or is promoted",
        () -> cluster.roles().map(roles -> Long.MAX_VALUE).or(() -> tryPromote(shared)));
  }

  Optional<Long> tryPromote(long shared) {
    return operator
        .decide("promote")
        .map(plan -> {
          long stated = Long.parseLong(Operator.read("sequence (\\d+) is LOST", plan));
          assertTrue(
              stated >= shared, "the node had record " + shared + ", but the plan is: " + plan);
          return stated;
        });
  }

  /** Accepts the loss of all later records. A client that has lost operations must restart. */
  void resumeAfter(long sequence) throws IOException {
    backups.onLossAfter(sequence);
    if (traffic.loseAfter(sequence)) {
      traffic.gateway.restart();
    }
  }
}
