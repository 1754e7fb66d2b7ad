package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.testing.Await;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;

/** A test fixture that runs a watchdog and two nodes as real processes. Not thread-safe. */
public final class ProcessPair implements AutoCloseable {

  private static final long END_TIMEOUT_MS = 60_000;

  private final Settings settings;
  private final Site site;
  private final ProcessFleet fleet;
  private final PairObserver observer;

  /** Prepares the cluster without starting it. */
  public ProcessPair(Path directory, Settings changed) throws IOException {
    this(directory, changed, Testbed.LOOPBACK);
  }

  public ProcessPair(Path directory, Settings changed, Testbed testbed) throws IOException {
    settings =
        changed
            .with(Setting.IDLE, "wait")
            .with(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US)
            .with(Setting.PORT_BASE, FreePorts.findBase());
    site = Site.ofPair(Optional.of(directory), settings, testbed);
    fleet = site.newFleet();
    observer = new PairObserver(site.pair());
  }

  public void startAll() {
    site.processes().forEach(fleet::start);
    await("the pair is fully redundant", observer::isFullyRedundant);
  }

  /** Returns the settings, including the chosen ports. */
  public Settings settings() {
    return settings;
  }

  public Site site() {
    return site;
  }

  /** Returns the {@code hotpair.dir} of the watchdog or a node. */
  public Path directoryOf(String name) {
    return site.pair().directoryOf(name);
  }

  public ProcessFleet fleet() {
    return fleet;
  }

  PairObserver observer() {
    return observer;
  }

  public void await(String what, Callable<Boolean> check) {
    await(what, check, () -> {});
  }

  /** Polls the event logs and runs {@code meanwhile} until the check passes. */
  public void await(String what, Callable<Boolean> check, Runnable meanwhile) {
    Await.PROCESSES.until(
        () -> what + state(),
        () -> {
          observer.poll();
          meanwhile.run();
        },
        check);
  }

  /** Describes the state of each process for a failure message. */
  private String state() {
    StringBuilder text = new StringBuilder();
    for (ChildProcess process : fleet.all()) {
      text.append('\n')
          .append(process.name())
          .append(process.isAlive() ? " is running: " : " exited with " + process.exitCode() + ": ")
          .append(process.lastLine());
    }
    return text.toString();
  }

  /** Kills all remaining processes, and waits for them to exit. */
  @Override
  public void close() throws InterruptedException {
    fleet.destroyAll();
    for (ChildProcess process : fleet.all()) {
      assertTrue(process.awaitEnd(END_TIMEOUT_MS), process.name() + " is dead");
    }
  }
}
