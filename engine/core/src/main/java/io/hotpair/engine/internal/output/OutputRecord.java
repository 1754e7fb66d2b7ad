package io.hotpair.engine.internal.output;

import io.hotpair.engine.internal.session.OutputStreams;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.RecordCheck;
import io.hotpair.journal.RecordFlyweight;
import io.hotpair.journal.sbe.OutputDecoder;
import io.hotpair.journal.sbe.RecordKind;
import org.agrona.DirectBuffer;

/** Reads a record of an output log where it lies. Allocates nothing. One thread. */
public final class OutputRecord {
  private final RecordFlyweight record = new RecordFlyweight();
  private final OutputDecoder output = new OutputDecoder();

  /** Points this at a record that is known to be whole. */
  public OutputRecord wrap(DirectBuffer buffer, int offset, int length) {
    record.wrap(buffer, offset, length);
    output.wrap(
        buffer, record.payloadOffset(), OutputDecoder.BLOCK_LENGTH, OutputDecoder.SCHEMA_VERSION);
    return this;
  }

  /** Points this at the record that a cursor is on. */
  OutputRecord wrap(JournalCursor cursor) {
    return wrap(cursor.buffer(), cursor.offset(), cursor.length());
  }

  /** Whether it is an output, whole as it was made; to be asked of what comes from a network. */
  public boolean isWhole() {
    return record.verify() == RecordCheck.OK
        && record.kind() == RecordKind.OUTPUT
        && record.payloadLength() >= OutputDecoder.BLOCK_LENGTH;
  }

  /** Which stream it is on: -n for public stream n, else the owner. */
  public long stream() {
    return record.sessionId();
  }

  /** Its number on its stream. */
  public long number() {
    return record.clientSequence();
  }

  /** Where it is in the output log. */
  public long position() {
    return record.sequence();
  }

  /** Epoch of the record that made it. */
  public long epoch() {
    return record.epoch();
  }

  /** Replicated time of the record that made it. */
  public long timestampNs() {
    return record.timestampNs();
  }

  /** The record whose application made it. */
  public long madeBy() {
    return output.madeBy();
  }

  /** Epoch of the number before it; 0 if it is the first. */
  public long previousEpoch() {
    return output.previousEpoch();
  }

  /** Where the number before it is. */
  long previous() {
    return output.previous();
  }

  /** Where the last number before it is that is a multiple of the interval; 0 for none. */
  long mark() {
    return output.mark();
  }

  /** That number. */
  long markNumber() {
    return (number() - 1) / OutputStreams.MARK_INTERVAL * OutputStreams.MARK_INTERVAL;
  }

  /** Its checksum, which the copies of all nodes share. */
  public int checksum() {
    return record.checksum();
  }

  /** Holds what was said, at {@link #offset} with {@link #length}. */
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
