package io.hotpair.engine.tools;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalReader;
import io.hotpair.journal.RecordFlyweight;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.agrona.collections.Long2LongHashMap;

/** Goes through what a node has journaled, whether it runs or not. */
public final class Records {
  private Records() {}

  /** The journal that a node has of its service's outputs, within its own directory. */
  public static Path outputsIn(Path directory) {
    return directory.resolve("outputs");
  }

  /** Each record is valid only during its call. */
  public static void forEach(JournalReader journal, Consumer<RecordFlyweight> action) {
    RecordFlyweight record = new RecordFlyweight();
    try (JournalCursor cursor = journal.cursor(journal.firstSequence())) {
      while (cursor.next()) {
        action.accept(record.wrap(cursor.buffer(), cursor.offset(), cursor.length()));
      }
    }
  }

  /** The greatest number of each session, or in a journal of outputs of each stream; else 0. */
  public static Long2LongHashMap lastNumbers(Path directory) {
    Long2LongHashMap numbers = new Long2LongHashMap(0);
    forEach(
        JournalReader.open(directory),
        record -> {
          if (record.clientSequence() > numbers.get(record.sessionId())) {
            numbers.put(record.sessionId(), record.clientSequence());
          }
        });
    return numbers;
  }
}
