package io.hotpair.engine.internal.storage;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.node.DivergentHistoryException;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.RepairTrigger;
import io.hotpair.engine.kernel.node.pipeline.ReplayMismatchException;
import io.hotpair.engine.kernel.outputs.HeldOutputs;
import io.hotpair.engine.kernel.state.CorruptSnapshotException;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Replaces a node's corrupt files with another node's data (B3). The corrupt files are moved aside
 * only during a launch, and only after {@link PeerSearch} has confirmed that the cluster is serving
 * without this node. If a running node finds corruption, it writes the file {@value #REQUEST_NAME},
 * which makes the next launch do the repair.
 */
public final class StorageRepair {
  static final String REQUEST_NAME = "REPAIR";

  /** The first line of a repair request file if the node cannot run without the corrupt data. */
  private static final String FATAL = "fatal\n";

  private static final long MAX_SILENCE_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long ROUND_NS = TimeUnit.SECONDS.toNanos(3);
  private static final String NOTICE = "repaired";

  /** What derives from the journal, and is therefore set aside with it. */
  private static final List<String> DERIVED =
      List.of(SnapshotStore.DIRECTORY_NAME, NodeStorage.OUTPUTS_NAME, DigestFile.NAME);

  private final StoragePlan plan;
  private final StoragePort port;
  private final AdapterLog log;
  private final Path request;

  public StorageRepair(StoragePlan plan, StoragePort port) {
    this.plan = plan;
    this.port = port;
    log = plan.log();
    request = plan.directory().resolve(REQUEST_NAME);
  }

  /**
   * Opens the node's files. If the files are corrupt and another node is serving, moves them aside
   * and opens new, empty files.
   *
   * @throws JournalException if the files are corrupt and may be the only copy of the data.
   */
  public NodeStorage open() {
    readRequest().ifPresent(this::serveRequest);
    try {
      return new NodeStorage(plan, port);
    } catch (RuntimeException e) {
      if (!isCorruption(e)) {
        throw e;
      }
      if (!setAside(e.getMessage())) {
        throw onlyCopy(e.getMessage(), e);
      }
    }
    return new NodeStorage(plan, port);
  }

  /** Returns the rule that stops the running node when its files need a repair. */
  public static RepairTrigger trigger(Node node, NodeStorage files) {
    return new RepairTrigger(node.protocol(), files::corruption, MAX_SILENCE_NS, ROUND_NS);
  }

  /** Returns the failure to report. If it is corruption, asks the next launch for a repair. */
  public Throwable onFailure(Throwable error) {
    if (error instanceof ReplayMismatchException mismatch) {
      return new ReplayMismatches(plan, port).onMismatch(mismatch);
    }
    if (error instanceof HeldOutputs.OverflowException) {
      return new RepairNeededException(error, false); // the next replay suffices, so no request
    }
    if (error instanceof DivergentHistoryException divergence) {
      try {
        new AbandonedHistory(plan, port).leave(divergence, DERIVED);
      } catch (IOException | RuntimeException e) {
        error.addSuppressed(e); // the next launch finds the divergence again
      }
    }
    Throwable failure = isCorruption(error) ? new RepairNeededException(error, true) : error;
    if (failure instanceof RepairNeededException needed) {
      String cause = needed.getCause().getMessage();
      log.event("repairNeeded", "message", cause);
      try {
        port.disk().replace(request, (needed.isFatal() ? FATAL : "") + cause);
      } catch (IOException e) {
        // Reported as an ordinary failure: a relaunch without the request would only fail again.
        return new JournalException(cause + ". Also, " + request + " cannot be written: " + e, e);
      }
    }
    return failure;
  }

  private static boolean isCorruption(Throwable error) {
    return error instanceof CorruptSnapshotException
        || (error instanceof JournalException journal && journal.isCorruption());
  }

  private Optional<String> readRequest() {
    if (!port.disk().exists(request)) {
      return Optional.empty();
    }
    try {
      return Optional.of(port.disk().readText(request));
    } catch (IOException e) {
      throw new JournalException(request + " cannot be read: " + e, e);
    }
  }

  /**
   * Handles the repair request that the node's previous run left. The request is deleted even if no
   * repair is possible, so that the node starts normally once an operator has restored its files.
   */
  private void serveRequest(String text) {
    boolean isFatal = text.startsWith(FATAL);
    String cause = isFatal ? text.substring(FATAL.length()) : text;
    boolean isSetAside = setAside(cause);
    try {
      port.disk().delete(request);
    } catch (IOException e) {
      throw new JournalException(request + " cannot be deleted: " + e, e);
    }
    if (isFatal && !isSetAside) {
      throw onlyCopy(cause, null);
    }
  }

  private boolean setAside(String cause) {
    Optional<Path> kept = port.setAsideIfPeerServes(DERIVED);
    kept.ifPresent(path -> {
      log.event("repairing", "keptIn", path.toString(), "message", cause);
      log.notices()
          .report(
              NoticeCode.STORAGE_REPAIRED,
              NOTICE,
              "This node's files were corrupt, so it copies the primary's data. Nothing is"
                  + " lost. Check its disk. The old files are in "
                  + path
                  + ". Cause: "
                  + cause);
    });
    return kept.isPresent();
  }

  private JournalException onlyCopy(String cause, Throwable source) {
    return new JournalException(
        NoticeCode.STORAGE_CORRUPT.message(
            "The files in "
                + plan.directory()
                + " are corrupt, and may be the only copy of committed operations: no other node"
                + " was found serving. This node has stopped, and no data was changed. Start the"
                + " watchdog and the other node. When that node serves, start this node again and"
                + " it repairs itself. Cause: "
                + cause),
        source);
  }
}
