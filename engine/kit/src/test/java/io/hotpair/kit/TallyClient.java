package io.hotpair.kit;

import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Settings;
import io.hotpair.testing.StrictListener;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A client that repeatedly adds 1 to the tally. */
final class TallyClient implements StrictListener, AutoCloseable {
  private final UnsafeBuffer one = new UnsafeBuffer(new byte[Long.BYTES]);
  private final HotpairClient client;
  private int offered;
  private int answered;
  private long tally;

  TallyClient(TestPair pair) {
    one.putLong(0, 1);
    client = pair.connect(this);
  }

  /** Connects with custom settings. */
  TallyClient(Settings settings) {
    one.putLong(0, 1);
    client = HotpairClient.connect(new ClientContext().settings(settings).listener(this));
    client.awaitOpen(TimeUnit.MINUTES.toMillis(1));
  }

  /** Offers a number of operations, waits for all answers, and returns the tally. */
  long add(int operations) {
    int end = offered + operations;
    while (answered < end) {
      if (offered < end && client.offer(one, 0, one.capacity()) > 0) {
        offered++;
      }
      if (client.poll() == 0) {
        Thread.yield();
      }
    }
    return tally;
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    answered++;
    tally = buffer.getLong(offset);
  }

  @Override
  public void close() {
    client.close();
  }
}
