package io.hotpair.engine.backup;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.manifest.BackupFile;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.manifest.BackupManifest;
import io.hotpair.journal.manifest.BackupManifests;
import io.hotpair.journal.manifest.BackupSelection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the restore point that a context asks for in the backup of one cluster. */
final class PointChoice {
  private PointChoice() {}

  static RestorePoint choose(
      RestoreContext context, Path backup, String clusterName, Consumer<String> onWarning)
      throws IOException {
    Predicate<BackupFile> isNeeded =
        file -> !(file instanceof BackupFile.Snapshot it) || it.sequence() < context.snapshotBefore;
    BackupSelection selection;
    try {
      selection = BackupSelection.of(backup, isNeeded);
    } catch (JournalException e) {
      return fromEarlierManifest(context, backup, clusterName).orElseThrow(() -> e);
    }
    BackupManifest manifest = selection.manifest();
    requireName(context, backup, manifest, clusterName);
    if (context.isToEnd()) {
      for (BackupFile file : manifest.files()) {
        if (isNeeded.test(file)) {
          file.requirePresent(backup);
        }
      }
    }
    Optional<RestorePoint> point = find(context, backup, manifest);
    if (point.isPresent()) {
      selection.warning().ifPresent(onWarning);
      return point.get();
    }
    // An explicit point may not need the files that the newest manifest lacks.
    Optional<RestorePoint> later =
        context.isToEnd()
            ? Optional.empty()
            : find(context, backup, BackupManifests.newest(backup));
    return later.orElseThrow(() -> notCovered(context, backup, manifest));
  }

  /**
   * Looks for the restore point in the backup's second-newest manifest. Returns empty if the
   * restore is to the end of the backup, because an older manifest has a different end. An explicit
   * sequence number or time means the same in every manifest that covers it.
   */
  private static Optional<RestorePoint> fromEarlierManifest(
      RestoreContext context, Path backup, String clusterName) throws IOException {
    List<Long> numbers = BackupManifests.numbers(backup);
    if (context.isToEnd() || numbers.size() < 2) {
      return Optional.empty();
    }
    BackupManifest manifest = BackupManifests.read(backup, numbers.get(1));
    requireName(context, backup, manifest, clusterName);
    return find(context, backup, manifest);
  }

  private static void requireName(
      RestoreContext context, Path backup, BackupManifest manifest, String clusterName) {
    String stored = manifest.source().clusterName();
    if (!stored.equals(clusterName) && context.component != null) {
      throw BackupException.refusal(
          "%s is a backup of '%s', not of '%s'. Nothing was written. Check --from and --component.",
          backup, stored, clusterName);
    }
    if (!stored.equals(clusterName)) {
      throw BackupException.refusal(
          "%s is a backup of the cluster '%s', but hotpair.cluster is '%s'. Nothing was written."
              + " Use the original name. The restored cluster still gets a new id.",
          backup, stored, clusterName);
    }
  }

  private static Optional<RestorePoint> find(
      RestoreContext context, Path backup, BackupManifest manifest) {
    long sequence = context.toSequence == 0 ? manifest.lastSequence() : context.toSequence;
    if (context.toTime != null) {
      sequence = RestorePoint.sequenceAt(backup, manifest, EpochNanos.of(context.toTime));
    }
    return RestorePoint.find(backup, manifest, sequence, context.snapshotBefore);
  }

  private static BackupException notCovered(
      RestoreContext context, Path backup, BackupManifest manifest) {
    String point = context.toSequence == 0 ? "its end" : "sequence " + context.toSequence;
    return BackupException.refusal(
        "The backup %s does not cover %s%s. Nothing was written. It can be restored to sequences"
            + " %s.",
        backup,
        context.toTime == null ? point : context.toTime,
        context.snapshotBefore == Long.MAX_VALUE
            ? ""
            : " without its snapshots from sequence " + context.snapshotBefore + " on",
        Coverage.restorable(manifest).stream()
            .map(range -> describe(manifest, range))
            .collect(Collectors.joining(", and ")));
  }

  private static String describe(BackupManifest manifest, SequenceRange range) {
    long fromNs =
        manifest.snapshots().stream()
            .filter(snapshot -> snapshot.sequence() == range.first())
            .mapToLong(BackupFile.Snapshot::timestampNs)
            .findFirst()
            .orElseGet(() -> manifest.journal().get(0).firstNs());
    long toNs =
        range.last() == manifest.lastSequence()
            ? manifest.untilNs()
            : manifest.journal().stream()
                .filter(segment -> segment.last() == range.last())
                .mapToLong(Segment::lastNs)
                .findFirst()
                .orElse(fromNs);
    return range + " (" + EpochNanos.toInstant(fromNs) + " to " + EpochNanos.toInstant(toNs) + ")";
  }
}
