package io.hotpair.engine.operator.inspect;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.agrona.collections.Long2LongHashMap;

/** Helpers for reading a node's journal. The node may be running. */
public final class Records {
  private Records() {}

  /** Returns the directory of the output log inside a node's directory. */
  public static Path outputsIn(Path directory) {
    return directory.resolve("outputs");
  }

  /** Calls the action for every record. A record is valid only during the call. */
  public static void forEach(JournalReader journal, Consumer<RecordFlyweight> action) {
    RecordFlyweight record = new RecordFlyweight();
    try (JournalCursor cursor = journal.cursor(journal.firstSequence())) {
      while (cursor.next()) {
        action.accept(record.wrap(cursor.buffer(), cursor.offset(), cursor.length()));
      }
    }
  }

  /**
   * Returns the highest client sequence number of each session, since the last move if it is a
   * link. For an output log, returns the highest output number of each stream. Missing keys map to
   * 0.
   */
  public static Long2LongHashMap lastNumbers(Path directory) {
    Long2LongHashMap numbers = new Long2LongHashMap(0);
    forEach(
        JournalReader.open(directory),
        record -> {
          if (record.kind() == RecordKind.LINK_MOVE) {
            numbers.remove(record.sessionId());
          }
          if (record.clientSequence() > numbers.get(record.sessionId())) {
            numbers.put(record.sessionId(), record.clientSequence());
          }
        });
    return numbers;
  }
}
