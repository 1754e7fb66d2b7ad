package io.hotpair.benchmarks.system;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Places a Hotpair cluster on other hosts. A duty thread gets a core to itself if its process has
 * another core for the remaining threads.
 */
record HostsTestbed(Hosts hosts, Settings cluster) implements Testbed {
  /** The cores of the duty threads, in the order in which they are assigned. */
  private static final List<Setting> PINS = List.of(Setting.CPU_SEQUENCER, Setting.CPU_APPLY);

  @Override
  public String address(String process) {
    return hosts.address(process);
  }

  @Override
  public Settings adapt(String process, Settings settings) {
    Settings placed =
        settings
            .with(Setting.NODES, "0=" + address(Site.nameOf(0)) + ",1=" + address(Site.nameOf(1)))
            .with(Setting.WATCHDOGS, watchdogs(settings))
            .with(Setting.INTERFACE, address(process));
    if (process.equals(CLIENT)) {
      return placed;
    }
    for (Setting directory : List.of(Setting.DIR, Setting.AERON_DIR)) {
      placed = placed.with(directory, hosts.pathOf(Path.of(settings.get(directory))));
    }
    List<Integer> busy = hosts.cores(process).busy(dutyThreads(process)).numbers();
    for (int i = 0; i < busy.size(); i++) {
      placed = placed.with(PINS.get(i), busy.get(i));
    }
    return placed;
  }

  private int dutyThreads(String process) {
    return PairObserver.nodeOf(process) < 0 ? 0 : HotpairSystem.dutyThreadsOf(cluster);
  }

  @Override
  public List<String> command(String process, List<String> arguments) {
    List<String> wrapper =
        new ArrayList<>(hosts.cores(process).rest(dutyThreads(process)).prefix());
    wrapper.addAll(List.of("env", HotpairSystem.warmUpVariable()));
    return ChildJava.command(wrapper, JavaCommand.MAIN_CLASS, arguments);
  }
}
