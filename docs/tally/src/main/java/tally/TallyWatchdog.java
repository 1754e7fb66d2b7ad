package tally;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.watchdog.Watchdog;

/** Runs the watchdog, which decides which node is primary. */
final class TallyWatchdog {
  public static void main(String[] arguments) throws InterruptedException {
    try (Watchdog watchdog = Watchdog.launch(Settings.defaults())) {
      System.out.println("the watchdog is running, in " + watchdog.view());
      Thread.currentThread().join(); // until it is killed
    }
  }
}
