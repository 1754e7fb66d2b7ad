package io.hotpair.benchmarks.trace;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.server.Lifetime;
import io.hotpair.engine.process.server.ProcessLog;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import java.io.IOException;
import java.nio.file.Path;

/** Runs a node like {@code hotpair node}, but records timestamps for each pipeline stage. */
public final class TracedNode {
  private TracedNode() {}

  /** Returns the file to which a node writes its timestamps on exit. */
  static Path file(Path directory) {
    return directory.resolve("stamps");
  }

  /**
   * Runs until standard input closes or a signal arrives. The third argument is the settings file.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Settings settings = Settings.load(Path.of(arguments[2]));
    Lifetime lifetime = new Lifetime(true);
    Stamps stamps = new Stamps();
    Throwable failure;
    System.gc(); // later, its pause could cause a failover
    try (ProcessLog log = ProcessLog.open(settings, "node-" + settings.get(Setting.NODE_ID));
        Replica replica =
            Replica.launch(
                new ReplicaContext()
                    .settings(settings)
                    .service(new StampingService(ServiceKind.of(settings).newService(), stamps))
                    .eventLog(log.events())
                    .failureHandler(lifetime::fail))) {
      failure = lifetime.awaitWithoutCollecting();
    }
    stamps.write(file(Path.of(settings.get(Setting.DIR))));
    if (failure != null) {
      failure.printStackTrace();
      System.exit(1);
    }
  }
}
