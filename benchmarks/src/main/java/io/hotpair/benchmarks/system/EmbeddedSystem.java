package io.hotpair.benchmarks.system;

import com.sun.management.ThreadMXBean;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalLong;
import org.agrona.CloseHelper;

/** A pair whose primary is embedded in the client's process. */
record EmbeddedSystem(HotpairSystem pair, boolean isAlone) implements BenchSystem {

  /**
   * A long failure-detection timeout. The load generator runs a garbage collection before it
   * starts, which also pauses the embedded primary.
   */
  static final long FAILURE_TIMEOUT_US = 2_000_000;

  @Override
  public String name() {
    return pair.name() + (isAlone ? " embedded, alone" : " embedded");
  }

  @Override
  public Map<String, String> settings() {
    Map<String, String> shown = pair.settings();
    shown.put("processes", "watchdog, node, client with the primary in it");
    return shown;
  }

  @Override
  public RunningSystem start(Scratch scratch) {
    Running running = new Running(scratch, pair.site(scratch));
    running.launch();
    if (isAlone) {
      running.leaveAlone();
    }
    return running;
  }

  private static final class Running extends HotpairProcesses {
    private static final int OWN_ID = 0;
    private static final int OTHER_ID = 1;
    private static final String DUTY_THREADS = ".*hotpair-(sequencing|apply).*";

    private Replica replica;

    Running(Scratch scratch, Site site) {
      super(scratch, site);
    }

    @Override
    void startAll() {
      fleet.start(Site.WATCHDOG);
      start(OTHER_ID);
      Settings own = site.settingsOf(Site.nameOf(OWN_ID));
      ServiceKind service = ServiceKind.of(own);
      replica =
          Replica.launch(
              new ReplicaContext()
                  .settings(own)
                  .serviceFactory(service::newService)
                  .warmUpGenerator(service.warmUpGenerator(own)));
    }

    void leaveAlone() {
      node(OTHER_ID).kill();
      try {
        await(
            "the other node's removal from the view",
            START_TIMEOUT_S,
            () -> members() == 1,
            () -> {});
      } catch (RuntimeException e) {
        close();
        throw e;
      }
    }

    @Override
    public boolean isFullyRedundant() {
      return replica.role() == ReplicaRole.PRIMARY && members() == 2;
    }

    /** The embedded replica has no event log, and a node that was killed never becomes warm. */
    @Override
    public boolean isWarm() {
      boolean isAlone = members() == 1 && !node(OTHER_ID).isAlive();
      return replica.status().isWarm() && (isAlone || isWarm(OTHER_ID));
    }

    @Override
    public LoadTarget connect(LoadTarget.AnswerSink sink) {
      return new EmbeddedTarget(replica, sink);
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
    public void close() {
      super.close();
      CloseHelper.close(replica);
    }
  }
}
