package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.LastSeen;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** An in-memory register that keeps the history of its views. */
public final class MemoryRegister implements Register {
  static final long CLUSTER_ID = 7;
  static final long ID = 1;
  private static final long ORIGIN_MS = Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();

  private final SortedSet<Integer> nodeIds;
  private final List<View> history = new ArrayList<>();
  private final Map<Integer, LastSeen> seen = new HashMap<>();
  private List<Member> former = List.of();
  private ClusterMetadata metadata = ClusterMetadata.NEW;
  private SplittableRandom random = new SplittableRandom(1);
  long clusterId = CLUSTER_ID;
  private long id = ID;
  private boolean isMoved;
  boolean isCreatedAtOrigin = true;
  long wallClockMs = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

  public MemoryRegister(Integer... nodeIds) {
    this.nodeIds = new TreeSet<>(List.of(nodeIds));
    history.add(View.NONE);
  }

  @Override
  public String cluster() {
    return "test";
  }

  @Override
  public SortedSet<Integer> nodeIds() {
    return nodeIds;
  }

  @Override
  public View read() {
    return history.get(history.size() - 1);
  }

  @Override
  public List<Member> former() {
    return former;
  }

  @Override
  public void forgetFormer() {
    former = List.of();
  }

  @Override
  public boolean compareAndSet(long expectedVersion, View next, List<Member> nextFormer) {
    if (next.version() <= expectedVersion) {
      throw new IllegalArgumentException("version must rise: " + next);
    }
    if (read().version() != expectedVersion) {
      return false;
    }
    history.add(next);
    former = nextFormer;
    return true;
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
      long clusterId,
      View view,
      List<Member> nextFormer,
      ClusterMetadata nextMetadata) {
    id = nextId;
    this.clusterId = clusterId;
    isMoved = false;
    history.add(view);
    former = nextFormer;
    metadata = nextMetadata;
  }

  /** Returns an empty register to replace this one. */
  MemoryRegister lost() {
    MemoryRegister empty = new MemoryRegister(nodeIds.toArray(Integer[]::new));
    empty.isMoved = true;
    empty.id = 0;
    return empty.seeded(id + history.size());
  }

  /** Seeds the random numbers, so that different registers draw different values. */
  public MemoryRegister seeded(long seed) {
    random = new SplittableRandom(seed);
    return this;
  }

  @Override
  public int draw() {
    return random.nextInt(Integer.MAX_VALUE);
  }

  @Override
  public long wallClockMs() {
    // A cluster that begins at the clock's origin has the epochs 1, 2 and so on.
    return isCreatedAtOrigin && read().version() == 0 ? ORIGIN_MS + 1 : wallClockMs;
  }

  @Override
  public ClusterMetadata metadata() {
    return metadata;
  }

  @Override
  public void keep(ClusterMetadata next) {
    metadata = next;
  }

  @Override
  public LastSeen lastSeen(int nodeId) {
    return seen.getOrDefault(nodeId, LastSeen.NOTHING);
  }

  @Override
  public void note(int nodeId, LastSeen now) {
    seen.put(nodeId, now);
  }

  /** Returns an independent copy, as if the file had been opened in another location. */
  public MemoryRegister copiedElsewhere() {
    MemoryRegister copy = new MemoryRegister(nodeIds.toArray(Integer[]::new));
    copy.history.addAll(history);
    copy.former = former;
    copy.metadata = metadata;
    copy.seen.putAll(seen);
    copy.id = id;
    copy.isMoved = true;
    return copy;
  }

  /** A backup of the file, to be restored in place: nothing shows that it is a copy. */
  MemoryRegister backup() {
    MemoryRegister copy = copiedElsewhere();
    copy.isMoved = false;
    return copy;
  }

  /** Adds a configured node. Call this between two runs of the watchdog. */
  void list(int nodeId) {
    nodeIds.add(nodeId);
  }

  List<View> history() {
    return history;
  }
}
