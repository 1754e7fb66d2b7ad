package io.hotpair.engine.lab.simulator.storage;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The snapshots in a directory. A snapshot is listed only once it is complete and fsynced. A
 * snapshot that is still being received from the primary is kept separately and is not fsynced.
 */
public final class SimSnapshots {
  private final List<SimSnapshot> whole = new ArrayList<>();
  private Partial partial;

  /** The part of a snapshot file that has been received so far. */
  public record Partial(long sequence, long epoch, byte[] bytes, int length) {
    /** Appends in place, because a user's snapshot can have thousands of pieces. */
    public Partial with(byte[] piece) {
      System.arraycopy(piece, 0, bytes, length, piece.length);
      return new Partial(sequence, epoch, bytes, length + piece.length);
    }

    Partial copy() {
      return new Partial(sequence, epoch, bytes.clone(), length);
    }

    public boolean isOf(long ofSequence, long ofEpoch, long totalLength) {
      return sequence == ofSequence && epoch == ofEpoch && bytes.length == totalLength;
    }

    public boolean isComplete() {
      return length == bytes.length;
    }
  }

  public List<SimSnapshot> newestFirst() {
    return whole;
  }

  public void add(SimSnapshot snapshot) {
    whole.removeIf(other -> other.sequence() == snapshot.sequence());
    int at = 0;
    while (at < whole.size() && whole.get(at).sequence() > snapshot.sequence()) {
      at++;
    }
    whole.add(at, snapshot);
  }

  /**
   * Deletes old snapshots. Keeps every snapshot after {@code lastSequence}, and the {@code newest}
   * most recent snapshots at or before that sequence.
   *
   * @return the oldest remaining snapshot, or null if fewer than {@code newest} snapshots are at or
   *     before {@code lastSequence}.
   */
  public SimSnapshot keep(int newest, long lastSequence) {
    int ahead = 0;
    while (ahead < whole.size() && whole.get(ahead).sequence() > lastSequence) {
      ahead++;
    }
    int end = ahead + newest;
    if (end > whole.size()) {
      return null;
    }
    whole.subList(end, whole.size()).clear();
    return whole.get(end - 1);
  }

  public Partial partial() {
    return partial;
  }

  public void partial(Partial next) {
    partial = next;
  }

  void restoreFrom(SimSnapshots other) {
    List<SimSnapshot> copied = List.copyOf(other.whole);
    whole.clear();
    whole.addAll(copied);
    partial = other.partial == null ? null : other.partial.copy();
  }

  /**
   * Simulates a power failure. A partly received snapshot may be truncated, or its end may be
   * replaced with zeros.
   */
  void losePower(SimRandom random) {
    if (partial != null && random.happens(0.5)) {
      byte[] left = partial.bytes().clone();
      int written = random.below(partial.length() + 1);
      Arrays.fill(left, written, left.length, (byte) 0);
      int length = random.happens(0.5) ? written : partial.length();
      partial = length == 0 ? null : new Partial(partial.sequence(), partial.epoch(), left, length);
    }
  }
}
