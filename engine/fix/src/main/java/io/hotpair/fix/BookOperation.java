package io.hotpair.fix;

import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.service.Operation;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** An order book operation that was translated from a FIX message. */
final class BookOperation implements Operation {
  final MutableDirectBuffer command = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
  private Operation source;
  private int length;

  BookOperation wrap(Operation message, int commandLength) {
    source = message;
    length = commandLength;
    return this;
  }

  @Override
  public long sequence() {
    return source.sequence();
  }

  @Override
  public long timestampNs() {
    return source.timestampNs();
  }

  @Override
  public long sessionId() {
    return source.sessionId();
  }

  @Override
  public long clientSequence() {
    return source.clientSequence();
  }

  @Override
  public boolean possibleRepeat() {
    return source.possibleRepeat();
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
