package io.hotpair.engine.operator.commands;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.Host;
import java.io.PrintWriter;
import java.nio.file.Path;

/** Prints the line that announces the start of a node or a watchdog. */
final class StartLine {
  private StartLine() {}

  static void print(PrintWriter out, String name, Settings settings, String what) {
    out.println(
        "hotpair "
            + name
            + " of '"
            + settings.get(Setting.CLUSTER)
            + "' runs, pid "
            + ProcessHandle.current().pid()
            + ": "
            + what
            + ", "
            + Host.of(settings).topology()
            + ", directory "
            + Path.of(settings.get(Setting.DIR)).toAbsolutePath().normalize());
    out.flush();
  }
}
