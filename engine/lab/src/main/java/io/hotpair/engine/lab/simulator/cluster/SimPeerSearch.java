package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.adapter.RepairAdapter;
import io.hotpair.engine.kernel.node.membership.RepairProbe;
import io.hotpair.engine.lab.simulator.network.StreamType;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.message.ControlAdapter;
import io.hotpair.transport.message.FrameReceiver;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the production {@link RepairProbe} on the simulated network. A real launch blocks during the
 * search. A simulated launch cannot, so it ends with {@link Pending}, and is repeated once the
 * result is known.
 */
final class SimPeerSearch {
  private static final long SEARCH_NS = 200_000_000;
  private static final int POLL_LIMIT = 64;

  private final SimRun sim;
  private final SimNode node;
  private @Nullable Search search;

  private record Search(SimDisk disk, RepairProbe probe, FrameReceiver receiver, long endNs) {}

  /** Ends a launch that has started a search. */
  static final class Pending extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  SimPeerSearch(SimRun sim, SimNode node) {
    this.sim = sim;
    this.node = node;
  }

  /** Returns the result of the finished search, or else starts a search. */
  boolean isPeerServing() {
    if (search == null) {
      begin(node.disk());
      throw new Pending();
    }
    return search.probe().finding() == RepairProbe.Finding.PEER_SERVES;
  }

  private void begin(SimDisk disk) {
    sim.network().restart(node.endpoint(), sim.nowNs());
    ClusterId cluster = new ClusterId((other, source) -> {});
    RepairProbe probe =
        new RepairProbe(node.id(), disk.registerId(), disk.ownVersion(), disk.kept().view());
    if (disk.clusterId() != ClusterId.UNKNOWN) {
      cluster.set(disk.clusterId());
    }
    FrameReceiver receiver =
        FrameReceiver.of(new ControlAdapter(new RepairAdapter(probe), sim.rejections(), cluster));
    search = new Search(disk, probe, receiver, sim.nowNs() + SEARCH_NS);
  }

  /** Advances the search. Returns true while the launch must wait for it. */
  boolean poll() {
    if (search == null || search.disk() != node.disk()) {
      forget();
      return false;
    }
    FrameReceiver receiver = search.receiver();
    for (StreamType stream : List.of(StreamType.CONTROL, StreamType.ACKS)) {
      sim.network()
          .poll(
              node.endpoint(),
              stream,
              POLL_LIMIT,
              sim.nowNs(),
              frame -> receiver.receive(frame.clusterId(), frame.buffer()));
    }
    return search.probe().finding() == RepairProbe.Finding.NONE && sim.nowNs() < search.endNs();
  }

  /** Discards the result, which is valid for only one launch. */
  void forget() {
    search = null;
  }
}
