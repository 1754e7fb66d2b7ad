package io.hotpair.journal.scan;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.NodeIdentity;
import io.hotpair.journal.directory.SkipFile;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentMap;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.segment.SegmentWalk;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Scans the segments of a node's directory, including what a running node appends meanwhile. */
final class NodeScan extends JournalScan {
  private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);
  private static final int ATTEMPTS = 100;

  private final Path directory;
  private final SegmentStore store;
  private final NodeIdentity owner;
  private long firstSequence;
  private SegmentMap map;
  private SegmentWalk walk;
  private long finishedBytes;
  private long fromSequence;
  private long sequence;
  private String tail = "";

  NodeScan(Path directory, long from) throws IOException {
    this.directory = directory;
    store = new SegmentStore(directory);
    owner = NodeIdentity.read(directory);
    map = store.list();
    firstSequence = map.firstSequence();
    fromSequence = Math.max(from, firstSequence);
  }

  @Override
  public boolean next() {
    try {
      while (step()) {
        if (walk.sequence() >= fromSequence) {
          sequence = walk.sequence();
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new JournalException("cannot read the journal " + directory + ": " + e, e);
    }
  }

  private boolean step() throws IOException {
    tail = "";
    if (walk == null && !begin()) {
      return false;
    }
    while (!walk.next()) {
      SegmentMap now = store.list();
      long least = now.leastFirstSequenceAfter(walk.segment().ordinal());
      if (least < walk.nextSequence()) {
        throw new JournalException(
            "the journal "
                + directory
                + " was truncated to record "
                + (least - 1)
                + " while it was read. Run this again");
      }
      map = now;
      if (least == Long.MAX_VALUE || (least > walk.nextSequence() && walk.hasLostItsEnd())) {
        tail = walk.tail();
        return false;
      }
      SegmentId next = map.holding(walk.nextSequence());
      if (next == null) {
        throw wentAway("record " + walk.nextSequence());
      }
      if (next.ordinal() == walk.segment().ordinal()) {
        if (walk.next()) {
          return true; // the node appended this record, and then rolled
        }
        throw walk.damaged("the segment ends before it", null);
      }
      switchTo(next);
    }
    return true;
  }

  /**
   * Opens the segment that contains the first requested record. Returns false if there is no such
   * segment.
   */
  private boolean begin() throws IOException {
    for (int i = 0; i < ATTEMPTS; i++) {
      SegmentId first = map.holding(fromSequence);
      if (first == null) {
        return false;
      }
      walk = enter(first);
      if (walk != null) {
        return true;
      }
      // No record has been returned yet, so the scan can restart at the journal's new beginning.
      map = store.list();
      firstSequence = map.firstSequence();
      fromSequence = Math.max(fromSequence, firstSequence);
    }
    throw wentAway("record " + fromSequence);
  }

  private void switchTo(SegmentId segment) throws IOException {
    SegmentWalk next = enter(segment);
    if (next == null) {
      throw wentAway(segment.toString());
    }
    SegmentWalk before = walk;
    walk = next;
    finishedBytes += before.position();
    before.close();
    walk.requireEpochs(before.epochs());
  }

  /** Opens a segment. Returns null if the node has removed the segment meanwhile. */
  private SegmentWalk enter(SegmentId segment) throws IOException {
    try {
      return new SegmentWalk(store.path(segment), segment, map.end(segment));
    } catch (JournalException | IOException e) {
      if (store.isEffective(segment)) {
        throw e;
      }
      return null;
    }
  }

  private JournalException wentAway(String what) {
    return new JournalException(
        what
            + " of the journal "
            + directory
            + " was truncated or pruned while it was read. Run this again");
  }

  @Override
  public long sequence() {
    return sequence;
  }

  @Override
  public DirectBuffer buffer() {
    return walk == null ? NOTHING : walk.record().buffer();
  }

  @Override
  public int offset() {
    return walk == null ? 0 : walk.record().offset();
  }

  @Override
  public int length() {
    return walk == null ? 0 : walk.record().length();
  }

  @Override
  public RecordFlyweight record() {
    return walk.record();
  }

  @Override
  public RecordFields fields() {
    return walk.fields();
  }

  @Override
  public String clusterName() {
    return owner.clusterName();
  }

  @Override
  public int nodeId() {
    return owner.nodeId();
  }

  @Override
  public long firstSequence() {
    return firstSequence;
  }

  @Override
  public EpochTable epochs() {
    return walk == null ? new EpochTable() : walk.epochs().copy();
  }

  @Override
  public SkipTable skips() {
    return SkipFile.read(directory);
  }

  @Override
  public long epochBeforeSegment() {
    return walk == null ? 0 : walk.segment().epoch();
  }

  @Override
  public String segmentName() {
    return walk == null ? "" : walk.segment().toString();
  }

  @Override
  public long bytesRead() {
    return finishedBytes + (walk == null ? 0 : walk.position());
  }

  @Override
  public String tail() {
    return tail;
  }

  @Override
  public void close() {
    CloseHelper.close(walk);
  }
}
