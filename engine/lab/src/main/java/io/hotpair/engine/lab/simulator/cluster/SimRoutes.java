package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.SimInterface;
import io.hotpair.engine.lab.simulator.network.StreamType;
import java.util.HashMap;
import java.util.Map;

/** Finds the processes that a frame reaches, as the channels of a real cluster do. */
final class SimRoutes {
  /** How long a stream takes to resume after its receiver has stopped declining it. */
  private static final long RESUME_NS = 10_000_000;

  /** Whether the inactive site may decline a stream (X4). */
  enum Need {
    REQUIRED,
    OPTIONAL
  }

  private final SimRun sim;
  private final Map<Integer, Long> declinedUntilNs = new HashMap<>();

  SimRoutes(SimRun sim) {
    this.sim = sim;
  }

  /** Sends a frame to every running node process and observer, except those with the given id. */
  void sendToNodes(SimInterface from, int exceptId, Frame frame, long atNs) {
    boolean isLive = frame.stream() == StreamType.RECORDS || frame.stream() == StreamType.ACKS;
    sendToNodes(from, exceptId, frame, isLive ? Need.OPTIONAL : Need.REQUIRED, atNs);
  }

  void sendToNodes(SimInterface from, int exceptId, Frame frame, Need need, long atNs) {
    for (int i = 0; i < sim.processes().size(); i++) {
      SimNode process = sim.processes().get(i);
      if (process.id() != exceptId) {
        send(from, process, frame, need, atNs);
      }
    }
  }

  /** Sends a frame to the running processes with one node id. */
  void sendToNode(SimInterface from, int nodeId, Frame frame, long atNs) {
    for (SimNode process : sim.processes()) {
      if (process.id() == nodeId) {
        send(from, process, frame, Need.REQUIRED, atNs);
      }
    }
  }

  /** Sends a client's frame either to every node process or to the observer. */
  void sendIngress(SimInterface from, Frame frame, boolean isToObserver) {
    for (SimNode process : sim.processes()) {
      if (process.isObserver() == isToObserver) {
        send(from, process, frame, Need.OPTIONAL, sim.nowNs());
      }
    }
  }

  /** Sends a frame of a link's subscriber to every node process. */
  void sendFromLink(SimInterface from, Frame frame) {
    for (SimNode process : sim.processes()) {
      if (!process.isObserver()) {
        send(from, process, frame, Need.REQUIRED, sim.nowNs());
      }
    }
  }

  private void send(SimInterface from, SimNode to, Frame frame, Need need, long atNs) {
    if (!to.isEnded()) {
      boolean isDeclining = need == Need.OPTIONAL && to.isUp() && to.protocol().isInactive();
      send(from, to.endpoint(), frame, need, isDeclining, atNs);
    }
  }

  void sendToWatchdogs(SimInterface from, Frame frame, Need need, long atNs) {
    for (int i = 0; i < sim.watchdogs().size(); i++) {
      SimWatchdog to = sim.watchdogs().get(i);
      send(from, to.endpoint(), frame, need, need == Need.OPTIONAL && to.isDistant(), atNs);
    }
  }

  private void send(
      SimInterface from, int to, Frame frame, Need need, boolean isDeclining, long atNs) {
    if (isDeclining) {
      declinedUntilNs.put(to, sim.nowNs() + RESUME_NS);
    }
    boolean isWanted =
        need == Need.REQUIRED || sim.nowNs() >= declinedUntilNs.getOrDefault(to, Long.MIN_VALUE);
    if (isWanted && sim.builds().canReach(from, to)) {
      sim.network().send(from, to, frame, atNs);
    }
  }
}
