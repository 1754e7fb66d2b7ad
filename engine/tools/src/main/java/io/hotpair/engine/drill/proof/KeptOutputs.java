package io.hotpair.engine.drill.proof;

import io.hotpair.engine.internal.output.OutputRecord;
import io.hotpair.engine.tools.Records;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalReader;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A node's output log, read along with a reference run: from here whoever was not followed in the
 * drill gets what it was told. One thread.
 */
public final class KeptOutputs implements AutoCloseable {
  /** What the log says of an output. */
  enum Finding {
    SAME,
    DIFFERENT,

    /** It was there, and is too old. */
    GONE,
    MISSING
  }

  private final String node;
  private final JournalReader log;
  private final long last;
  private final UnsafeBuffer kept = new UnsafeBuffer(0, 0);
  private final UnsafeBuffer said = new UnsafeBuffer(0, 0);
  private JournalCursor cursor;

  /** Opens the log of a node that has ended, which people call so. */
  public KeptOutputs(String node, Path directory) {
    this.node = node;
    log = JournalReader.open(Records.outputsIn(directory));
    last = log.lastSequence();
  }

  String node() {
    return node;
  }

  /** Looks for what the reference run says, which is a record of such a log. */
  Finding find(OutputRecord output, DirectBuffer record, int length) {
    long position = output.position();
    if (position < log.firstSequence()) {
      return Finding.GONE;
    }
    if (position > last) {
      return Finding.MISSING;
    }
    if (cursor == null) {
      cursor = log.cursor(position);
    } else if (cursor.sequence() + 1 != position) {
      cursor.seek(position);
    }
    if (!cursor.next()) {
      return Finding.MISSING;
    }
    kept.wrap(cursor.buffer(), cursor.offset(), cursor.length());
    said.wrap(record, 0, length);
    return kept.equals(said) ? Finding.SAME : Finding.DIFFERENT;
  }

  @Override
  public void close() {
    if (cursor != null) {
      cursor.close();
    }
  }
}
