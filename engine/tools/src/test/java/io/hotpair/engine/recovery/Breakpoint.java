package io.hotpair.engine.recovery;

import io.hotpair.engine.recovery.Variant.Moment;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.JournalReader;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Holds the first thread of a replica that reaches a moment, so that no fault comes too late. */
final class Breakpoint {
  private final NodeHost host;
  private final Moment moment;
  private final Thread walker = Thread.currentThread();
  private final AtomicBoolean isReached = new AtomicBoolean();
  private final CompletableFuture<Boolean> survives = new CompletableFuture<>();

  Breakpoint(NodeHost host, Moment moment) {
    this.host = host;
    this.moment = moment;
  }

  /** Looks at the replica's files between two of its duty cycles. */
  void onDutyCycle() {
    if (!isReached() && isInFiles() && isReached.compareAndSet(false, true)) {
      survives.join();
    }
  }

  private boolean isInFiles() {
    return switch (moment) {
      case EMPTIED -> host.isRunning();
      case TRANSFER -> !host.snapshotFiles(".part-").isEmpty();
      case COPY -> host.snapshotFiles(".outputs-").stream().anyMatch(Breakpoint::hasOutputs);
      case RESTORE, WRITE -> false;
    };
  }

  private static boolean hasOutputs(Path copies) {
    try {
      JournalReader reader = JournalReader.open(copies);
      return reader.lastSequence() >= reader.firstSequence();
    } catch (JournalException e) {
      return false; // Another thread is still creating the log.
    }
  }

  /** Ignores the walk's own thread, on which a starting replica restores its own snapshot. */
  void onCallback(Moment now) {
    boolean isDue = now == moment && !Thread.currentThread().equals(walker);
    if (isDue && isReached.compareAndSet(false, true) && !survives.join()) {
      throw new CancellationException("the process was killed");
    }
  }

  boolean isReached() {
    return isReached.get();
  }

  /** A replica that is held in its service still takes part in the protocol. */
  boolean isInService() {
    return moment == Moment.RESTORE || moment == Moment.WRITE;
  }

  void resume() {
    survives.complete(true);
  }

  /** Ends the held callback, because its process ends. */
  void abort() {
    survives.complete(false);
  }
}
