package io.hotpair.engine.internal.snapshot;

import static java.lang.Integer.parseInt;
import static java.lang.Long.parseLong;

import io.hotpair.engine.kernel.state.SnapshotException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Remembers across restarts that a proof has begun or failed, and has not passed since (S6). Its
 * file is outside the snapshots' directory, so that it outlasts a repair.
 */
final class OpenProof {
  private static final String FILE_NAME = "PROOF";
  private static final Pattern FORM = Pattern.compile("(\\d{1,9}) (\\d{1,18}) (\\d{1,18})\\s*");
  private static final Entry NONE = new Entry(-1, 0, 0);

  /** The version is 0 if the file is damaged. The first suspect is 0 unless a proof has failed. */
  private record Entry(int version, long testedRecord, long firstSuspect) {}

  private final Disk disk;
  private final Path file;
  private volatile Entry entry = NONE;

  OpenProof(Disk disk, Path nodeDirectory) {
    this.disk = disk;
    file = nodeDirectory.resolve(FILE_NAME);
  }

  void load() throws IOException {
    Matcher line = FORM.matcher(disk.exists(file) ? disk.readText(file) : "");
    if (line.matches()) {
      entry =
          new Entry(parseInt(line.group(1)), parseLong(line.group(2)), parseLong(line.group(3)));
    } else if (disk.exists(file)) {
      entry = new Entry(0, 0, 0);
    }
  }

  void onBegun(int version, long sequence) {
    entry = new Entry(Math.max(version, entry.version()), sequence, entry.firstSuspect());
    save();
  }

  /** Leaves {@link #save} to the caller, because the verdict must not depend on the disk. */
  void onFailed(int version, long sequence, long firstSuspect) {
    entry = new Entry(Math.max(version, entry.version()), sequence, firstSuspect);
  }

  void onPassed(int version) {
    entry = version >= entry.version() ? NONE : entry;
    save();
  }

  void save() {
    try {
      if (!entry.equals(NONE)) {
        disk.replace(
            file, entry.version() + " " + entry.testedRecord() + " " + entry.firstSuspect());
      } else if (disk.exists(file)) {
        disk.deleteDurably(file);
      }
    } catch (IOException e) {
      throw new SnapshotException(file + " cannot be written: " + e, e);
    }
  }

  boolean isFor(int version) {
    return entry.version() >= version || entry.version() == 0;
  }

  /** Returns the record of the snapshot that has failed, or 0. */
  long testedRecord() {
    return hasSuspects() ? entry.testedRecord() : 0;
  }

  /** Thread-safe. */
  boolean hasSuspects() {
    return entry.firstSuspect() > 0;
  }

  /** Thread-safe. */
  boolean isSuspect(long sequence) {
    long first = entry.firstSuspect();
    return first > 0 && sequence >= first;
  }
}
