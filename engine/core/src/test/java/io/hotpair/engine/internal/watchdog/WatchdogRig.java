package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.driver.ThreadingMode;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.concurrent.AgentInvoker;

/** A watchdog that the test's thread drives, with a new register. */
final class WatchdogRig implements AutoCloseable {
  final EventLog log;
  final MediaDriverLauncher driver;
  RunningWatchdog watchdog;
  private AgentInvoker turns;
  private final List<Throwable> errors = new ArrayList<>();
  private final Settings settings;
  private final Consumer<WatchdogTimings> timings;

  /** Creates the rig. The consumer can set timings that have no setting. */
  WatchdogRig(Settings settings, Consumer<WatchdogTimings> timings) throws IOException {
    this.settings = settings.with(Setting.CLUSTER, "demo");
    this.timings = timings;
    log = EventLog.open(directory().resolve("events.jsonl"), "watchdog");
    driver = MediaDriverLauncher.launch(driverContext("watchdog-test"));
    start(true);
  }

  private Path directory() {
    return Path.of(settings.get(Setting.DIR));
  }

  private void start(boolean create) {
    WatchdogSettings read = read(settings.with(Setting.REGISTER_CREATE, create));
    FileRegister register = RunningWatchdog.openRegister(read);
    RunningWatchdog.rehearse(read, log);
    WatchdogAgent agent =
        new WatchdogAgent(read, log, errors::add, driver, register, WatchdogAgent.Placement.ALONE);
    RunningWatchdog.logStart(log, register);
    turns = new AgentInvoker(errors::add, null, agent);
    turns.start();
    watchdog = new RunningWatchdog(agent, driver, turns);
  }

  /** Runs one duty cycle. Returns 0 if the watchdog may idle. */
  int turn() {
    return turns.invoke();
  }

  MediaDriverContext driverContext(String name) {
    return new MediaDriverContext()
        .name(name)
        .threadingMode(ThreadingMode.INVOKER)
        .errorHandler(errors::add);
  }

  /** Launches another watchdog in the rig's directory, with its own thread and media driver. */
  RunningWatchdog launch(boolean create) {
    return launch(settings.with(Setting.REGISTER_CREATE, create));
  }

  RunningWatchdog launch(Settings other) {
    return RunningWatchdog.launch(read(other), log, errors::add);
  }

  private WatchdogSettings read(Settings given) {
    WatchdogSettings read = WatchdogSettings.read(given);
    timings.accept(read.timings());
    return read;
  }

  void restart() {
    watchdog.close();
    start(false);
  }

  /** Returns the value of one of the watchdog's counters, or -1 if there is no such counter. */
  long counter(String label) {
    long[] value = {-1};
    driver
        .aeron()
        .countersReader()
        .forEach((counterId, typeId, key, text) -> {
          if (text.equals("hotpair watchdog: " + label)) {
            value[0] = driver.aeron().countersReader().getCounterValue(counterId);
          }
        });
    return value[0];
  }

  @Override
  public void close() {
    watchdog.close();
    driver.close();
    log.close();
    assertEquals(List.of(), errors);
  }
}
