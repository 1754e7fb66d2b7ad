package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.operator.inspect.Records;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.record.OutputRecord;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Compares a node's output log with the outputs of a reference run. This verifies the streams and
 * owners to which the drill did not subscribe. Not thread-safe.
 */
public final class OutputLogCheck implements AutoCloseable {
  /** The result of looking up an output in the log. */
  enum Finding {
    SAME,
    DIFFERENT,

    /** The output has been pruned. */
    GONE,
    MISSING
  }

  private final String node;
  private final JournalReader log;
  private final long last;
  private final UnsafeBuffer kept = new UnsafeBuffer(0, 0);
  private final UnsafeBuffer published = new UnsafeBuffer(0, 0);
  private JournalCursor cursor;

  /** Opens the output log of a stopped node. {@code node} is the node's display name. */
  public OutputLogCheck(String node, Path directory) {
    this.node = node;
    log = JournalReader.open(Records.outputsIn(directory));
    last = log.lastSequence();
  }

  String node() {
    return node;
  }

  /**
   * Checks whether the node's output log contains an output that the reference run has published.
   */
  Finding find(OutputRecord output) {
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
    published.wrap(output.encode(), 0, output.recordLength());
    return kept.equals(published) ? Finding.SAME : Finding.DIFFERENT;
  }

  @Override
  public void close() {
    CloseHelper.close(cursor);
  }
}
