package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.FrameEdits;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Makes commits, truncations and pauses fall inside runs (T4), and counts those that do. Simulated
 * operations are so short that no datagram would otherwise end inside a run.
 */
public final class BatchSplits {
  private static final long OPERATION_NS = 5_000;

  /** The share of splits after which the primary is isolated, and so must truncate later. */
  private static final double ISOLATED = 0.7;

  /** Exceeds the longest failure-detection timeout. */
  private static final long MIN_SILENCE_NS = 60_000_000;

  private static final int OPERATIONS = 8;

  private final SimRun sim;

  /** The records after which a frame was split. */
  private final Set<Boundary> boundaries = new HashSet<>();

  /** The generator for the next split, or null if none is due. */
  private SimRandom random;

  private boolean isIncident;

  private record Boundary(int nodeId, long sequence) {}

  BatchSplits(SimRun sim) {
    this.sim = sim;
  }

  /** Splits the next live frame that has a run, and makes the node's apply turns short. */
  void arm(SimNode node, SimRandom ofFault) {
    random = ofFault;
    random.oneOf(sim.clients()).burst();
    if (node.threads().operationNs() == 0) {
      node.threads().slowDown(OPERATION_NS, 0);
      sim.faults().later(random.about(sim.parameters().meanFaultNs()), () -> node.slowDown(0, 0));
    }
  }

  /** Isolates the primary of a healed cluster inside a batch, and waits until it has rejoined. */
  public void isolateInsideBatch(SimRandom ofIncident) {
    ClientProcess client = ofIncident.oneOf(sim.clients());
    client.offerMore(OPERATIONS);
    client.burst();
    random = ofIncident;
    isIncident = true;
    if (sim.await(() -> random == null, MIN_SILENCE_NS)) {
      sim.runFor(MIN_SILENCE_NS);
    }
    isIncident = false;
    sim.requireRecovery();
  }

  /** Sends a frame to the other nodes, in two parts if a split is due. */
  void send(SimNode node, Frame frame) {
    List<Long> inside = isDue(node) ? endsInsideRuns(node, frame) : List.of();
    if (inside.isEmpty()) {
      sim.routes().sendToNodes(node.nic(), node.id(), frame, node.localNs());
      return;
    }
    SimRandom ofSplit = random;
    random = null;
    long last = ofSplit.oneOf(inside);
    boundaries.add(new Boundary(node.id(), last));
    sim.event(node.name(), "splits a batch after #", last);
    sim.reach(Situation.SPLIT_BATCH);
    send(node, FrameEdits.batchPart(frame, sequence -> sequence <= last));
    if (isIncident || ofSplit.happens(ISOLATED)) {
      long moreNs = isIncident ? 0 : ofSplit.about(sim.parameters().meanFaultNs());
      sim.faults().silence(node, MIN_SILENCE_NS + moreNs, ofSplit);
    }
    if (last < FrameEdits.lastInBatch(frame)) {
      send(node, FrameEdits.batchPart(frame, sequence -> sequence > last));
    }
  }

  /** A sole member commits the whole run at once. */
  private boolean isDue(SimNode node) {
    return random != null
        && (isIncident || sim.faults().isInjecting())
        && node.protocol().view().members().size() > 1;
  }

  /** A short batch may itself end inside a run. */
  private static List<Long> endsInsideRuns(SimNode node, Frame frame) {
    List<Long> inside = new ArrayList<>(FrameEdits.insideRuns(frame));
    long last = FrameEdits.lastInBatch(frame);
    if (isInsideRun(node, last)) {
      inside.add(last);
    }
    return inside;
  }

  static boolean isInsideRun(SimNode node, long last) {
    return last >= node.disk().first()
        && last < node.disk().last()
        && sharesRun(node.disk().bytes(last), node.disk().bytes(last + 1));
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
