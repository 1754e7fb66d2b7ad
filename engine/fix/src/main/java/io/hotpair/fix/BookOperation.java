package io.hotpair.fix;

import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.service.Operation;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** An order book operation that was translated from a FIX message, or that an expiry causes. */
final class BookOperation implements Operation {
  final MutableDirectBuffer command = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);

  /** Null for an expiry, which has no sender. */
  private @Nullable Operation source;

  private long timestampNs;
  private int length;

  BookOperation wrap(Operation message, int commandLength) {
    source = message;
    timestampNs = message.timestampNs();
    length = commandLength;
    return this;
  }

  BookOperation at(long nowNs, int commandLength) {
    source = null;
    timestampNs = nowNs;
    length = commandLength;
    return this;
  }

  @Override
  public long sequence() {
    return source == null ? 0 : source.sequence();
  }

  @Override
  public long timestampNs() {
    return timestampNs;
  }

  @Override
  public long sessionId() {
    return source == null ? 0 : source.sessionId();
  }

  @Override
  public long clientSequence() {
    return source == null ? 0 : source.clientSequence();
  }

  @Override
  public boolean possibleRepeat() {
    return source != null && source.possibleRepeat();
  }

  @Override
  public DirectBuffer buffer() {
    return command;
  }

  @Override
  public int offset() {
    return 0;
  }

  @Override
  public int length() {
    return length;
  }
}
