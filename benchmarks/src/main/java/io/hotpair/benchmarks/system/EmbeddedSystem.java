package io.hotpair.benchmarks.system;

import com.sun.management.ThreadMXBean;
import io.hotpair.benchmarks.process.CorePlacement;
import io.hotpair.benchmarks.process.Scratch;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.drill.ChildProcess;
import io.hotpair.engine.drill.DrillSite;
import io.hotpair.engine.load.LoadTarget;
import io.hotpair.engine.process.ServiceKind;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.agrona.CloseHelper;

/** A pair of which the client embeds the primary. */
record EmbeddedSystem(HotpairSystem pair, Settings own, CorePlacement cores, boolean isAlone)
    implements BenchSystem {
  private static final long START_TIMEOUT_S = 60;

  /** A load collects its heap before it begins, and here the primary stands still meanwhile. */
  private static final long PATIENCE_US = 2_000_000;

  EmbeddedSystem {
    if (!own.isGiven(Setting.PATIENCE_FLOOR_US)) {
      own = own.with(Setting.PATIENCE_FLOOR_US, PATIENCE_US);
    }
  }

  @Override
  public String name() {
    return pair.name() + (isAlone ? " embedded, alone" : " embedded");
  }

  @Override
  public Map<String, String> settings() {
    Map<String, String> shown = new LinkedHashMap<>(pair.settings());
    shown.put("processes", "watchdog, node, client with the primary in it");
    shown.put(Setting.PATIENCE_FLOOR_US.key(), own.get(Setting.PATIENCE_FLOOR_US));
    return shown;
  }

  @Override
  public RunningSystem start(Scratch scratch) {
    Settings settings = HotpairSystem.in(scratch, own);
    Running running = new Running(new HotpairProcesses(scratch, settings, null, cores, null));
    try {
      running.awaitWhole(START_TIMEOUT_S);
      if (isAlone) {
        running.leaveAlone();
      }
      return running;
    } catch (RuntimeException e) {
      running.close();
      throw e;
    }
  }

  /** One that runs. */
  private static final class Running implements RunningSystem {
    private static final int OWN_ID = 0;
    private static final int OTHER_ID = 1;
    private static final String DUTY_THREADS = ".*hotpair-(sequencing|apply).*";

    private final HotpairProcesses others;
    private final Replica replica;

    Running(HotpairProcesses others) {
      this.others = others;
      others.start(DrillSite.WATCHDOG);
      others.start(DrillSite.nameOf(OTHER_ID));
      Settings own = others.settings(OWN_ID);
      ServiceKind service = ServiceKind.of(own);
      replica =
          Replica.launch(new ReplicaContext().settings(own).serviceFactory(service::newService));
    }

    void leaveAlone() {
      others.node(OTHER_ID).kill();
      RunningSystem.await(
          "the other node's leaving the view",
          START_TIMEOUT_S,
          List.of(),
          () -> others.members() == 1);
    }

    @Override
    public boolean isWhole() {
      return replica.role() == ReplicaRole.PRIMARY && others.members() == 2;
    }

    @Override
    public LoadTarget connect(LoadTarget.AnswerSink sink) {
      return new EmbeddedTarget(replica, sink);
    }

    @Override
    public List<ChildProcess> processes() {
      return others.processes();
    }

    @Override
    public OptionalLong allocatedBytes() {
      ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
      return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
          .filter(thread -> thread != null && thread.getThreadName().matches(DUTY_THREADS))
          .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.getThreadId()))
          .reduce(Long::sum);
    }

    @Override
    public int leader() {
      return others.leader();
    }

    @Override
    public ChildProcess node(int nodeId) {
      return others.node(nodeId);
    }

    @Override
    public void close() {
      others.close();
      CloseHelper.close(replica);
    }
  }
}
