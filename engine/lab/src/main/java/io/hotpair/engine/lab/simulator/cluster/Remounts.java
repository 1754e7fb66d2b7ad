package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.wire.RegistrationRequestFrame;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.sbe.JoinDecoder;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Stops all nodes, and remounts the primary's volume. The volume loses writes that were not
 * fsynced, but the host keeps its boot id. The writes are lost only once the watchdog has the
 * evidence with which J4 promises to keep every committed record. The cluster must be fully
 * redundant.
 */
public final class Remounts {
  private static final long EVIDENCE_TIMEOUT_NS = 300_000_000;
  private static final long LONE_RESTART_NS = 100_000_000;
  private static final long UNSEEN_NS = 3_000_000;

  private final SimRun sim;
  private final SimWatchdog watchdog;
  private final View view;
  private final SimNode primary;
  private final List<SimNode> standbys;

  public Remounts(SimRun sim) {
    this.sim = sim;
    watchdog = sim.watchdog();
    view = watchdog.view();
    primary = sim.node(view.primaryId());
    standbys = view.members().stream().map(sim::processOf).filter(node -> node != primary).toList();
  }

  /** Returns whether a frame reports a failed write. */
  public static boolean isReport(Frame frame) {
    if (!frame.is(JoinDecoder.TEMPLATE_ID)) {
      return false;
    }
    JoinDecoder join =
        new JoinDecoder().wrapAndApplyHeader(frame.buffer(), 0, new MessageHeaderDecoder());
    return RegistrationRequestFrame.decode(join).request().storage().bootId().isEmpty();
  }

  /** The primary stops without a report, and the standbys are back first. */
  public void withLongerJournal() {
    primary.end();
    standbys.forEach(SimNode::end);
    standbys.forEach(SimNode::revive);
    remountAfter(() -> standbys.stream().allMatch(this::hasReportedJournal));
  }

  /** The primary reports the failure and is back first. The standbys' last heartbeats are lost. */
  public void withReport() {
    standbys.forEach(node -> sim.network().cut(node.endpoint(), watchdog.endpoint(), true));
    sim.runFor(UNSEEN_NS);
    int before = watchdog.failedWriteReports();
    if (primary.isUp() && watchdog.view().equals(view)) {
      primary.adapters().registration().reportFailedWrite(primary.streams().control());
    }
    primary.end();
    standbys.forEach(SimNode::end);
    remountAfter(() -> watchdog.failedWriteReports() > before);
    sim.runFor(LONE_RESTART_NS);
    standbys.forEach(node -> sim.network().reconnect(node.endpoint(), watchdog.endpoint()));
    standbys.forEach(SimNode::revive);
  }

  private boolean hasReportedJournal(SimNode node) {
    NodeReport report = watchdog.protocol().report(node.id());
    return report.incarnation() > view.incarnationOf(node.id())
        && report.lastEpoch() == view.epoch();
  }

  private void remountAfter(BooleanSupplier evidence) {
    if (sim.await(evidence, EVIDENCE_TIMEOUT_NS)) {
      sim.event(primary.name(), "has its volume remounted");
      primary.loseHost();
      sim.count("remounts");
    }
    primary.revive();
  }
}
