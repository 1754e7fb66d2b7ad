package io.hotpair.benchmarks.meter;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.watchdog.Watchdog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * A pair with the headline workload's client and subscriber, all of which the caller drives. Uses
 * only the public API, so that it also runs on an older build.
 */
final class DrivenCluster implements AutoCloseable {
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

  /** A cluster is not polled while the other build starts, which must not look like a fault. */
  private static final String PATIENCE_US = "60000000";

  final Replica primary;
  final Replica standby;
  final HotpairClient client;
  final StreamFollower subscriber;

  /** The latest first. */
  private final List<AutoCloseable> opened = new ArrayList<>();

  private final List<IntSupplier> parties = new ArrayList<>();

  DrivenCluster(Meter.Setup setup, AnswerListener listener) {
    try {
      Settings settings = withDriver(settingsOf(setup), setup);
      Path directory = setup.directory();
      own(
          Watchdog.launch(
              in(directory, "watchdog", settings).with("hotpair.register.create", "true")));
      Replica first = launch(in(directory, "node-0", settings).with("hotpair.node.id", "0"));
      Replica second = launch(in(directory, "node-1", settings).with("hotpair.node.id", "1"));
      await("the pair", () -> first.status().isRedundant() && second.status().isRedundant());
      primary = first.role() == ReplicaRole.PRIMARY ? first : second;
      standby = first.role() == ReplicaRole.PRIMARY ? second : first;

      client =
          own(
              HotpairClient.connect(
                  new ClientContext()
                      .settings(settings)
                      .listener(listener)
                      .owner(1, output -> {})));
      parties.add(client::poll);
      await("the session", client::isOpen);
      subscriber =
          own(
              StreamFollower.follow(
                  new FollowerContext()
                      .settings(settings)
                      .streamName("executions")
                      .listener(output -> {})));
      parties.add(subscriber::poll);
      await("the subscription", subscriber::isConnected);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private static Settings settingsOf(Meter.Setup setup) {
    return Settings.defaults()
        .with("hotpair.channel", setup.channel())
        // One thread drives the cluster, and would spin while another fsyncs.
        .with("hotpair.durability", "forced-when-alone")
        .with("hotpair.port.base", Integer.toString(setup.portBase()))
        .with("hotpair.aeron.dir", setup.memory().toString())
        .with("hotpair.mtu", "1408")
        .with("hotpair.warm.up", "off")
        .with("hotpair.snapshot.replay.records", "0")
        .with("hotpair.heartbeat.interval.us", "10000")
        .with("hotpair.patience.floor.us", PATIENCE_US)
        .with("hotpair.patience.ceiling.us", PATIENCE_US)
        .with("hotpair.patience.start.ms", "120000")
        .with("hotpair.session.timeout.ms", "120000")
        .with("hotpair.progress.timeout.ms", "120000");
  }

  /** IPC needs one driver for all parties. That driver is not on an order's path. */
  private Settings withDriver(Settings settings, Meter.Setup setup) {
    if (!setup.channel().equals("ipc")) {
      return settings;
    }
    String directory = setup.memory().resolve("driver").toString();
    own(
        MediaDriver.launch(
            new MediaDriver.Context()
                .aeronDirectoryName(directory)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new SleepingMillisIdleStrategy(1))));
    return settings.with("hotpair.driver", "external").with("hotpair.aeron.dir", directory);
  }

  private static Settings in(Path directory, String name, Settings settings) {
    return settings.with("hotpair.dir", directory.resolve(name).toString());
  }

  private Replica launch(Settings settings) {
    Replica node =
        own(
            Replica.launch(
                new ReplicaContext()
                    .settings(settings)
                    .service(new OrderBookService())
                    .drivenByCaller()));
    parties.add(node::doWork);
    return node;
  }

  private <T extends AutoCloseable> T own(T part) {
    opened.add(0, part);
    return part;
  }

  /** Runs one duty cycle of each party. */
  int poll() {
    int work = 0;
    for (int i = 0; i < parties.size(); i++) {
      work += parties.get(i).getAsInt();
    }
    return work;
  }

  /** Drives all parties until a condition holds. */
  void await(String what, BooleanSupplier condition) {
    long deadlineNs = System.nanoTime() + TIMEOUT_NS;
    while (!condition.getAsBoolean()) {
      if (poll() == 0) {
        LockSupport.parkNanos(10_000);
      }
      if (System.nanoTime() - deadlineNs > 0) {
        throw new IllegalStateException("waited a minute for " + what);
      }
    }
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(opened);
  }
}
