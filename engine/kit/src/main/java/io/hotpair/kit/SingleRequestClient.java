package io.hotpair.kit;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.HotpairClient;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A client that has at most one operation in flight. */
final class SingleRequestClient implements AnswerListener, AutoCloseable {
  private final HotpairClient client;
  private DirectBuffer answer;
  private String lost;

  SingleRequestClient(TestPair pair) {
    client = pair.connect(this);
  }

  /** Offers an operation. Returns false if the caller must retry. */
  boolean offer(DirectBuffer operation) {
    answer = null;
    return client.offer(operation, 0, operation.capacity()) > 0;
  }

  /** Polls the client. Returns the answer to the last operation, or null if it has not arrived. */
  DirectBuffer poll() {
    client.poll();
    if (lost != null) {
      throw new AssertionError("the client has lost its session: " + lost);
    }
    return answer;
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    byte[] copy = new byte[length];
    buffer.getBytes(offset, copy);
    answer = new UnsafeBuffer(copy);
  }

  @Override
  public void onSessionLost(String reason) {
    lost = reason;
  }

  @Override
  public void close() {
    client.close();
  }
}
