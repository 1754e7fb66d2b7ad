package tally;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Uses the polling API to add 1 to the tally each millisecond, and measures the longest gap. */
final class PollingTallyClient implements AnswerListener {
  private static final int OPERATIONS = 10_000;
  private static final int PRINTED_EACH = 1_000;

  private int answered;
  private long lastNs;
  private long longestGapNs;

  public static void main(String[] arguments) {
    PollingTallyClient answers = new PollingTallyClient();
    try (HotpairClient client = HotpairClient.connect(new ClientContext().listener(answers))) {
      client.awaitOpen(30_000);
      answers.run(client);
    }
  }

  private void run(HotpairClient client) {
    UnsafeBuffer one = new UnsafeBuffer(new byte[Long.BYTES]);
    one.putLong(0, 1);
    long startNs = System.nanoTime();
    lastNs = startNs;
    for (int offered = 0; answered < OPERATIONS; ) {
      boolean isDue = System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(offered);
      if (isDue && offered < OPERATIONS && client.offer(one, 0, one.capacity()) > 0) {
        offered++;
      }
      if (client.poll() == 0) {
        LockSupport.parkNanos(50_000);
      }
    }
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    long nowNs = System.nanoTime();
    longestGapNs = Math.max(longestGapNs, nowNs - lastNs);
    lastNs = nowNs;
    if (++answered % PRINTED_EACH == 0) {
      System.out.printf(
          "%d answered, the tally is %d, the longest gap was %d ms%n",
          answered, buffer.getLong(offset), TimeUnit.NANOSECONDS.toMillis(longestGapNs));
      longestGapNs = 0;
    }
  }

  @Override
  public void onSessionLost(String reason) {
    throw new IllegalStateException(reason);
  }
}
