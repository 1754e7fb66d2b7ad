package io.hotpair.engine.recovery;

import io.hotpair.engine.config.ThreadingMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.agrona.CloseHelper;

/** A cluster with its traffic and its procedures. */
record Site(Cluster cluster, Traffic traffic, Procedures procedures) implements AutoCloseable {
  /** Starts no process yet. The cluster has the name of its directory. */
  static Site open(Path root, int portBase, int weekends, ThreadingMode threads, long seed)
      throws IOException {
    Files.createDirectories(root);
    Cluster cluster = new Cluster(root, portBase, new ClusterClock(weekends), threads);
    Traffic traffic = new Traffic(cluster);
    return new Site(cluster, traffic, new Procedures(cluster, traffic, new Random(seed)));
  }

  void create() throws IOException {
    procedures.createCluster();
    traffic.runUntilBatched();
    traffic.check();
  }

  /** Takes a step, and checks the cluster. */
  void take(Variant variant) throws IOException, InterruptedException {
    variant.step().run(procedures, variant);
    traffic.check();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(traffic, cluster);
  }
}
