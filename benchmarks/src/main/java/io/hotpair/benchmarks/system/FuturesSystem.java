package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import java.util.Map;

/** A Hotpair cluster whose load comes through the futures client. */
public record FuturesSystem(HotpairSystem cluster) implements BenchSystem {
  @Override
  public String name() {
    return cluster.name() + " futures";
  }

  @Override
  public Map<String, String> settings() {
    return cluster.settings();
  }

  @Override
  public RunningSystem start(Scratch scratch) {
    Site site = cluster.site(scratch);
    return new HotpairProcesses(scratch, site) {
      @Override
      public LoadTarget connect(LoadTarget.AnswerSink sink) {
        return new FuturesTarget(site.clientSettings(), sink);
      }
    }.launch();
  }
}
