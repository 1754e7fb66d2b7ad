package io.hotpair.engine.cli;

import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.internal.watchdog.WatchdogErrors;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.engine.process.Lifetime;
import io.hotpair.engine.process.ProcessLog;
import java.io.PrintWriter;

/** The watchdog of one pair, or of one component, from its start to its end. */
final class ServingWatchdog implements Server {
  static final String NAME = "watchdog";

  private final String title;
  private final WatchdogSettings settings;
  private final RunningWatchdog.Launcher launcher;
  private final OperatorDecisions decisions;
  private final Lifetime lifetime;
  private final PrintWriter out;

  /** With decisions that are carried out once it runs. */
  ServingWatchdog(
      String title,
      WatchdogSettings settings,
      RunningWatchdog.Launcher launcher,
      OperatorDecisions decisions,
      Lifetime lifetime,
      PrintWriter out) {
    this.title = title;
    this.settings = settings;
    this.launcher = launcher;
    this.decisions = decisions;
    this.lifetime = lifetime;
    this.out = out;
  }

  @Override
  public String title() {
    return title;
  }

  @Override
  public Throwable serve() throws Exception {
    try (ProcessLog log = ProcessLog.open(settings.all(), NAME)) {
      Throwable failure = serve(log);
      log.end(failure == null ? null : OneLineErrors.describe(failure));
      return failure;
    }
  }

  private Throwable serve(ProcessLog log) throws Exception {
    WatchdogErrors errors = new WatchdogErrors(log.events(), lifetime::fail);
    try (RunningWatchdog watchdog = launcher.launch(settings, log.events(), errors)) {
      log.events().event("serving", "counters", watchdog.driverDirectory());
      StartLine.print(out, NAME, settings.all(), "view " + watchdog.view().version());
      decisions.carryOut(watchdog, lifetime, out);
      return lifetime.await();
    }
  }
}
