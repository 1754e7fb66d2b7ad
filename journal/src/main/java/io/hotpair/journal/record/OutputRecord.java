package io.hotpair.journal.record;

import io.hotpair.journal.sbe.OutputEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One output, as plain fields. Outputs travel in this form and in packs, and become encoded records
 * only where a pack is not possible. An instance is reused, and does not own its payload. Not
 * thread-safe.
 */
public final class OutputRecord {
  /** The offset of an output's payload in its encoded record. */
  public static final int PAYLOAD_OFFSET = RecordLayout.PAYLOAD_OFFSET + OutputEncoder.BLOCK_LENGTH;

  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  long stream;
  long number;
  long position;
  long epoch;
  long timestampNs;
  long madeBy;
  long previousEpoch;
  long previous;
  long mark;
  byte[] bytes;
  int offset;
  int length;

  private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
  private final OutputCodec codec = new OutputCodec();

  public OutputRecord at(long stream, long number, long position) {
    this.stream = stream;
    this.number = number;
    this.position = position;
    return this;
  }

  /** Sets the record that produced the output. */
  public OutputRecord causedBy(long epoch, long madeBy, long timestampNs) {
    this.epoch = epoch;
    this.madeBy = madeBy;
    this.timestampNs = timestampNs;
    return this;
  }

  /** Sets the links to the stream's earlier outputs. */
  public OutputRecord after(long previousEpoch, long previous, long mark) {
    this.previousEpoch = previousEpoch;
    this.previous = previous;
    this.mark = mark;
    return this;
  }

  public OutputRecord payload(byte[] bytes, int offset, int length) {
    this.bytes = bytes;
    this.offset = offset;
    this.length = length;
    return this;
  }

  /** Decodes an intact record of the output log. */
  public OutputRecord wrap(DirectBuffer buffer, int at, int recordLength) {
    codec.decode(buffer, at, recordLength, this);
    return this;
  }

  /** Decodes a record from the network. Returns false unless it is an intact output. */
  public boolean tryWrap(DirectBuffer buffer, int at, int recordLength) {
    boolean isValid = codec.isValid(buffer, at, recordLength);
    if (isValid) {
      wrap(buffer, at, recordLength);
    }
    return isValid;
  }

  /** Returns a buffer with the sealed record at index 0, which is valid until the next call. */
  public DirectBuffer encode() {
    return codec.encode(this);
  }

  /** Returns the length of the {@linkplain #encode encoded} record. */
  public int recordLength() {
    return PAYLOAD_OFFSET + length;
  }

  public boolean isPackable() {
    return length <= PackLayout.MAX_PAYLOAD_LENGTH;
  }

  /**
   * Returns a hash of all fields and the payload. Stored digests depend on it, so it must not
   * change.
   */
  public long fingerprint(Checksum checksum) {
    long place = (stream * MULTIPLIER + number) * MULTIPLIER + position;
    long cause = (epoch * MULTIPLIER + madeBy) * MULTIPLIER + timestampNs;
    long links = (previousEpoch * MULTIPLIER + previous) * MULTIPLIER + mark;
    long payload = (long) checksum.of(bytes, offset, length) << Integer.SIZE | length;
    return place + Long.rotateLeft(cause, 21) + Long.rotateLeft(links, 42) + payload * MULTIPLIER;
  }

  /**
   * Returns the stream id. Public stream n has the id -n, and an owner's stream has the owner's id.
   */
  public long stream() {
    return stream;
  }

  /** Returns the output's number in its stream. */
  public long number() {
    return number;
  }

  /** Returns the output's position in the output log. */
  public long position() {
    return position;
  }

  /** Returns the epoch of the record that produced the output. */
  public long epoch() {
    return epoch;
  }

  /** Returns the replicated time of the record that produced the output. */
  public long timestampNs() {
    return timestampNs;
  }

  /** Returns the sequence of the record that produced the output. */
  public long madeBy() {
    return madeBy;
  }

  /** Returns the epoch of the stream's previous output, or 0 if there is none. */
  public long previousEpoch() {
    return previousEpoch;
  }

  /** Returns the log position of the stream's previous output. */
  public long previous() {
    return previous;
  }

  /** Returns the log position of the stream's previous mark, or 0 if there is none. */
  public long mark() {
    return mark;
  }

  /**
   * Returns the buffer that holds the output's bytes, at {@link #offset()} with {@link #length()}.
   */
  public DirectBuffer buffer() {
    if (view.byteArray() != bytes) {
      view.wrap(bytes);
    }
    return view;
  }

  public int offset() {
    return offset;
  }

  public int length() {
    return length;
  }
}
