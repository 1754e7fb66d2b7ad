package io.hotpair.engine.recovery;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.backup.BackupContext;
import io.hotpair.engine.backup.BackupException;
import io.hotpair.engine.backup.BackupListener;
import io.hotpair.engine.backup.BackupResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The cluster's current backup directory. */
final class Backups {
  private final Cluster cluster;
  private Path directory;
  private long lastSequence;

  Backups(Cluster cluster) {
    this.cluster = cluster;
    useNewDirectory();
  }

  Path directory() {
    return directory;
  }

  void useNewDirectory() {
    directory = cluster.newPath("backup");
    lastSequence = 0;
  }

  /** A backup that contains lost records cannot be continued. */
  void onLossAfter(long sequence) {
    if (lastSequence > sequence) {
      useNewDirectory();
    }
  }

  /** Runs {@code backup --follow} until it has a record. Returns the end of the backup. */
  long follow(NodeHost source, long sequence) throws InterruptedException {
    CompletableFuture<BackupResult> reached = new CompletableFuture<>();
    BackupListener listener =
        new BackupListener() {
          @Override
          public void onCompleted(BackupResult result) {
            if (result.lastSequence() >= sequence) {
              reached.complete(result);
            }
          }
        };
    try (Backup backup = Backup.open(context(source).listener(listener))) {
      CompletableFuture<BackupResult> stopped =
          reached
              .orTimeout(Cluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
              .whenComplete((result, timeout) -> backup.stop());
      while (!stopped.isDone()) {
        try {
          backup.follow(Duration.ofMillis(20));
        } catch (BackupException e) {
          if (!isGap(e)) {
            throw e;
          }
        }
      }
      lastSequence = stopped.join().lastSequence();
    }
    return lastSequence;
  }

  /** Runs a single backup, which also copies the newest snapshot. */
  void runOnce(NodeHost source) throws IOException {
    try (Backup backup = Backup.open(context(source))) {
      lastSequence = cluster.awaitValue("a backup succeeds", () -> attempt(backup)).lastSequence();
    }
  }

  private static Optional<BackupResult> attempt(Backup backup) {
    try {
      return Optional.of(backup.run().get(0));
    } catch (BackupException e) {
      if (!e.isRetriable() && !isGap(e)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** A walk prunes between its backups. The next run continues after the gap. */
  private static boolean isGap(BackupException e) {
    return e.getMessage().contains("has a new gap");
  }

  private BackupContext context(NodeHost source) {
    return new BackupContext().settings(source.settings()).to(directory).maxBytesPerSecond(0);
  }
}
