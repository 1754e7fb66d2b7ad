package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.engine.lab.simulator.service.SnapshotObserver;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.lab.simulator.storage.SimFiles;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks that one launch stores snapshots and prunes only as S3 and S6 allow. The production code's
 * idea of its proof counts for nothing here. This class sees only which service instance writes and
 * restores which file, what happens to that instance, and the directory and notices that result.
 */
final class ProofChecks {
  private static final Path SNAPSHOTS = SimFiles.ROOT.resolve(SnapshotStore.DIRECTORY_NAME);
  private static final Path OPEN_PROOF = SimFiles.ROOT.resolve("PROOF");
  private static final Pattern STORED = Pattern.compile("s(\\d+)-e\\d+");
  private static final Pattern DRAFT = Pattern.compile("\\.tmp-" + STORED);
  private static final int LATEST_FAULTY_OPERATION = 100;

  private final SimRun sim;
  private final SimNode node;
  private final Notices notices;
  private final ProofObstacle obstacle;
  private final long faultyOperation;
  private FailedProof remembered;

  /** A failure of this turn, which a crash may still make the node forget, or null. */
  private FailedProof fresh;

  private Path lastOpened;
  private Instance lastWriter;

  /** The latest instance that has restored a draft of this launch, or null. */
  private Instance tested;

  /** The service version for which a proof with operations has passed, or 0. */
  private int finalVersion;

  private enum Health {
    SOUND,
    /** The state is wrong, but the node may not have compared a digest yet. */
    DIVERGED,
    FAILED
  }

  ProofChecks(SimRun sim, SimNode node, Notices notices) {
    this.sim = sim;
    this.node = node;
    this.notices = notices;
    SimRandom random = new SimRandom(Mix.of(node.id(), sim.nowNs()));
    obstacle = ProofObstacle.draw(sim, random);
    faultyOperation = random.scaled(1, LATEST_FAULTY_OPERATION);
    remembered = FailedProof.read(node.disk());
  }

  /** Watches an instance for snapshots, and gives it this launch's fault. */
  void observe(SimService service) {
    service.observe(new Instance(service));
    if (obstacle == ProofObstacle.WRONG_STATE) {
      service.spoilSnapshots();
    } else if (obstacle == ProofObstacle.RESTORE_FILLS_HEAP) {
      service.fillHeapAfterRestore();
    }
  }

  private final class Instance implements SnapshotObserver {
    private final SimService service;
    private Health health = Health.SOUND;
    private int writtenVersion;
    private int restoredVersion;
    private long restoredAt;
    private long operations;

    Instance(SimService service) {
      this.service = service;
    }

    @Override
    public void onWriting(int serviceVersion) {
      writtenVersion = serviceVersion;
      lastWriter = this;
    }

    @Override
    public void onRestored() {
      restoredAt = sequenceOf(lastOpened, DRAFT);
      if (restoredAt > 0) {
        require(lastWriter != this, "tests a snapshot in the instance that has written it");
        restoredVersion = lastWriter.writtenVersion;
        onTestBegun(this);
      }
    }

    @Override
    public boolean survives(long sequence) {
      if (restoredAt == 0 || health != Health.SOUND) {
        return true;
      }
      if (++operations == 1 && !obstacle.failsEveryRestore()) {
        remember(FailedProof.NONE);
      }
      if (operations >= faultyOperation && obstacle == ProofObstacle.THROWS_LATER) {
        onLateFailure();
      } else if (operations >= faultyOperation
          && obstacle == ProofObstacle.DIVERGES_LATER
          && sequence >= node.configuration().digestInterval()) {
        service.flipBit();
        health = Health.DIVERGED;
      }
      return health != Health.FAILED;
    }
  }

  private void onTestBegun(Instance instance) {
    int version = instance.restoredVersion;
    // A released service would leak each further instance. A user's service frees its instances.
    require(
        version != finalVersion || sim.userService().isPresent(),
        "repeats the proof of service version " + version);
    if (tested != null && tested.restoredVersion != version) {
      sim.reach(Situation.PROOF_OF_NEXT_VERSION);
    }
    tested = instance;
    if (obstacle.failsEveryRestore()) {
      instance.health = Health.FAILED;
      remember(new FailedProof(version, 0));
    } else if (!remembered.needsOperations(version)) {
      remember(FailedProof.NONE);
    }
  }

  private void onLateFailure() {
    tested.health = Health.FAILED;
    fresh = new FailedProof(tested.restoredVersion, tested.restoredAt);
    if (node.disk().snapshots().stream().anyMatch(it -> it.sequence() >= tested.restoredAt)) {
      sim.reach(Situation.PROOF_FAILED_AFTER_PASS);
    }
  }

  private void remember(FailedProof failure) {
    if (!failure.equals(remembered)) {
      remembered = failure;
      failure.write(node.disk());
    }
  }

  /** Handles the report of a differing digest, and returns whether this launch has caused it. */
  boolean explainsDivergence() {
    if (tested != null && tested.health == Health.DIVERGED) {
      onLateFailure();
    }
    return obstacle == ProofObstacle.DIVERGES_LATER && tested != null;
  }

  /** Called when a snapshot was not taken, which may void a pass. */
  void onSnapshotFailed() {
    finalVersion = 0;
  }

  boolean isHeapSmall() {
    return obstacle == ProofObstacle.SMALL_HEAP;
  }

  /** Returns whether this launch has a reason not to take a snapshot. */
  boolean explainsFailure(String message) {
    // After an earlier launch's failure, a test without operations does not count.
    return obstacle != ProofObstacle.NONE
        || ((sim.parameters().has(Fault.FAULTY_SNAPSHOTS)
                || sim.checks().hasHadFlippedBit(node.id()))
            && message.contains("waits for operations"));
  }

  /** Returns whether the directory has a proof that has begun or failed, and not passed. */
  boolean isOpen() {
    return node.disk().inspect().exists(OPEN_PROOF);
  }

  void onOpened(Path file) {
    if (node.isOnSnapshotThread()) {
      lastOpened = file;
    }
  }

  void onRenamed(Path from, Path to) {
    long sequence = sequenceOf(from, DRAFT);
    if (sequence > 0 && node.isUp()) {
      onStored(sequence);
    } else if (fresh != null && to.equals(OPEN_PROOF)) {
      remember(fresh);
    }
  }

  /**
   * A node may delete a snapshot without a proof if an installed one has superseded it, or to make
   * room, if its journal leads there.
   */
  void onDeleted(Path path, boolean lacksRoom) {
    long sequence = sequenceOf(path, STORED);
    if (node.isUp()
        && sequence > 0
        && sequence + 1 >= node.journal().firstSequence()
        && !(lacksRoom && hasStartBefore(sequence))) {
      onPruning("deletes the snapshot " + path.getFileName());
    }
  }

  private boolean hasStartBefore(long sequence) {
    long needed = node.journal().firstSequence() - 1;
    return needed == 0
        || node.disk().snapshots().stream()
            .anyMatch(it -> it.sequence() >= needed && it.sequence() < sequence);
  }

  /** Returns the record in the name of a file in the snapshot directory, or 0 for another file. */
  private static long sequenceOf(Path file, Pattern name) {
    Matcher matcher = name.matcher(file.getFileName().toString());
    return SNAPSHOTS.equals(file.getParent()) && matcher.matches()
        ? Long.parseLong(matcher.group(1))
        : 0;
  }

  private void onStored(long sequence) {
    if (!node.isOnSnapshotThread()) {
      sim.reach(Situation.LAST_SNAPSHOT);
      requirePass("stores a snapshot at its shutdown", liveVersion(), sequence);
      return;
    }
    require(lastWriter.health == Health.SOUND, "stores a state that differs from the live state");
    requirePass("stores a snapshot", lastWriter.writtenVersion, sequence);
    if (lastWriter == tested && tested.operations > 0) {
      finalVersion = tested.restoredVersion;
    }
    if (lastWriter.writtenVersion != liveVersion()) {
      sim.reach(Situation.UPGRADE_DURING_SNAPSHOT);
    }
  }

  void onPruning(String action) {
    requirePass(action, liveVersion(), node.pipeline().applied());
  }

  /** Returns whether the snapshot that was stored last is of the service version in force. */
  boolean isLastSnapshotCurrent() {
    return lastWriter.writtenVersion == liveVersion();
  }

  private int liveVersion() {
    return node.pipeline().replicated().rules().service();
  }

  private void requirePass(String action, int version, long reached) {
    if (isHeapSmall()) {
      require(remembered.version() != version, action + " under a waiver, after a failure");
      require(isRaised(NoticeCode.SNAPSHOT_UNPROVEN), action + " without SNAPSHOT_UNPROVEN");
    } else if (tested == null || tested.restoredVersion != version) {
      require(false, action + " without a proof for service version " + version);
    } else {
      require(tested.health != Health.FAILED, action + " after a failed proof");
      require(
          !remembered.needsOperations(version) || hasOperation(tested.restoredAt + 1, reached),
          action + " after a failure, though no operation has followed the new test");
    }
    remember(FailedProof.NONE);
  }

  /** A record that is already pruned may have been an operation. */
  private boolean hasOperation(long from, long to) {
    SimDisk disk = node.disk();
    RecordFlyweight record = new RecordFlyweight();
    return from < disk.first()
        || LongStream.rangeClosed(from, to)
            .mapToObj(disk::bytes)
            .map(bytes -> record.wrap(new UnsafeBuffer(bytes), 0, bytes.length).kind())
            .anyMatch(RecordKind.OPERATION::equals);
  }

  /**
   * Checks the consequences of a failure in the snapshot thread's last turn.
   *
   * @param isDiskHealthy whether the node has been able to change its files.
   */
  void afterTurn(boolean isDiskHealthy) {
    FailedProof failure = fresh;
    fresh = null;
    if (failure == null || !isDiskHealthy) {
      return;
    }
    require(isRaised(NoticeCode.SNAPSHOT_FAILED), "fails a proof without SNAPSHOT_FAILED");
    require(isOpen(), "has not stored that its proof has failed");
    remember(failure);
    // A joining replica would get any snapshot that stays in the directory.
    node.disk().snapshots().forEach(it -> requireTrusted("keeps", it.sequence()));
  }

  void onStartedFrom(long snapshot) {
    requireTrusted("starts from", snapshot);
  }

  private void requireTrusted(String action, long snapshot) {
    require(
        !remembered.rulesOut(snapshot, node.disk()),
        action + " the snapshot of record " + snapshot + ", whose proof has failed");
  }

  private boolean isRaised(NoticeCode code) {
    notices.tell(System.nanoTime()); // these notices are due at once, whatever the real time
    return notices.current().stream().anyMatch(notice -> notice.code() == code);
  }

  private void require(boolean condition, String otherwise) {
    if (!condition) {
      sim.fail(new Violation("snapshots-are-proven", node.name() + " " + otherwise));
    }
  }
}
