package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.storage.DigestFile;
import io.hotpair.engine.internal.storage.MismatchFile;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.StoredDigest;
import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.lab.simulator.storage.SimFiles;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.SkipTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Installs a changed service on a node, and checks that its replay differs exactly when it should,
 * and has changed nothing by then (S9). Also plays the operator after a mismatch.
 */
final class ReplayChecks {
  private static final Path DIGESTS = SimFiles.ROOT.resolve("DIGESTS");

  /** The share of launches that find digests of other histories. */
  private static final double WITH_FOREIGN_DIGESTS = 0.3;

  /** No record of the simulator's service causes this many calls. */
  private static final int UNUSED_CALL = 1_000;

  private final SimRun sim;
  private final SimNode node;
  private @Nullable Change change;
  private long firstChanged = Long.MAX_VALUE;

  /** A build that answers the operations from one record to another differently. */
  private record Change(long from, long to, boolean isOtherBuild, SimDisk before) {}

  ReplayChecks(SimRun sim, SimNode node) {
    this.sim = sim;
    this.node = node;
  }

  /** Changes the service of the stopped node. A changed library does not count as another build. */
  void install(long from, long to, boolean isOtherBuild) {
    sim.event(node.name(), "gets a service that changes the records # to #", from, to);
    firstChanged = from;
    change = new Change(from, to, isOtherBuild, node.disk().remains(false));
  }

  /** A heartbeat can carry a changed digest before the replay reaches the next stored one. */
  boolean mayHaveChanged(long sequence) {
    return sequence >= firstChanged;
  }

  boolean isInstalled() {
    return change != null;
  }

  boolean isOtherBuild() {
    return change != null && change.isOtherBuild();
  }

  SimService applyTo(SimService service) {
    if (change != null) {
      service.changeResults(change.from(), change.to());
    }
    return service;
  }

  /**
   * Sometimes adds the digests that an abandoned history can leave behind. Each differs from the
   * node's own in one mark of its history, and the replay must pass over it. Runs seldom produce
   * them, and never with only one mark that differs.
   */
  void beforeReplay(SkipTable skips) {
    SimDisk disk = node.disk();
    SimRandom random = new SimRandom(Mix.of(sim.nowNs(), node.endpoint()));
    if (change != null || disk.isCorrupt() || !random.happens(WITH_FOREIGN_DIGESTS)) {
      return;
    }
    Limit unthinned = Capacities.PRODUCTION.get(Capacity.STORED_DIGESTS);
    DigestFile file = new DigestFile(disk.inspect(), SimFiles.ROOT, unthinned);
    try {
      List<StoredDigest> own = file.entries().stream().filter(it -> isOwn(it, skips)).toList();
      if (!own.isEmpty()) {
        file.append(foreignTwinOf(own.get(own.size() - 1), skips, random));
        sim.reach(Situation.FOREIGN_DIGEST);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isOwn(StoredDigest digest, SkipTable skips) {
    long sequence = digest.sequence();
    return sequence >= node.disk().first()
        && sequence <= node.disk().last()
        && digest.epoch() == recordAt(sequence).epoch()
        && digest.history()
            == StoredDigest.historyOf(sequence, recordAt(sequence).timestampNs(), skips);
  }

  private StoredDigest foreignTwinOf(StoredDigest own, SkipTable skips, SimRandom random) {
    long sequence = own.sequence();
    long epoch = own.epoch();
    long timestampNs = recordAt(sequence).timestampNs();
    switch (random.below(3)) {
      case 0 -> epoch = Long.MAX_VALUE;
      case 1 -> timestampNs++;
      default -> skips = skips.with(List.of(new SkipTable.Skip(epoch, sequence, UNUSED_CALL)));
    }
    int history = StoredDigest.historyOf(sequence, timestampNs, skips);
    return new StoredDigest(sequence, ~own.digest(), epoch, history);
  }

  private RecordFlyweight recordAt(long sequence) {
    byte[] bytes = node.disk().bytes(sequence);
    return new RecordFlyweight().wrap(new UnsafeBuffer(bytes), 0, bytes.length);
  }

  /** A changed service would spoil a snapshot, and its failed proof would set good ones aside. */
  void onSnapshotInstance() {
    if (node.pipeline().isReplayUnconfirmed()) {
      sim.fail(violation("begins a snapshot or a proof before its replay is confirmed"));
    }
  }

  void afterDutyCycle() {
    if (change == null) {
      return;
    }
    if (node.disk().first() > change.before().last()) {
      change = null; // the primary's snapshot has replaced the records
    } else {
      require(!node.pipeline().sharedRole().isAnswering(), "serves with a changed service");
    }
  }

  /** Handles a node that has stopped at a mismatch. */
  void onMismatch() {
    if (change != null) {
      requireUnchanged(change.before(), node.disk());
      sim.reach(Situation.CHANGED_SERVICE);
      change = null; // the operator goes back to the earlier build
      return;
    }
    require(sim.checks().hasHadFlippedBit(node.id()), "finds a mismatch in an unchanged service");
    accept();
  }

  private void requireUnchanged(SimDisk before, SimDisk now) {
    if (now.first() > before.last()) {
      return; // the primary's snapshot was installed in the same step
    }
    require(now.last() <= before.last(), "has extended its journal before a mismatch");
    require(
        sequencesOf(before).containsAll(sequencesOf(now)),
        "has stored a snapshot before a mismatch");
    require(
        now.inspect().length(DIGESTS) == before.inspect().length(DIGESTS),
        "has stored a digest before a mismatch");
    SimDisk outputs = now.outputs();
    for (long at = outputs.first(); at <= before.outputs().last(); at++) {
      require(
          at <= outputs.last() && outputs.digest(at) == before.outputs().digest(at),
          "has overwritten an output before a mismatch");
    }
  }

  private static List<Long> sequencesOf(SimDisk disk) {
    return disk.snapshots().stream().map(SnapshotStore.Entry::sequence).toList();
  }

  /** Runs {@code hotpair accept-replay}. Only the stored digests were wrong. */
  private void accept() {
    sim.event("operator", "accepts the replay of " + node.name());
    MismatchFile file = new MismatchFile(node.disk().inspect(), SimFiles.ROOT);
    try {
      file.accept(file.read().orElseThrow(), "a bit was flipped");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void require(boolean condition, String otherwise) {
    if (!condition) {
      throw violation(otherwise);
    }
  }

  private Violation violation(String what) {
    return new Violation("replays-are-compared", node.name() + " " + what);
  }
}
