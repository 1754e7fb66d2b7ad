package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.Baseline;
import io.hotpair.engine.kernel.state.CorruptSnapshotException;
import io.hotpair.engine.kernel.state.SnapshotException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Stores the {@link Baseline} in its own file, because the journal may keep the records after
 * retention has deleted the snapshot.
 */
public final class BaselineFile {
  public static final String FILE_NAME = "BASELINE";

  private BaselineFile() {}

  /** Reads a node's baseline. Returns {@link Baseline#NONE} if the node has none. */
  public static Baseline read(SnapshotStore store) {
    Path file = store.directory().resolve(FILE_NAME);
    try {
      String[] words = store.disk().readText(file).strip().split(" ", 2);
      return new Baseline(Long.parseLong(words[0]), Long.parseUnsignedLong(words[1], 16));
    } catch (NoSuchFileException e) {
      return Baseline.NONE;
    } catch (IOException e) {
      throw new SnapshotException(file + " cannot be read: " + e, e);
    } catch (NumberFormatException | IndexOutOfBoundsException e) {
      throw new CorruptSnapshotException(
          file + " is damaged. If no other node can serve, delete this file", e);
    }
  }

  /**
   * Updates and returns the baseline of a starting node.
   *
   * @param base the snapshot from which the node starts, if the journal may not lead to it, or null
   */
  static Baseline update(SnapshotStore store, SnapshotFile base) {
    Baseline stored = read(store);
    // An operator who deletes the snapshots wants the state that the journal leads to.
    Baseline next = store.newest().sequence() < stored.sequence() ? Baseline.NONE : stored;
    if (base != null && base.sequence() >= next.sequence()) {
      next = new Baseline(base.sequence(), base.header().digest());
    }
    if (!next.equals(stored)) {
      write(next, store);
    }
    return next;
  }

  private static void write(Baseline baseline, SnapshotStore store) {
    Path file = store.directory().resolve(FILE_NAME);
    try {
      store
          .disk()
          .replace(file, baseline.sequence() + " " + Long.toHexString(baseline.digest()) + "\n");
    } catch (IOException e) {
      throw new SnapshotException(file + " cannot be written: " + e, e);
    }
  }
}
