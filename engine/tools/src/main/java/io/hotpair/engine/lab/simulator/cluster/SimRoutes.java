package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.SimInterface;

/** Finds the processes that a frame reaches, as the channels of a real cluster do. */
record SimRoutes(SimRun sim) {
  /** Sends a frame to every running node process and observer, except those with the given id. */
  void sendToNodes(SimInterface from, int exceptId, Frame frame, long atNs) {
    for (int i = 0; i < sim.processes().size(); i++) {
      SimNode process = sim.processes().get(i);
      if (process.id() != exceptId
          && !process.isEnded()
          && sim.builds().canReach(from, process.endpoint())) {
        sim.network().send(from, process.endpoint(), frame, atNs);
      }
    }
  }

  /** Sends a client's frame either to every node process or to the observer. */
  void sendIngress(SimInterface from, Frame frame, boolean isToObserver) {
    for (SimNode process : sim.processes()) {
      if (process.isObserver() == isToObserver
          && !process.isEnded()
          && sim.builds().canReach(from, process.endpoint())) {
        sim.network().send(from, process.endpoint(), frame, sim.nowNs());
      }
    }
  }

  void sendToWatchdogs(SimInterface from, Frame frame, long atNs) {
    for (int i = 0; i < sim.watchdogs().size(); i++) {
      if (sim.builds().canReach(from, sim.watchdogs().get(i).endpoint())) {
        sim.network().send(from, sim.watchdogs().get(i).endpoint(), frame, atNs);
      }
    }
  }
}
