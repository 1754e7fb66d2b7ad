package io.hotpair.benchmarks.system;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.lab.harness.Site;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A baseline of two processes that only journal and forward each operation. It uses the same
 * channels, media driver, threads and client as Hotpair. With three hops, the second process
 * answers. With four hops, the first process answers after the second has acknowledged.
 */
record FloorSystem(Settings pair, CorePlacement cores, int hops) implements BenchSystem {
  /** The id of the process that receives clients' operations. */
  static final int FIRST = 0;

  /** The id of the process that the first process forwards to. */
  static final int SECOND = 1;

  @Override
  public String name() {
    return "floor-" + hops;
  }

  @Override
  public Map<String, String> settings() {
    Map<String, String> shown = new LinkedHashMap<>();
    shown.put("processes", "2, client");
    shown.put("cores", cores.toString());
    shown.put("jvm", ChildJava.options());
    shown.put("hops", Integer.toString(hops));
    for (Setting setting : List.of(Setting.CHANNEL, Setting.THREADS, Setting.IDLE)) {
      shown.put(setting.key(), pair.get(setting));
    }
    return shown;
  }

  @Override
  public RunningSystem start(Scratch scratch) {
    Settings shared = HotpairSystem.in(scratch, pair);
    ProcessFleet.Commands commands =
        (name, isFirst) ->
            ChildJava.command(
                FloorNode.class, hops, store(scratch, shared, PairObserver.nodeOf(name)));
    List<String> names = List.of(Site.nameOf(FIRST), Site.nameOf(SECOND));
    return new RunningSystem(scratch, names, commands, sink -> HotpairClients.connect(shared, sink))
        .launch();
  }

  private Path store(Scratch scratch, Settings shared, int nodeId) {
    String name = "floor-" + nodeId;
    Path file = scratch.directory().resolve(name + ".properties");
    try {
      shared
          .with(Setting.NODE_ID, nodeId)
          .with(Setting.DIR, scratch.directory().resolve(name))
          .with(Setting.CPU_SEQUENCER, cores.coreOf(nodeId))
          .store(file);
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
