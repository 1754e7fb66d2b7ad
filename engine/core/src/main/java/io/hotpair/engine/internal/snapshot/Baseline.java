package io.hotpair.engine.internal.snapshot;

import io.hotpair.journal.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The newest snapshot from before rules version 7 that a node has started from. Earlier releases
 * stored a skip only as a snapshot, which looks like any other. The journal alone may therefore not
 * lead to the baseline's state (R4).
 *
 * <p>The baseline has its own file, because the journal may keep the records after retention has
 * deleted the snapshot.
 *
 * @param sequence the snapshot's last record, or 0 if there is no baseline
 */
public record Baseline(long sequence, long digest) {
  public static final Baseline NONE = new Baseline(0, 0);

  private static final String FILE_NAME = "BASELINE";

  /** Reads a node's baseline. Returns {@link #NONE} if the node has none. */
  public static Baseline read(SnapshotStore store) {
    Path file = store.directory().resolve(FILE_NAME);
    try {
      String[] words = Files.readString(file, StandardCharsets.ISO_8859_1).strip().split(" ", 2);
      return new Baseline(Long.parseLong(words[0]), Long.parseUnsignedLong(words[1], 16));
    } catch (NoSuchFileException e) {
      return NONE;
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
   * @param base the snapshot from which the node starts, or null
   */
  static Baseline update(SnapshotStore store, SnapshotFile base) {
    Baseline stored = read(store);
    // An operator who deletes the snapshots wants the state that the journal leads to.
    Baseline next = store.newest().sequence() < stored.sequence ? NONE : stored;
    if (base != null && base.mayHideSkips() && base.sequence() >= next.sequence) {
      next = new Baseline(base.sequence(), base.header().digest());
    }
    if (!next.equals(stored)) {
      next.write(store.directory().resolve(FILE_NAME));
    }
    return next;
  }

  private void write(Path file) {
    try {
      DurableFiles.replace(file, sequence + " " + Long.toHexString(digest) + "\n");
    } catch (IOException e) {
      throw new SnapshotException(file + " cannot be written: " + e, e);
    }
  }

  /** Returns the error for a replay that does not reach this baseline. It starts a repair. */
  public CorruptSnapshotException notReached(String finding, Throwable cause) {
    return new CorruptSnapshotException(
        "this node has no intact snapshot of record "
            + sequence
            + " or later, and its journal does not lead to that state: "
            + finding
            + ". An earlier release may have stored a skip only in that snapshot",
        cause);
  }
}
