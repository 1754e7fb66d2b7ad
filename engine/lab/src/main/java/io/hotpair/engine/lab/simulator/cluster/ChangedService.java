package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import java.util.List;

/** Restarts one process, or all, with a service that answers old operations differently (S9). */
public final class ChangedService {
  private static final int OPERATIONS = 5;
  private static final long STORING_NS = 1_000_000_000;
  private static final long REPLAY_NS = 40_000_000;
  private static final long MAX_OPERATION_NS = 1_000_000;

  private ChangedService() {}

  public static void run(SimRun sim, SimRandom random) {
    random.oneOf(sim.clients()).offerMore(OPERATIONS);
    sim.requireRecovery();
    List<SimNode> running = sim.processes().stream().filter(SimNode::isUp).toList();
    List<SimNode> chosen = random.happens(0.5) ? running : List.of(random.oneOf(running));
    long last =
        chosen.stream().mapToLong(node -> node.services().lastOperation()).min().orElseThrow();
    if (last == 0 || !chosen.stream().allMatch(ChangedService::comparesReplays)) {
      return;
    }
    if (!sim.await(
        () -> chosen.stream().allMatch(node -> !node.isUp() || node.storedDigest() >= last),
        STORING_NS)) {
      throw new Violation("replays-are-compared", "a node stores no digest of record " + last);
    }
    for (SimNode node : chosen) {
      long snapshot =
          node.disk().snapshots().stream().mapToLong(SnapshotStore.Entry::sequence).max().orElse(0);
      boolean isReplayed = node.isUp() && snapshot < last && !node.disk().isCorrupt();
      node.takeSnapshot(); // the request waits for the next launch
      node.end();
      if (isReplayed) {
        node.services()
            .replays()
            .install(random.between(snapshot + 1, last), last, random.happens(0.5));
        // The background threads must get turns before the replay reaches the changed records.
        node.slowDown(Math.min(MAX_OPERATION_NS, REPLAY_NS / (last - snapshot)), 0);
      }
    }
    chosen.forEach(SimNode::revive);
    sim.require(() -> chosen.stream().noneMatch(node -> node.services().replays().isInstalled()));
    chosen.forEach(node -> node.slowDown(0, 0));
    sim.requireRecovery();
  }

  private static boolean comparesReplays(SimNode node) {
    return RulesFeature.REPLAYS_ARE_COMPARED.isIn(node.pipeline().replicated().rules());
  }
}
