package io.hotpair.engine.internal.storage;

import io.hotpair.engine.internal.adapter.RepairAdapter;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.host.OtherClusters;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.node.membership.RepairProbe;
import io.hotpair.journal.directory.Membership;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.streams.ControlListener;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Runs a {@link RepairProbe} on the network, on the thread that launches the replica. */
final class PeerSearch {
  /**
   * How long to search for a serving node. This timeout is longer than a newly started watchdog
   * waits for a member's first heartbeat.
   */
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

  private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private final ReplicaPlan plan;
  private final ReplicaSettings settings;
  private final HostProcess process;
  private final MediaDriverLauncher driver;

  PeerSearch(ReplicaPlan plan, MediaDriverLauncher driver) {
    this.driver = driver;
    this.plan = plan;
    settings = plan.settings();
    process = plan.threading().process();
  }

  /**
   * Returns whether the cluster is serving without this node. The caller must hold the lock on this
   * node's directory.
   */
  boolean isPeerServing() {
    Membership membership = Membership.open(settings.directory);
    if (membership.clusterId() == ClusterId.UNKNOWN) {
      // without an id, any cluster on the network could be mistaken for this node's cluster
      return false;
    }
    ClusterId cluster = new ClusterId(new OtherClusters(plan.log()));
    cluster.set(membership.clusterId());
    RepairProbe probe =
        new RepairProbe(
            settings.nodeId, membership.registerId(), membership.version(), storedView());
    if (process != null) {
      ControlListener listener = process.call(() -> listen(probe, cluster));
      try {
        return await(
            probe,
            () -> {
              // Only running replicas invoke the shared driver, and there may be none.
              process.call(driver::invoke);
              listener.poll();
            });
      } finally {
        process.call(() -> {
          listener.close();
          return null;
        });
      }
    }
    try (ControlListener listener = listen(probe, cluster)) {
      return await(
          probe,
          () -> {
            driver.invoke();
            listener.poll();
          });
    }
  }

  private StoredView storedView() {
    try (StoredViewFile file = StoredViewFile.open(settings.directory)) {
      return file.found();
    }
  }

  private ControlListener listen(RepairProbe probe, ClusterId cluster) {
    return new ControlListener(
        driver.aeron(),
        settings.host.topology(),
        settings.nodeId,
        new RepairAdapter(probe),
        cluster);
  }

  private static boolean await(RepairProbe probe, Runnable poll) {
    long startNs = System.nanoTime();
    while (probe.finding() == RepairProbe.Finding.NONE
        && System.nanoTime() - startNs < TIMEOUT_NS
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(IDLE_NS);
      poll.run();
    }
    return probe.finding() == RepairProbe.Finding.PEER_SERVES;
  }
}
