package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.load.LoadTarget;
import java.util.function.IntSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/** A client and a subscriber that one thread polls alternately. Each has its own media driver. */
record SubscribedTarget(LoadTarget client, AutoCloseable subscriber, IntSupplier pollSubscriber)
    implements LoadTarget {

  @Override
  public long offer(DirectBuffer buffer, int offset, int length) {
    return client.offer(buffer, offset, length);
  }

  @Override
  public int poll() {
    return client.poll() + pollSubscriber.getAsInt();
  }

  @Override
  public long givenUp() {
    return client.givenUp();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(subscriber, client);
  }
}
