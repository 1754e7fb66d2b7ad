package io.hotpair.engine.operator.shadow;

import com.sun.management.ThreadMXBean;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.process.standalone.Effects;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.sbe.RecordKind;
import java.lang.management.ManagementFactory;
import java.util.function.Supplier;

/**
 * Runs one build of a service in a replica's state machine, and keeps the result of the last
 * record.
 */
final class ShadowBuild {
  /**
   * A placeholder for a service version, which means "use the version that is recorded in the
   * journal".
   */
  static final int RECORDED = -1;

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final int newestRules;
  private final int rules;
  private final ReplicatedService service;
  private final ReplicatedState state;
  private final RecordFlyweight record = new RecordFlyweight();
  private final RecordPlayer player = new RecordPlayer(record);
  private final Effects effects = new Effects();
  private long tookNs;
  private long allocatedBytes;

  ShadowBuild(ReplicatedService service, int sessionWindow, int rules, Supplier<SkipTable> skips) {
    this.service = service;
    this.rules = rules;
    newestRules = service.rulesVersion();
    state = new ReplicatedState(service, effects, sessionWindow);
    state.skipping(skips);
  }

  void discard() {
    ServiceInstances.discard(service);
  }

  void restore(SnapshotFile snapshot, String cluster) {
    snapshot.requireOf(cluster, state.serviceName());
    snapshot.restore(state);
    changeRules();
  }

  private void changeRules() {
    RuleVersions recorded = state.rules();
    if (rules != RECORDED) {
      state.onRules(new RuleVersions(recorded.hotpair(), rules));
    } else if (recorded.service() > newestRules) {
      throw new IllegalStateException(
          "the cluster uses service version "
              + recorded.service()
              + ", but this build supports only up to "
              + newestRules);
    }
  }

  /** Applies a record, and measures its effects, duration and allocations. */
  void apply(RecordFlyweight next) {
    record.wrap(next.buffer(), next.offset(), next.length());
    effects.clear();
    long bytes = threads.getCurrentThreadAllocatedBytes();
    long beginNs = System.nanoTime();
    player.apply(state);
    tookNs = System.nanoTime() - beginNs;
    allocatedBytes = threads.getCurrentThreadAllocatedBytes() - bytes;
    if (record.kind() == RecordKind.RULES) {
      changeRules();
    }
  }

  /** Returns the session with the given id, or null if there is none. */
  Session session(long sessionId) {
    return state.session(sessionId);
  }

  Effects effects() {
    return effects;
  }

  long digest() {
    return state.digest();
  }

  long tookNs() {
    return tookNs;
  }

  long allocatedBytes() {
    return allocatedBytes;
  }
}
