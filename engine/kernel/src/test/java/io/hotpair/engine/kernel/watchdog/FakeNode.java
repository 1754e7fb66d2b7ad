package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.protocol.View;

/**
 * A node as the watchdog sees it, which sends heartbeats and installs the views that it receives.
 */
public final class FakeNode {
  final int id;
  long incarnation = 1;
  boolean isRunning;
  public boolean reachesWatchdog = true;
  public boolean hearsWatchdog = true;
  boolean reachesNodes = true;
  public View view = View.NONE;
  long lastEpoch;
  long held;
  long watchdogSilentNs;
  long committed;
  int receivedBytes;

  /** How much {@link #receivedBytes} grows with each heartbeat. A busy link is not a bad one. */
  int bytesPerBeat = 1 << 20;

  long applied;
  long beatAtNs;
  long beats;
  long heardBeat;

  FakeNode(int id) {
    this.id = id;
  }

  public void start() {
    isRunning = true;
  }

  public void kill() {
    isRunning = false;
  }

  /** Starts a new process with the same journal. */
  public void restart() {
    incarnation++;
    view = View.NONE;
    committed = 0;
    applied = 0;
    isRunning = true;
  }

  public FakeNode journal(long epochOfLast, long last) {
    lastEpoch = epochOfLast;
    held = last;
    return this;
  }

  void onView(View told, long targetIncarnation) {
    if (isRunning
        && hearsWatchdog
        && targetIncarnation == incarnation
        && told.version() > view.version()) {
      view = told;
      if (view.primaryId() == id && view.names(id, incarnation) && lastEpoch < view.epoch()) {
        lastEpoch = view.epoch();
        held++;
      }
    }
  }

  NodeReport report(NodeReport report, long nowNs) {
    NodeRole role = NodeRole.RECOVERING;
    if (view.names(id, incarnation)) {
      role = view.primaryId() == id ? NodeRole.PRIMARY : NodeRole.HOT;
    } else if (view.version() > 0) {
      role = NodeRole.CATCHING_UP;
    }
    receivedBytes = (receivedBytes + bytesPerBeat) & Integer.MAX_VALUE;
    return report
        .from(id, role, incarnation)
        .beat(++beats, nowNs)
        .adopted(view.version(), view.epoch())
        .journal(lastEpoch, held)
        .follows(MemoryRegister.ID, 0)
        .watchdogSilent(watchdogSilentNs)
        .received(receivedBytes)
        .progress(committed, applied);
  }
}
