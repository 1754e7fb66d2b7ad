package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.BlockedUpgrade;
import io.hotpair.engine.kernel.node.membership.NodeState;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.protocol.View;

/** Traces the events of one node process, and fails the run if an event violates an invariant. */
final class NodeTrace implements NodeEvents {
  private final SimRun sim;
  private final SimNode node;
  private final StorageTasks storage;
  private long installedVersion;
  private int brokenPaths;
  private boolean isLinkStopped;

  NodeTrace(SimRun sim, SimNode node, StorageTasks storage) {
    this.sim = sim;
    this.node = node;
    this.storage = storage;
  }

  private void event(String what, long... numbers) {
    sim.event(node.name(), what, numbers);
  }

  @Override
  public void onView(View view, NodeRole role) {
    if (view.version() <= installedVersion) {
      throw new Violation(
          "views-go-up", node.name() + " adopted " + view + " after version " + installedVersion);
    }
    installedVersion = view.version();

    sim.checks().onViewInstalled(node, view);
    node.durabilityChecks().onViewInstalled();
    event("installs version # epoch #", view.version(), view.epoch());
    sim.line(node.name(), "  " + role + " in " + view);
  }

  @Override
  public void onState(NodeState state) {
    sim.line(node.name(), "  is " + state);
  }

  @Override
  public void onSequencing(long epoch, long firstSequence) {
    StorageChecks.onSequencing(node);
    event("sequences epoch # from #", epoch, firstSequence);
  }

  @Override
  public void onReplayed(long lastSequence) {
    event("has replayed up to #", lastSequence);
  }

  @Override
  public void onJournalTruncated(long lastSequence, long formerLastSequence) {
    sim.checks().onTruncated(node, lastSequence);
    sim.reach(Situation.TRUNCATION);
    sim.faults().splits().onTruncated(node, lastSequence);
    node.past().onJournalTruncated(lastSequence, formerLastSequence);
    event("truncates to # from #", lastSequence, formerLastSequence);
  }

  @Override
  public void onSnapshotInstalled(long sequence) {
    if (sequence > sim.history().committed() && !sim.checks().isAbandoned(node)) {
      throw new Violation(
          "snapshots-are-history",
          node.name() + " got a snapshot of uncommitted records: " + sequence);
    }
    storage.onSnapshotInstalled(sequence);
    sim.reach(Situation.SNAPSHOT_INSTALLED);
    event("continues from a snapshot at #", sequence);
  }

  @Override
  public void onUnreadableOutput(String reason) {
    SimDisk log = node.disk().outputs();
    sim.history().onOutputsReleased(log, log.corruptAt());
    event("cannot read output # for a joining replica", log.corruptAt());
  }

  @Override
  public void onDivergence(
      long agreedSequence, long sequence, long ownDigest, int peerId, long peerDigest) {
    if (!mayDiffer(node.id(), sequence) && !mayDiffer(peerId, sequence)) {
      throw new Violation(
          "digests-agree", node.name() + " and node-" + peerId + " differ at sequence " + sequence);
    }
  }

  private boolean mayDiffer(int nodeId, long sequence) {
    return sim.checks().hasHadFlippedBit(nodeId)
        || sim.processes().stream()
            .anyMatch(it -> it.id() == nodeId && it.services().replays().mayHaveChanged(sequence));
  }

  @Override
  public void onRulesAwaited(BlockedUpgrade awaited) {
    if (!awaited.equals(BlockedUpgrade.NOTHING)) {
      sim.line(node.name(), "  " + awaited.text());
    }
  }

  @Override
  public StageObserver stages() {
    return (stage, sessionId, clientSequence, sequence) -> {
      if (stage == StageObserver.Stage.COMMITTED && sequence > node.disk().last()) {
        throw new Violation("committed-is-held", node.name() + " reports a commit of " + sequence);
      }
    };
  }

  @Override
  public void onLinkStopped(String source, String reason) {
    sim.line(node.name(), "  stops its link: " + reason);
    sim.incomingLink().orElseThrow().checks().onStopped(node, reason);
    isLinkStopped = true;
  }

  @Override
  public void onLinkStopEnded(String source) {
    event("has no stopped link any more");
    isLinkStopped = false;
  }

  boolean isLinkStopped() {
    return isLinkStopped;
  }

  @Override
  public void onClientPathBroken(String channel, int primaryId, int standbyId, int clients) {
    onBrokenPaths(clients);
  }

  @Override
  public void onClientPathsRestored() {
    onBrokenPaths(0);
  }

  private void onBrokenPaths(int clients) {
    event("reports # clients that reach it only through a standby", clients);
    brokenPaths = clients;
  }

  boolean reportsBrokenPaths() {
    return brokenPaths > 0;
  }
}
