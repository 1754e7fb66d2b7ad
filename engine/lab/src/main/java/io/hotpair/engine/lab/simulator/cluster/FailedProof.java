package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.lab.simulator.storage.SimFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * The simulator's own note of a failed proof. It is a file, so that it goes wherever the node's
 * directory goes.
 *
 * @param version the service version that has failed.
 * @param firstSuspect the record of the test snapshot if only a later operation has revealed the
 *     fault, and otherwise 0.
 */
record FailedProof(int version, long firstSuspect) {
  static final FailedProof NONE = new FailedProof(0, 0);
  private static final Path FILE = SimFiles.ROOT.resolve("failed-proof");

  static FailedProof read(SimDisk directory) {
    Disk disk = directory.inspect();
    try {
      String[] words = disk.exists(FILE) ? disk.readText(FILE).split(" ", -1) : null;
      return words == null
          ? NONE
          : new FailedProof(Integer.parseInt(words[0]), Long.parseLong(words[1]));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void write(SimDisk directory) {
    try {
      directory.inspect().replace(FILE, version + " " + firstSuspect);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether only a proof with operations can pass for a version. */
  boolean needsOperations(int serviceVersion) {
    return version == serviceVersion && firstSuspect > 0;
  }

  /** Returns whether the failure concerns a snapshot, and the node could do without that one. */
  boolean rulesOut(long snapshot, SimDisk directory) {
    long needed = directory.first() - 1;
    return firstSuspect > 0
        && snapshot >= firstSuspect
        && snapshot <= directory.last()
        && (needed == 0
            || directory.snapshots().stream()
                .anyMatch(older -> older.sequence() >= needed && older.sequence() < snapshot));
  }
}
