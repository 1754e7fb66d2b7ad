package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.HotpairClient;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The load for the only client of a {@link io.hotpair.samples.TallyService}. Each operation adds 1,
 * so the answer to operation n must be n. Use this class on the client's thread.
 */
final class TallyLoad implements AnswerListener {
  private final UnsafeBuffer one = new UnsafeBuffer(new byte[Long.BYTES]);
  private long earlier;
  private long offered;
  private long answered;
  private String error;
  private long answeredAtNs = System.nanoTime();
  private long longestGapNs;

  TallyLoad() {
    one.putLong(0, 1);
  }

  /** Expects the answers to continue after the given number of earlier clients' operations. */
  void continueAfter(long operations) {
    earlier = operations;
  }

  /** Offers operations. Waits for space, but not for the answers. */
  void offer(HotpairClient client, int count) {
    for (int i = 0; i < count; i++) {
      await("room", client::poll, () -> client.offer(one, 0, Long.BYTES) > 0);
      offered++;
    }
  }

  /** Waits for all answers, and checks that they are correct. */
  void awaitAnswers(HotpairClient client) {
    await("every answer", client::poll, () -> answered == offered);
    assertEquals(null, error);
  }

  void resetLongestGap() {
    answeredAtNs = System.nanoTime();
    longestGapNs = 0;
  }

  /** Returns the longest time without an answer since {@link #resetLongestGap}. */
  long longestGapNs() {
    return longestGapNs;
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    answered++;
    long nowNs = System.nanoTime();
    longestGapNs = Math.max(longestGapNs, nowNs - answeredAtNs);
    answeredAtNs = nowNs;
    long sum = buffer.getLong(offset);
    if (sum != earlier + clientSequence && error == null) {
      error = "operation " + clientSequence + " was answered with " + sum;
    }
  }

  @Override
  public void onSessionLost(String reason) {
    error = "session lost: " + reason;
  }
}
