package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.FrameEdits;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Makes commits, truncations and pauses fall inside runs (T4), and counts those that do. Simulated
 * operations are so short that no datagram would otherwise end inside a run.
 */
final class BatchSplits {
  private static final long OPERATION_NS = 5_000;

  private final SimRun sim;

  /** The records after which a frame was split. */
  private final Set<Boundary> boundaries = new HashSet<>();

  /** The generator for the next split, or null if none is due. */
  private SimRandom random;

  private record Boundary(int nodeId, long sequence) {}

  BatchSplits(SimRun sim) {
    this.sim = sim;
  }

  /** Splits the next live frame that has a run, and makes the node's apply turns short. */
  void arm(SimNode node, SimRandom ofFault) {
    random = ofFault;
    if (node.threads().operationNs() == 0) {
      node.threads().slowDown(OPERATION_NS, 0);
      sim.faults().later(random.about(sim.parameters().meanFaultNs()), () -> node.slowDown(0, 0));
    }
  }

  /** Sends a frame to the other nodes, in two parts if a split is due. */
  void send(SimNode node, Frame frame) {
    List<Long> inside =
        random == null || !sim.faults().isInjecting() ? List.of() : FrameEdits.insideRuns(frame);
    if (inside.isEmpty()) {
      sim.routes().sendToNodes(node.nic(), node.id(), frame, node.localNs());
      return;
    }
    long last = inside.get(random.below(inside.size()));
    boolean isIsolated = random.happens(0.5);
    random = null;
    boundaries.add(new Boundary(node.id(), last));
    sim.event(node.name(), "splits a batch after #", last);
    sim.reach(Situation.SPLIT_BATCH);
    send(node, FrameEdits.batchPart(frame, sequence -> sequence <= last));
    if (isIsolated) {
      sim.faults().silence(node);
    }
    send(node, FrameEdits.batchPart(frame, sequence -> sequence > last));
  }

  void onTruncated(SimNode node, long last) {
    if (boundaries.remove(new Boundary(node.id(), last))) {
      sim.reach(Situation.TRUNCATION_INSIDE_BATCH);
    }
  }

  /** Call this after an apply turn that has applied records. */
  void onApplied(SimNode node) {
    long last = node.pipeline().applied();
    if (node.threads().operationNs() > 0
        && last >= node.disk().first()
        && last < Math.min(node.protocol().committed(), node.disk().last())
        && sharesRun(node.disk().bytes(last), node.disk().bytes(last + 1))) {
      sim.reach(Situation.PAUSE_INSIDE_BATCH);
    }
  }

  private static boolean sharesRun(byte[] first, byte[] second) {
    RecordFlyweight one = new RecordFlyweight().wrap(new UnsafeBuffer(first), 0, first.length);
    RecordFlyweight next = new RecordFlyweight().wrap(new UnsafeBuffer(second), 0, second.length);
    return one.kind() == RecordKind.OPERATION
        && next.kind() == RecordKind.OPERATION
        && SessionIds.isRemote(one.sessionId())
        && one.sessionId() == next.sessionId()
        && one.timestampNs() == next.timestampNs();
  }
}
