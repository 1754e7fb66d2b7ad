package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.BlockerTexts;
import io.hotpair.engine.kernel.watchdog.status.GrantReason;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import io.hotpair.engine.kernel.watchdog.status.WireAwaited;
import io.hotpair.engine.kernel.watchdog.suspicion.StuckReason;
import io.hotpair.engine.protocol.View;
import java.util.List;

/** Keeps every event as one line of text. */
final class RecordedEvents implements WatchdogEvents {
  private final List<String> lines;

  RecordedEvents(List<String> lines) {
    this.lines = lines;
  }

  @Override
  public void heard(int nodeId, long incarnation, long atNs) {
    lines.add("heard " + nodeId + "." + incarnation);
  }

  @Override
  public void registered(int nodeId, long incarnation, String place, long atNs) {
    lines.add("let in " + nodeId + "." + incarnation + " " + place);
  }

  @Override
  public void registrationRefused(int nodeId, String why, long atNs) {
    String line = "turned away " + nodeId + " " + why;
    if (!lines.contains(line)) {
      lines.add(line);
    }
  }

  @Override
  public void unknownNode(int nodeId, long incarnation, long atNs) {
    lines.add("unknown " + nodeId);
  }

  @Override
  public void ended(int nodeId, long incarnation, long atNs) {
    lines.add("ended " + nodeId + "." + incarnation);
  }

  @Override
  public void suspected(int nodeId, long incarnation, long silentNs, long patienceNs, long atNs) {
    lines.add("suspected " + nodeId + "." + incarnation + " " + silentNs + ">" + patienceNs);
  }

  @Override
  public void disagreed(int nodeId, int heardByNodeId, long silentNs, long boundNs, long atNs) {
    lines.add("disagreed " + nodeId + " heard by " + heardByNodeId);
  }

  @Override
  public void cleared(int nodeId, long incarnation, long silentNs, long nextPatienceNs, long atNs) {
    lines.add("cleared " + nodeId + "." + incarnation);
  }

  @Override
  public void stuck(int nodeId, long incarnation, StuckReason why, long stuckNs, long atNs) {
    lines.add("stuck " + nodeId + " " + why);
  }

  @Override
  public void granted(View view, GrantReason why, int nodeId, long atNs) {
    lines.add("granted " + view.version() + " " + why + " " + nodeId);
  }

  @Override
  public void adopted(int nodeId, long incarnation, long version, long atNs) {
    lines.add("adopted " + nodeId + "." + incarnation + " " + version);
  }

  @Override
  public void stateChanged(WatchdogState from, WatchdogState to, long atNs) {
    lines.add("state " + to);
  }

  @Override
  public void blocked(Blocker blocker, long atNs) {
    List<Integer> awaited = blocker.reason().awaitedNodeIds();
    String kind = awaited.isEmpty() ? "refused " : "waiting " + awaited + " ";
    lines.add(kind + BlockerTexts.describe(blocker));
  }

  @Override
  public void becameStandby(Reason cause, long atNs) {
    lines.add("standby " + cause.code());
  }

  @Override
  public void resumed(long atNs) {
    lines.add("resumed");
  }

  @Override
  public void forced(View view, String whatMayBeLost, long atNs) {
    lines.add("forced " + view.version() + " " + whatMayBeLost);
  }

  @Override
  public void ownStall(long gapNs, long atNs) {
    lines.add("ownStall " + gapNs);
  }

  @Override
  public void allSilent(long silentNs, long atNs) {
    lines.add("allSilent");
  }

  @Override
  public void wire(WireAwaited awaited, long atNs) {
    lines.add("wire " + awaited.version() + " " + awaited.processes());
  }

  @Override
  public void registerMoved(View view, long atNs) {
    lines.add("moved " + view.version());
  }
}
