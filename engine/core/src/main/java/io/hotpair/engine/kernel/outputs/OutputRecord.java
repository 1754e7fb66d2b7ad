package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.OutputDecoder;
import io.hotpair.journal.sbe.RecordKind;
import org.agrona.DirectBuffer;

/**
 * A flyweight that reads a record of the output log in place. It does not allocate. Not
 * thread-safe.
 */
public final class OutputRecord {
  private final RecordFlyweight record = new RecordFlyweight();
  private final OutputDecoder output = new OutputDecoder();

  /** Wraps a record without validating it. */
  public OutputRecord wrap(DirectBuffer buffer, int offset, int length) {
    record.wrap(buffer, offset, length);
    output.wrap(
        buffer, record.payloadOffset(), OutputDecoder.BLOCK_LENGTH, OutputDecoder.SCHEMA_VERSION);
    return this;
  }

  /** Wraps a cursor's current record. */
  OutputRecord wrap(JournalCursor cursor) {
    return wrap(cursor.buffer(), cursor.offset(), cursor.length());
  }

  /**
   * Returns whether the record is an intact output. Check this for every record from the network.
   */
  public boolean isValid() {
    return record.verify() == RecordCheck.OK
        && record.kind() == RecordKind.OUTPUT
        && record.payloadLength() >= OutputDecoder.BLOCK_LENGTH;
  }

  /**
   * Returns the stream id. Public stream n has the id -n, and an owner's stream has the owner's id.
   */
  public long stream() {
    return record.sessionId();
  }

  /** Returns the output's number in its stream. */
  public long number() {
    return record.clientSequence();
  }

  /** Returns the output's position in the output log. */
  public long position() {
    return record.sequence();
  }

  /** Returns the epoch of the record that produced the output. */
  public long epoch() {
    return record.epoch();
  }

  /** Returns the replicated time of the record that produced the output. */
  public long timestampNs() {
    return record.timestampNs();
  }

  /** Returns the sequence of the record that produced the output. */
  public long madeBy() {
    return output.madeBy();
  }

  /** Returns the epoch of the stream's previous output, or 0 if there is none. */
  public long previousEpoch() {
    return output.previousEpoch();
  }

  /** Returns the log position of the stream's previous output. */
  long previous() {
    return output.previous();
  }

  /**
   * Returns the log position of the stream's previous mark, or 0 if there is none. A mark is an
   * output whose number is a multiple of {@link OutputStreams#MARK_INTERVAL}.
   */
  long mark() {
    return output.mark();
  }

  /**
   * Returns the number of the stream's previous mark, which is the last earlier output whose number
   * is a multiple of {@link OutputStreams#MARK_INTERVAL}.
   */
  long markNumber() {
    return (number() - 1) / OutputStreams.MARK_INTERVAL * OutputStreams.MARK_INTERVAL;
  }

  /** Returns the record's checksum, which is the same on all nodes. */
  public int checksum() {
    return record.checksum();
  }

  /** Returns the buffer that holds the output's bytes, at {@link #offset} with {@link #length}. */
  public DirectBuffer buffer() {
    return record.buffer();
  }

  public int offset() {
    return record.payloadOffset() + OutputDecoder.BLOCK_LENGTH;
  }

  public int length() {
    return record.payloadLength() - OutputDecoder.BLOCK_LENGTH;
  }
}
