package io.hotpair.engine.internal.storage;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.journal.disk.Shortage;
import io.hotpair.journal.writer.SegmentedJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Writes a running node's files again if something deletes them. The node needs no peer for that,
 * so it also works for the only copy, and if a cleaner strikes on all hosts at once.
 */
public final class DeletedFiles implements Agent {
  private static final String NOTICE = "filesDeleted";
  private static final String FAILURE_NOTICE = "filesMissing";

  /** A deletion that is still in progress can make an attempt fail. */
  private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(2);

  /** A failed attempt may have copied gigabytes. */
  private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

  /** Once the node has closed a deleted file, its content is gone. */
  private static final int LAST_ATTEMPTS = 5;

  private final NodeStorage files;
  private final NodeDirectory membership;
  private final StoredViewFile view;
  private final HeldSnapshots snapshots;
  private final AdapterLog log;
  private final Path directory;
  private final NanoClock clock;
  private boolean isFailing;
  private boolean isReportDue;
  private long retryNs;

  public DeletedFiles(NodeStorage files, NodeDirectory membership, StoredViewFile view) {
    this.files = files;
    this.membership = membership;
    this.view = view;
    snapshots = new HeldSnapshots(files.snapshots().store);
    log = files.plan.log();
    directory = files.plan.directory();
    clock = files.port.clock();
    retryNs = clock.nanoTime();
  }

  @Override
  public int doWork() {
    if (clock.nanoTime() - retryNs < 0) {
      return 0;
    }
    try {
      // A deletion can still be in progress, so only a check that finds nothing ends a rewrite.
      boolean isAnyDeleted = rewrite(false);
      if (isAnyDeleted) {
        isAnyDeleted = rewrite(false);
      }
      if (!isAnyDeleted) {
        reportIfDue();
      }
      isFailing = false;
      Path lost = null;
      for (SegmentedJournal each : files.logs()) {
        if (lost == null) {
          lost = each.lostSegment();
        }
      }
      if (lost == null) {
        log.notices().clear(FAILURE_NOTICE);
      } else {
        raiseMissing("it no longer has the segment " + lost);
      }
    } catch (IOException | RuntimeException e) {
      if (!Thread.currentThread().isInterrupted()) { // An interrupt means shutdown.
        if (!isFailing) { // Another text would restart the notice's grace period.
          raiseMissing(e.getMessage() + Shortage.explain(directory, e));
        }
        retryNs = clock.nanoTime() + (isFailing ? RETRY_NS : 0);
        isFailing = true;
      }
    }
    return 0;
  }

  /** Returns whether any file was deleted. One log's failure must not hold the other up. */
  private boolean rewrite(boolean isLast) throws IOException {
    List<IOException> failures = new ArrayList<>();
    boolean isAnyDeleted = false;
    for (SegmentedJournal each : files.logs()) {
      try {
        isAnyDeleted |= onChecked(isLast ? each.rewriteDeletedFinally() : each.rewriteDeleted());
      } catch (IOException | RuntimeException e) {
        failures.add(new IOException(e.getMessage(), e));
      }
    }
    isAnyDeleted |= onChecked(snapshots.rewriteDeleted());
    if (!failures.isEmpty()) {
      throw failures.get(0); // the other files would vouch for records that are not there
    }
    isAnyDeleted |= onChecked(view.rewriteDeleted());
    return onChecked(membership.rewriteDeleted()) || isAnyDeleted;
  }

  private boolean onChecked(boolean wasDeleted) {
    if (wasDeleted) {
      isReportDue = true;
      membership.readLockAgain();
    }
    return wasDeleted;
  }

  private void reportIfDue() {
    if (isReportDue) {
      isReportDue = false;
      log.notices()
          .report(
              NoticeCode.FILES_DELETED,
              NOTICE,
              "Files in "
                  + directory
                  + " were deleted. The node has written them again, and keeps serving. Find and"
                  + " stop what deletes them.");
    }
  }

  private void raiseMissing(String why) {
    log.notices()
        .raise(
            NoticeCode.FILES_MISSING,
            FAILURE_NOTICE,
            "Files in "
                + directory
                + " were deleted, and the node cannot write them again: "
                + why
                + ". If it stops while no other node is hot, committed operations can be LOST. Fix"
                + " the disk. Or, while the other node is hot and has no such notice, restart this node with an empty"
                + " hotpair.dir.",
            GRACE_NS);
  }

  /** Saves what was deleted since the last check. Call this after the node's threads have ended. */
  public void finish() {
    for (int attempt = 0; attempt < LAST_ATTEMPTS; attempt++) {
      try {
        rewrite(true);
        reportIfDue();
        break;
      } catch (IOException | RuntimeException e) {
        raiseMissing(e.getMessage());
      }
    }
    snapshots.close();
  }

  @Override
  public String roleName() {
    return "hotpair-files";
  }
}
