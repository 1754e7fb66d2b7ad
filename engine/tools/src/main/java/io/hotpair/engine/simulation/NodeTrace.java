package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.node.NodeEvents;
import io.hotpair.engine.internal.node.NodeState;
import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.protocol.View;

/** Traces the events of one node process, and fails the run if an event violates an invariant. */
final class NodeTrace implements NodeEvents {
  private final World world;
  private final SimNode node;
  private final SnapshotTask snapshots;
  private long adoptedVersion;

  NodeTrace(World world, SimNode node, SnapshotTask snapshots) {
    this.world = world;
    this.node = node;
    this.snapshots = snapshots;
  }

  private void event(String what, long... numbers) {
    world.event(node.name(), what, numbers);
  }

  @Override
  public void onView(View view, NodeRole role) {
    if (view.version() <= adoptedVersion) {
      throw new Violation(
          "views-go-up", node.name() + " adopted " + view + " after version " + adoptedVersion);
    }
    adoptedVersion = view.version();

    world.checks().onAdopted(node, view);
    event("installs version # epoch #", view.version(), view.epoch());
    world.line(node.name(), "  " + role + " in " + view);
  }

  @Override
  public void onState(NodeState state) {
    world.line(node.name(), "  is " + state);
  }

  @Override
  public void onSequencing(long epoch, long firstSequence) {
    event("sequences epoch # from #", epoch, firstSequence);
  }

  @Override
  public void onReplayed(long lastSequence) {
    event("has replayed up to #", lastSequence);
  }

  @Override
  public void onCut(long lastSequence, long formerLastSequence) {
    node.past().onCut(lastSequence, formerLastSequence);
    event("truncates to # from #", lastSequence, formerLastSequence);
  }

  @Override
  public void onSnapshotInstalled(long sequence) {
    if (sequence > world.history().committed()) {
      throw new Violation(
          "snapshots-are-history",
          node.name() + " got a snapshot of uncommitted records: " + sequence);
    }
    snapshots.onInstalled();
    event("continues from a snapshot at #", sequence);
  }

  @Override
  public void onDivergence(
      long agreedSequence, long sequence, long ownDigest, int peerId, long peerDigest) {
    throw new Violation(
        "digests-agree", node.name() + " and node-" + peerId + " differ at sequence " + sequence);
  }
}
