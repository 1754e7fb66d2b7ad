package io.hotpair.journal.directory;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.segment.Recovery;
import io.hotpair.journal.segment.SegmentMap;
import io.hotpair.journal.segment.SegmentStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;

/**
 * The last record of a journal that was set aside. It only informs an operator, so what cannot be
 * read counts as empty, and never stops a node.
 */
public record SetAsideEnd(long epoch, long sequence) {
  private static final SetAsideEnd NONE = new SetAsideEnd(0, 0);

  /** Returns the end of the longest journal that a node has set aside, for whatever reason. */
  public static SetAsideEnd longestIn(Path directory) {
    try {
      return SetAside.numbered(directory.resolve(SetAside.DIRECTORY_NAME), "").stream()
          .map(SetAsideEnd::of)
          .max(Comparator.comparingLong(SetAsideEnd::sequence))
          .orElse(NONE);
    } catch (IOException e) {
      return NONE;
    }
  }

  private static SetAsideEnd of(Path journal) {
    try {
      JournalReader reader = JournalReader.open(journal);
      return new SetAsideEnd(reader.epochs().lastEpoch(), reader.lastSequence());
    } catch (JournalException e) {
      return ofCorrupt(journal);
    }
  }

  /** A journal whose end is corrupt still shows how far it went at least. */
  private static SetAsideEnd ofCorrupt(Path journal) {
    try {
      SegmentStore store = new SegmentStore(journal);
      SegmentMap segments = store.list();
      long sequence = Recovery.lastForced(store, segments);
      return sequence == 0
          ? NONE
          : new SetAsideEnd(segments.effective().getLast().epoch(), sequence);
    } catch (IOException | JournalException e) {
      return NONE;
    }
  }
}
