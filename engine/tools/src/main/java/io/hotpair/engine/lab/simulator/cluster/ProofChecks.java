package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.internal.snapshot.SnapshotProof;
import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.engine.lab.simulator.storage.SimFiles;
import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * Chooses what stands in the way of one launch's snapshot proof, and checks that the launch stores
 * snapshots and prunes only as S6 allows.
 */
final class ProofChecks {
  /** The simulator's own note of a failed proof. It goes wherever the node's directory goes. */
  private static final Path FAILED = SimFiles.ROOT.resolve("failed-proof");

  private enum Obstacle {
    NONE,
    WRONG_STATE,
    RESTORE_FILLS_HEAP,
    SMALL_HEAP
  }

  private final SimRun sim;
  private final SimNode node;
  private final Obstacle obstacle;
  private boolean hasPassed;

  ProofChecks(SimRun sim, SimNode node) {
    this.sim = sim;
    this.node = node;
    Obstacle[] all = Obstacle.values();
    obstacle =
        sim.parameters().has(Fault.FAULTY_SNAPSHOTS) && !sim.userService().isPresent()
            ? all[Math.floorMod(Mix.of(node.id(), sim.nowNs()), all.length)]
            : Obstacle.NONE;
  }

  /** Gives an instance for snapshots this launch's fault. */
  void spoil(ReplicatedService service) {
    if (obstacle == Obstacle.WRONG_STATE) {
      ((SimService) service).spoilSnapshots();
    } else if (obstacle == Obstacle.RESTORE_FILLS_HEAP) {
      ((SimService) service).fillHeapAfterRestore();
    }
  }

  boolean isHeapSmall() {
    return obstacle == Obstacle.SMALL_HEAP;
  }

  /** Returns whether this launch has a reason not to take a snapshot. */
  boolean explainsFailure(String message) {
    // After an earlier launch's failure, a test without operations does not count.
    return obstacle != Obstacle.NONE
        || ((sim.parameters().has(Fault.FAULTY_SNAPSHOTS)
                || sim.checks().hasHadFlippedBit(node.id()))
            && message.contains("waits for operations"));
  }

  void onTransition(SnapshotProof.State to) {
    switch (to) {
      case PROVEN, INCONCLUSIVE -> {
        require(obstacle == Obstacle.NONE, "passes a proof despite " + obstacle);
        hasPassed = true;
        forgetFailure();
      }
      case WAIVED -> {
        require(isHeapSmall(), "waives a proof that it could begin");
        require(!node.disk().inspect().exists(FAILED), "waives a proof after a failure");
        hasPassed = true;
      }
      case FAILED -> {
        hasPassed = false;
        sim.reach(Situation.SNAPSHOT_PROOF_FAILED);
        if (isVersionFinal()) {
          node.disk().files().touch(FAILED);
        }
      }
      case DUE, PLANNED, TESTING -> {}
    }
  }

  /** A failure counts only for its service version. */
  private boolean isVersionFinal() {
    return !sim.parameters().has(Fault.UPGRADE)
        && node.pipeline().replicated().rules().service() == SimService.FIRST_BUILD;
  }

  private void forgetFailure() {
    Disk disk = node.disk().inspect();
    try {
      if (disk.exists(FAILED)) {
        disk.deleteDurably(FAILED);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void requirePass(String action) {
    require(hasPassed, action + " without a proof");
  }

  private void require(boolean condition, String otherwise) {
    if (!condition) {
      sim.fail(new Violation("snapshots-are-proven", node.name() + " " + otherwise));
    }
  }
}
