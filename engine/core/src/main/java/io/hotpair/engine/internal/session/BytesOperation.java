package io.hotpair.engine.internal.session;

import io.hotpair.engine.service.Operation;
import org.agrona.DirectBuffer;

/** An operation for a service that is called without a replica. A flyweight; one thread. */
public final class BytesOperation implements Operation {
  private final boolean possibleRepeat;
  private DirectBuffer buffer;
  private int offset;
  private int length;
  private long sequence;
  private long timestampNs;
  private long sessionId = 1;
  private long clientSequence;

  /** Creates one for operations that nobody had before. */
  public BytesOperation() {
    this(false);
  }

  public BytesOperation(boolean possibleRepeat) {
    this.possibleRepeat = possibleRepeat;
  }

  /** Makes it the next one. */
  public BytesOperation wrap(DirectBuffer buffer, int offset, int length) {
    this.buffer = buffer;
    this.offset = offset;
    this.length = length;
    sequence++;
    timestampNs++;
    clientSequence++;
    return this;
  }

  /** Gives it a place in the order, and its replicated time. */
  public BytesOperation at(long sequence, long timestampNs) {
    this.sequence = sequence;
    this.timestampNs = timestampNs;
    return this;
  }

  /** Makes it one of another session. */
  public BytesOperation by(long sessionId) {
    this.sessionId = sessionId;
    return this;
  }

  /** Makes it one of another session. */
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
