package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.Operation;
import org.agrona.DirectBuffer;

/** A reusable operation for calling a service without a replica. Not thread-safe. */
public final class BytesOperation implements Operation {
  private final boolean possibleRepeat;
  private DirectBuffer buffer;
  private int offset;
  private int length;
  private long sequence;
  private long timestampNs;
  private long sessionId = 1;
  private long clientSequence;

  /** Creates an operation whose {@link #possibleRepeat} is false. */
  public BytesOperation() {
    this(false);
  }

  public BytesOperation(boolean possibleRepeat) {
    this.possibleRepeat = possibleRepeat;
  }

  /**
   * Wraps the next operation's bytes, and increments the sequence, timestamp and client sequence.
   */
  public BytesOperation wrap(DirectBuffer buffer, int offset, int length) {
    this.buffer = buffer;
    this.offset = offset;
    this.length = length;
    sequence++;
    timestampNs++;
    clientSequence++;
    return this;
  }

  /** Sets the sequence and the replicated time. */
  public BytesOperation at(long sequence, long timestampNs) {
    this.sequence = sequence;
    this.timestampNs = timestampNs;
    return this;
  }

  /** Sets the session id. */
  public BytesOperation by(long sessionId) {
    this.sessionId = sessionId;
    return this;
  }

  /** Sets the session id and the client sequence. */
  public BytesOperation by(long sessionId, long clientSequence) {
    this.clientSequence = clientSequence;
    return by(sessionId);
  }

  @Override
  public long sequence() {
    return sequence;
  }

  @Override
  public long timestampNs() {
    return timestampNs;
  }

  @Override
  public long sessionId() {
    return sessionId;
  }

  @Override
  public long clientSequence() {
    return clientSequence;
  }

  @Override
  public boolean possibleRepeat() {
    return possibleRepeat;
  }

  @Override
  public DirectBuffer buffer() {
    return buffer;
  }

  @Override
  public int offset() {
    return offset;
  }

  @Override
  public int length() {
    return length;
  }
}
