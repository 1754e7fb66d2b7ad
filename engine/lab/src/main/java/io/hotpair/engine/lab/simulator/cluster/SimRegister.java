package io.hotpair.engine.lab.simulator.cluster;

import static java.util.stream.Collectors.toSet;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.LastSeen;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.views.NodeListRule;
import io.hotpair.engine.lab.simulator.base.CrashPoints;
import io.hotpair.engine.lab.simulator.base.SimClock;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.frame.ClusterId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A simulated register, in which a write takes effect at the end of its fsync. The watchdog may
 * crash during the fsync, or after it.
 */
public final class SimRegister implements Register {
  static final long FIRST_ID = 1;

  private final SimRandom random;
  private final SimRun sim;
  private final CrashPoints points;
  private final BugInjector injector;

  private final MetadataListener onMetadata;

  private final SortedSet<Integer> nodeIds = new TreeSet<>();
  private Entry entry = new Entry(View.NONE, List.of());
  private Entry lastEntry = entry;
  private Entry forgotten = entry;
  private ClusterMetadata metadata = ClusterMetadata.NEW;
  private final Map<Integer, LastSeen> seen = new HashMap<>();
  private final Map<Integer, LastSeen> seenOnDisk = new HashMap<>();
  private long id = FIRST_ID;
  private long clusterId = RunParameters.CLUSTER_ID;

  private boolean isMoved;

  /**
   * Is notified before each write of the cluster metadata. The {@code takenOver} view is null
   * unless the write is part of a takeover.
   */
  interface MetadataListener {
    void on(ClusterMetadata before, ClusterMetadata next, View takenOver);
  }

  /** Returns the register that results from opening a copy of the file in another location. */
  SimRegister copy() {
    SimRegister copy = created();
    copy.nodeIds.retainAll(nodeIds);
    copy.entry = entry;
    copy.lastEntry = entry;
    copy.forgotten = entry;
    copy.metadata = metadata;
    copy.seen.putAll(seen);
    copy.seenOnDisk.putAll(seen);
    copy.id = id;
    copy.clusterId = clusterId;
    copy.isMoved = !injector.injects(InjectedBug.TAKE_A_COPY_FOR_THE_REGISTER);
    return copy;
  }

  SimRegister(SimRun sim, SimRandom random, CrashPoints points, MetadataListener onMetadata) {
    this.sim = sim;
    this.random = random;
    this.points = points;
    this.onMetadata = onMetadata;
    injector = sim.injector();
    list(id -> true);
  }

  /** Changes the node list, unless that would remove a node that is still needed. */
  void list(IntPredicate isListed) {
    Set<Integer> next =
        IntStream.range(0, sim.parameters().nodes()).filter(isListed).boxed().collect(toSet());
    boolean isAllowed =
        injector.injects(InjectedBug.LEAVE_OUT_A_NODE_THAT_IS_NEEDED)
            || NodeListRule.missing(next, entry.view(), entry.former()).isEmpty();
    if (!next.equals(nodeIds) && isAllowed) {
      nodeIds.clear();
      nodeIds.addAll(next);
      // Both slots are rewritten.
      forgotten = entry;
      lastEntry = entry;
    }
  }

  @Override
  public String cluster() {
    return RunParameters.CLUSTER_NAME;
  }

  @Override
  public SortedSet<Integer> nodeIds() {
    return Collections.unmodifiableSortedSet(nodeIds);
  }

  @Override
  public View read() {
    return entry.view();
  }

  @Override
  public List<Member> former() {
    return injector.injects(InjectedBug.FORGET_THE_FORMER_MEMBERS) ? List.of() : entry.former();
  }

  @Override
  public boolean compareAndSet(long expectedVersion, View next, List<Member> former) {
    if (read().version() != expectedVersion) {
      return false;
    }
    points.awaitFsync();
    DiskBounds.onRegisterWrite(sim, next, former, metadata);
    sim.checks().onRegister(next);
    SiteChecks.onView(sim, nodeIds, read(), metadata.siteState(), next, metadata.siteState());
    lastEntry = entry;
    entry = new Entry(next, former);
    points.pass();
    return true;
  }

  @Override
  public void forgetFormer() {
    forgotten = entry;
    entry = new Entry(entry.view(), List.of());
  }

  @Override
  public long clusterId() {
    return clusterId;
  }

  @Override
  public long id() {
    return id;
  }

  @Override
  public boolean isMoved() {
    return isMoved;
  }

  @Override
  public void takeOver(
      long nextId,
      long nextClusterId,
      View view,
      List<Member> former,
      ClusterMetadata nextMetadata) {
    points.awaitFsync();
    if (view.version() > 0) {
      sim.checks().onRegister(view);
    }
    DiskBounds.onRegisterWrite(sim, view, former, nextMetadata);
    if (view.isForced() && view.version() == view.epoch()) {
      SiteChecks.onPromotion(sim, view, nextMetadata.siteState(), nextClusterId);
    }
    if (nextId == id) {
      SiteChecks.onView(sim, nodeIds, read(), metadata.siteState(), view, nextMetadata.siteState());
    }
    onMetadata.on(metadata, nextMetadata, view);
    entry = new Entry(view, former);
    lastEntry = entry;
    forgotten = entry;
    metadata = injector.stored(nextMetadata);
    id = nextId;
    clusterId = nextClusterId;
    isMoved = false;
    points.pass();
  }

  /** Returns the register of a watchdog that starts in an empty directory. */
  SimRegister lost() {
    SimRegister empty = created();
    empty.id = 0;
    empty.clusterId = ClusterId.UNKNOWN;
    empty.isMoved = true;
    return empty;
  }

  /** Returns the register of a new cluster. */
  SimRegister created() {
    return new SimRegister(sim, random, points, onMetadata);
  }

  @Override
  public int draw() {
    return injector.injects(InjectedBug.DRAW_THE_SAME_NUMBER_TWICE)
        ? 7
        : random.below(Integer.MAX_VALUE);
  }

  @Override
  public long wallClockMs() {
    return TimeUnit.NANOSECONDS.toMillis(SimClock.trueNs(sim.nowNs()));
  }

  @Override
  public ClusterMetadata metadata() {
    return metadata;
  }

  @Override
  public void keep(ClusterMetadata next) {
    points.awaitFsync();
    DiskBounds.onRegisterWrite(sim, read(), entry.former(), next);
    onMetadata.on(metadata, next, null);
    metadata = injector.stored(next);
    points.pass();
  }

  @Override
  public LastSeen lastSeen(int nodeId) {
    return injector.injects(InjectedBug.FORGET_WHAT_A_DIRECTORY_HAD)
        ? LastSeen.NOTHING
        : seen.getOrDefault(nodeId, LastSeen.NOTHING);
  }

  /**
   * Returns what the register has durably recorded about a node. Newer entries, which a power
   * failure of the watchdog's host would lose, are ignored.
   */
  LastSeen lastSeenOnDisk(int nodeId) {
    return seenOnDisk.getOrDefault(nodeId, LastSeen.NOTHING);
  }

  @Override
  public void note(int nodeId, LastSeen noted) {
    seenOnDisk.putAll(seen);
    seen.put(nodeId, noted);
  }

  /**
   * Handles a watchdog crash.
   *
   * @param comesBack whether the crash undoes the changes that were not fsynced.
   */
  void onCrash(boolean comesBack) {
    if (comesBack && forgotten.view().equals(read())) {
      entry = forgotten;
    }
    if (comesBack) {
      seen.clear();
      seen.putAll(seenOnDisk);
    }
  }

  /** Undoes the last write. */
  void loseLastWrite() {
    entry = lastEntry;
  }

  private record Entry(View view, List<Member> former) {}
}
