package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.internal.text.StackTraces;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.process.standalone.OperationsRun;
import java.util.Set;

/** The invariants of a user's service, and their explanation in the terms of that service. */
public final class ServiceFaults {
  static final String THROWS = "the-service-goes-on";
  static final String OUT_OF_BOUNDS = "the-service-keeps-its-bounds";
  static final String CHANGING_QUERY = "queries-change-nothing";
  private static final String DIFFERS = "one-state-of-the-service";

  private ServiceFaults() {}

  /**
   * Returns whether the user's service is to blame, so that the protocol's events would not help.
   */
  public static boolean includes(Violation violation) {
    return Set.of(THROWS, OUT_OF_BOUNDS, CHANGING_QUERY, DIFFERS).contains(violation.invariant());
  }

  /** Fails the run unless two instances agree on an operation. */
  public static void requireSame(GuestResult first, GuestResult other, UserService user) {
    if (first.hash() != other.hash()) {
      UserOperations operations = user.operations();
      throw new Violation(
              DIFFERS,
              "the service on "
                  + other.node()
                  + " has another state or answer at operation "
                  + other.number())
          .withDetails(
              first.differenceTo(other, operations.describe(other.number()), operations.codec()));
    }
  }

  /** Returns the lines that follow a violation's message. It may run the service again. */
  public static String explain(Violation violation, UserService user) {
    return violation.details()
        + switch (violation.invariant()) {
          case DIFFERS -> "\n  look for " + likelyCause(user);
          case CHANGING_QUERY -> "\n  a query runs on only one node, so it must only read";
          default -> StackTraces.indented(StackTraces.ofUser(violation));
        };
  }

  /** Rules causes out, by running the operations without any fault. */
  private static String likelyCause(UserService user) {
    try {
      long digest = digestAfterOperations(user, false);
      if (digestAfterOperations(user, false) != digest) {
        return "an identity hash code (as of a hash map's keys), a clock, a random source or a static"
            + " field: two new instances already differ. 'hotpair check' tells which";
      }
      if (digestAfterOperations(user, true) != digest) {
        return "an onQuery that changes a field: an instance differs once it runs the queries";
      }
      return "state that writeSnapshot leaves out, or readSnapshot does not restore, also across a"
          + " switch of the service version: new instances agree as long as they read no snapshot";
    } catch (RuntimeException | AssertionError e) {
      return "the cause with 'hotpair check': without any fault, the service throws "
          + (e + StackTraces.placeOf(e));
    }
  }

  private static long digestAfterOperations(UserService user, boolean hasQueries) {
    try (OperationsRun run = user.newRun()) {
      if (hasQueries) {
        run.enableQueries();
      }
      run.advance(run.begin(), user.operations().reached());
      return run.state().digest();
    }
  }
}
