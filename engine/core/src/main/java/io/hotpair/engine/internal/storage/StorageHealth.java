package io.hotpair.engine.internal.storage;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.counters.NodeCounters;
import io.hotpair.engine.internal.status.ProcessState;
import io.hotpair.journal.disk.Shortage;
import io.hotpair.journal.writer.SegmentedJournal;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reports failures of background storage work that do not stop the node. A failure shows as an
 * event, a notice and a counter. Thread-safe.
 */
final class StorageHealth {
  static final String SNAPSHOT_NOTICE = "snapshot";
  private static final String UNPROVEN_NOTICE = "snapshotUnproven";
  private static final String CORRUPTION_NOTICE = "corrupt";

  /** Background work other than snapshots. */
  enum Task {
    JOURNAL_RETENTION(
        NoticeCode.RETENTION_FAILED,
        "retention",
        "Old snapshots or journal segments could not be deleted or archived",
        "The node keeps serving and retries, but its disk fills up. Check hotpair.dir and"
            + " hotpair.retention.archive.dir. After a BootstrapMethodError, restart this node."),
    OUTPUT_RETENTION(
        NoticeCode.RETENTION_FAILED,
        "retention.outputs",
        "Old outputs could not be deleted",
        "The node keeps serving and retries, but its disk fills up. Check hotpair.dir."),
    JOURNAL_PREALLOCATION(
        NoticeCode.PREALLOCATION_FAILED,
        "preallocation",
        "The journal's next segment could not be created",
        Task.PREALLOCATION_ADVICE),
    OUTPUT_PREALLOCATION(
        NoticeCode.PREALLOCATION_FAILED,
        "preallocation.outputs",
        "The output log's next segment could not be created",
        Task.PREALLOCATION_ADVICE);

    private static final String PREALLOCATION_ADVICE =
        "The node keeps serving and retries. It stops if this still fails when the current segment"
            + " is full. Check hotpair.dir and the limit on open files.";

    private final NoticeCode code;
    private final String notice;
    private final String state;
    private final String advice;

    Task(NoticeCode code, String notice, String state, String advice) {
      this.code = code;
      this.notice = notice;
      this.state = state;
      this.advice = advice;
    }
  }

  private final AdapterLog log;
  private final Path directory;
  private final Set<Task> failing = ConcurrentHashMap.newKeySet();
  private final AtomicLong snapshotFailures = new AtomicLong();
  private volatile boolean isSnapshotFailing;

  StorageHealth(AdapterLog log, Path directory) {
    this.directory = directory;
    this.log = log;
    // An earlier launch may have raised the notice in the same log.
    log.notices().clear(ProcessState.FAILED_PROOF_NOTICE);
    log.notices().clear(UNPROVEN_NOTICE);
  }

  void onProven() {
    log.notices().clear(ProcessState.FAILED_PROOF_NOTICE);
    log.notices().clear(UNPROVEN_NOTICE);
  }

  void onProofWaived() {
    log.notices()
        .raise(
            NoticeCode.SNAPSHOT_UNPROVEN,
            UNPROVEN_NOTICE,
            "The node lacks the memory to prove that the service restores its snapshots. By default it then keeps its whole journal, so its disk will fill. Override onInstanceDiscarded, and release in it whatever refers to the instance's state. Or give the JVM 4 times the size of the state, plus the heap in use at launch. Then restart one node at a time.");
  }

  void onSnapshotFailed(String why) {
    snapshotFailures.incrementAndGet();
    isSnapshotFailing = true;
    log.notices()
        .raise(
            NoticeCode.SNAPSHOT_FAILED,
            SNAPSHOT_NOTICE,
            "No snapshot could be taken: "
                + why
                + Shortage.explain(directory, why)
                + ". The node keeps serving and retries. Its journal grows until a"
                + " snapshot succeeds. Fix the cause, then run 'hotpair snapshot' on this host.");
  }

  void onProofFailed(String why, boolean lackedMemory, boolean isPruned) {
    String fix =
        lackedMemory
            ? "Check that readSnapshot reads its lengths and counts correctly. If it does, give the JVM 4 times the size of the state, plus the heap in use at launch. "
            : "Make writeSnapshot and readSnapshot cover the whole state, and check that the service is deterministic ('hotpair check'). ";
    String remedy =
        isPruned
            ? "Restart only the standby with the fixed build. If it diverges, do NOT restart the"
                + " primary: the journal is already pruned, and state that the snapshots lack would"
                + " be LOST. See 'When the service cannot restore its snapshots' in docs/storage.md."
            : "Then restart one node at a time with the fixed build.";
    snapshotFailures.incrementAndGet();
    isSnapshotFailing = true;
    log.notices().clear(SNAPSHOT_NOTICE);
    log.notices()
        .raise(
            NoticeCode.SNAPSHOT_FAILED,
            ProcessState.FAILED_PROOF_NOTICE,
            "The service's snapshots do not restore its state: "
                + why
                + ". The node keeps serving, but no longer prunes its journal, so its disk WILL"
                + " FILL. "
                + fix
                + remedy);
  }

  void onSnapshotTaken() {
    isSnapshotFailing = false;
    log.notices().clear(ProcessState.FAILED_PROOF_NOTICE);
    log.notices().clear(SNAPSHOT_NOTICE);
  }

  /**
   * Reports a failed task. Repeated failures are reported only once, because some tasks run ten
   * times a second.
   */
  void onFailed(Task task, String why) {
    if (failing.add(task)) {
      log.event("storageTaskFailed", "task", task.notice, "message", why);
      log.notices()
          .raise(
              task.code,
              task.notice,
              task.state + ": " + why + Shortage.explain(directory, why) + ". " + task.advice);
    }
  }

  void onSucceeded(Task task) {
    if (failing.remove(task)) {
      log.notices().clear(task.notice);
    }
  }

  /** Runs a journal's maintenance, and reports whether its next segment could be created. */
  void maintain(SegmentedJournal journal, Task preallocation) {
    journal.maintain();
    Exception failure = journal.preallocationFailure();
    if (failure == null) {
      onSucceeded(preallocation);
    } else {
      onFailed(preallocation, failure.toString());
    }
  }

  /**
   * Raises the notice about a corrupt file, for a node that can keep serving without that file.
   *
   * @param corruption the error that was found, or null to clear the notice.
   */
  void onCorruption(RuntimeException corruption) {
    if (corruption == null) {
      log.notices().clear(CORRUPTION_NOTICE);
      return;
    }
    log.notices()
        .raise(
            NoticeCode.STORAGE_CORRUPT,
            CORRUPTION_NOTICE,
            "A file of this node is corrupt, and a restart may fail. The node keeps serving until"
                + " another node has taken over, and then stops for repair. Make sure that the"
                + " other node and the watchdog are running. Cause: "
                + corruption.getMessage());
  }

  /** Publishes the counters. Allocates nothing. */
  void show(NodeCounters counters) {
    counters.storageFailures(snapshotFailures.get(), isSnapshotFailing, failing.size());
  }
}
