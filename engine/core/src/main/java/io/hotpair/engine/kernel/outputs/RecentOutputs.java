package io.hotpair.engine.kernel.outputs;

import io.hotpair.journal.record.OutputRecord;

/**
 * Caches the latest outputs, so that subscribers that are caught up, or nearly so, need no reads
 * from the log. The cache consists of two circular arrays. Used only on the apply thread.
 */
final class RecentOutputs {
  /** Holds the outputs of a whole session window of orders, which can arrive in one burst. */
  static final int CAPACITY = 16_384;

  private static final int BYTES = 1 << 20;

  /** An entry has the value of {@link #written} before its payload, its length, and its fields. */
  private static final int ENTRY_LENGTH = 2 + OutputRecord.FIELDS;

  private final OutputRecord found = new OutputRecord();

  // Both arrays are null until there is a subscriber.
  private long[] entries;
  private byte[] payloads;

  private long written;

  void put(OutputRecord output) {
    if (entries == null) {
      entries = new long[CAPACITY * ENTRY_LENGTH];
      payloads = new byte[BYTES];
    }
    int at = (int) written & (BYTES - 1);
    if (at + output.length() > BYTES) {
      written += BYTES - at;
      at = 0;
    }
    int entry = entryOf(output.position());
    entries[entry] = written;
    entries[entry + 1] = output.length();
    output.saveFields(entries, entry + 2);
    output.savePayload(payloads, at);
    written += output.length();
  }

  /** Returns an output that is valid until the next call, or null if it is not cached. */
  OutputRecord get(long position) {
    int entry = entryOf(position);
    if (entries == null || written - entries[entry] > BYTES) {
      return null;
    }
    found
        .loadFields(entries, entry + 2)
        .payload(payloads, (int) entries[entry] & (BYTES - 1), (int) entries[entry + 1]);
    return found.position() == position ? found : null;
  }

  private static int entryOf(long position) {
    return ((int) position & (CAPACITY - 1)) * ENTRY_LENGTH;
  }
}
