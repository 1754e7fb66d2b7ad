package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.plan.Fault;

/** What stands in the way of one launch's snapshot proof. */
enum ProofObstacle {
  NONE,
  /** A snapshot restores to another digest. */
  WRONG_STATE,
  /** The heap fills up just after a restore, as a misread length makes it do. */
  RESTORE_FILLS_HEAP,
  /** The node lacks the memory to begin a proof. */
  SMALL_HEAP,
  /** The restored instance throws at a later operation, as it may if a field was omitted. */
  THROWS_LATER,
  /** The restored instance reaches another state at a later operation. */
  DIVERGES_LATER;

  static ProofObstacle draw(SimRun sim, SimRandom random) {
    if (!sim.parameters().has(Fault.FAULTY_SNAPSHOTS) || sim.userService().isPresent()) {
      return NONE;
    }
    ProofObstacle drawn = random.oneOf(values());
    // A late incident may change the digest interval, and then leave nothing to compare.
    return drawn == DIVERGES_LATER && !sim.faults().isInjecting() ? THROWS_LATER : drawn;
  }

  boolean failsEveryRestore() {
    return this == WRONG_STATE || this == RESTORE_FILLS_HEAP;
  }
}
