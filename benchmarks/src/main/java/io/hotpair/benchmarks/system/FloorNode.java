package io.hotpair.benchmarks.system;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.PinnedAgent;
import io.hotpair.engine.process.server.Lifetime;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.streams.NodeHandlers;
import io.hotpair.transport.streams.NodeTransport;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.IdleStrategy;

/** One process of the {@link FloorSystem} baseline. */
public final class FloorNode {
  private static final int LIMIT = 16;
  private static final String CLUSTER = "floor";

  private FloorNode() {}

  /**
   * Runs until standard input closes or a signal arrives.
   *
   * @param arguments the number of hops, and the settings file
   */
  public static void main(String[] arguments) throws InterruptedException {
    Settings settings = Settings.load(Path.of(arguments[1]));
    Lifetime lifetime = new Lifetime(true);
    int hops = Integer.parseInt(arguments[0]);
    AtomicBoolean isEnding = new AtomicBoolean();
    Thread thread =
        new Thread(
            () -> {
              PinnedAgent.pin(settings.getInt(Setting.CPU_SEQUENCER));
              relay(hops, settings, lifetime, isEnding);
            },
            "floor");
    thread.start();
    Throwable failure = lifetime.await();
    isEnding.set(true);
    thread.join();
    if (failure != null) {
      failure.printStackTrace();
      System.exit(1);
    }
  }

  private static void relay(
      int hops, Settings settings, Lifetime lifetime, AtomicBoolean isEnding) {
    Host host = Host.of(settings);
    int nodeId = settings.getInt(Setting.NODE_ID, FloorSystem.FIRST, FloorSystem.SECOND);
    try (ChronicleJournal journal =
            ChronicleJournal.open(
                new ChronicleJournal.Context()
                    .directory(Path.of(settings.get(Setting.DIR)))
                    .clusterName(CLUSTER)
                    .nodeId(nodeId));
        MediaDriverLauncher driver = host.driver().forOther("floor-" + nodeId, lifetime::fail)) {
      FloorRelay relay = new FloorRelay(nodeId, hops, journal);
      try (NodeTransport transport =
          new NodeTransport(
              driver,
              host.topology(),
              nodeId,
              new NodeHandlers(relay, relay, relay, relay),
              new FrameRejections(),
              ClusterId.common())) {
        relay.transport(transport);
        IdleStrategy idle = host.threads().idle().newStrategy(driver);
        while (!isEnding.get()) {
          int work = driver.invoke();
          work += transport.pollControl(LIMIT) + transport.pollRecords(LIMIT);
          work += transport.pollIngress(LIMIT) + relay.onDuty();
          idle.idle(work);
        }
      }
    } catch (RuntimeException e) {
      lifetime.fail(e);
    }
  }
}
