package io.hotpair.engine.internal.snapshot;

import static java.lang.Integer.parseInt;
import static java.lang.Long.parseLong;

import io.hotpair.engine.kernel.state.SnapshotException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Remembers across restarts that a proof has begun or failed, and has not passed since (S6). Its
 * file is outside the snapshots' directory, so that it outlasts a repair.
 */
final class OpenProof {
  private static final String FILE_NAME = "PROOF";
  private static final Pattern FORM = Pattern.compile("\\d{1,9}( \\d{1,18}){3}");
  private static final String DAMAGED = "0 0 0 0";
  private static final int NO_VERSION = -1;

  /** The snapshot of record {@code tested} has failed on the way to {@code goal}. */
  record Failure(long tested, long goal, long firstSuspect) {
    static final Failure NONE = new Failure(0, 0, 0);
  }

  private final Disk disk;
  private final Path file;
  private int version = NO_VERSION;
  private volatile Failure failure = Failure.NONE;

  OpenProof(Disk disk, Path nodeDirectory) {
    this.disk = disk;
    file = nodeDirectory.resolve(FILE_NAME);
  }

  void load() throws IOException {
    if (disk.exists(file)) {
      String text = disk.readText(file).strip();
      String[] words = (FORM.matcher(text).matches() ? text : DAMAGED).split(" ", -1);
      version = parseInt(words[0]);
      failure = new Failure(parseLong(words[1]), parseLong(words[2]), parseLong(words[3]));
    }
  }

  /** Leaves {@link #save} to the caller, because a verdict must not depend on the disk. */
  void keepOpen(int serviceVersion, Failure latest) {
    version = Math.max(version, serviceVersion);
    failure = latest;
  }

  void onPassed(int serviceVersion) {
    if (serviceVersion >= version) {
      version = NO_VERSION;
      failure = Failure.NONE;
    }
    save();
  }

  void save() {
    try {
      if (version != NO_VERSION) {
        disk.replace(
            file, version + " " + failure.tested + " " + failure.goal + " " + failure.firstSuspect);
      } else if (disk.exists(file)) {
        disk.deleteDurably(file);
      }
    } catch (IOException e) {
      throw new SnapshotException(file + " cannot be written: " + e, e);
    }
  }

  /** A damaged file counts for every version. */
  boolean isFor(int serviceVersion) {
    return version >= serviceVersion || version == 0;
  }

  /** A new service version need not repeat the test, but the suspects stay. */
  Failure failureOf(int serviceVersion) {
    return isFor(serviceVersion) ? failure : new Failure(0, 0, failure.firstSuspect);
  }

  boolean hasSuspects() {
    return isSuspect(Long.MAX_VALUE);
  }

  /** Thread-safe. */
  boolean isSuspect(long sequence) {
    long first = failure.firstSuspect;
    return first > 0 && sequence >= first;
  }
}
