package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.client.ClientSession;
import io.hotpair.engine.kernel.client.QueryMode;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.pipeline.InProcessIngress;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Makes calls that a client's API must refuse. The other invariants then show that such a call had
 * no effect.
 */
final class ApiMisuse {
  private ApiMisuse() {}

  /** Submits a request that is too long, or that comes while the session is not open. */
  static void of(ClientSession session, SimRandom random) {
    int length = session.isOpen() ? session.config().maxOperationLength() + 1 : 0;
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[length]);
    boolean isQuery = random.happens(0.5);
    long expected =
        session.isOver() || session.isReleasing() ? ClientSession.CLOSED : ClientSession.NOT_OPEN;
    try {
      long result =
          isQuery
              ? session.query(bytes, 0, length, QueryMode.ORDINARY)
              : session.offer(bytes, 0, length);
      if (result != expected) {
        throw violation("a session returns " + result + " instead of " + expected);
      }
    } catch (IllegalArgumentException e) {
      if (!session.isOpen()) {
        throw e;
      }
    }
  }

  /** Misuses an ingress that has no claim. */
  static void withoutClaim(InProcessIngress ingress) {
    refuse("a negative length", () -> ingress.tryClaim(-1));
    refuse("an oversized claim", () -> ingress.tryClaim(Integer.MAX_VALUE));
    refuse("a commit without a claim", ingress::commit);
  }

  /** Misuses an ingress that has a claim or is closed. */
  static void claim(InProcessIngress ingress) {
    refuse("a second or late claim", () -> ingress.tryClaim(0));
  }

  private static void refuse(String what, Runnable call) {
    try {
      call.run();
    } catch (IllegalArgumentException | IllegalStateException expected) {
      return;
    }
    throw violation(what + " is accepted");
  }

  private static Violation violation(String what) {
    return new Violation("misuse-is-refused", what);
  }
}
