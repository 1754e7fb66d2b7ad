package io.hotpair.samples;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.Response;
import java.time.Duration;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** The manual's subscriber that starts from the state. */
public final class LateSubscriber {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private LateSubscriber() {}

  public static void join(
      AsyncClient client, byte[] query, Consumer<DirectBuffer> loader, OutputListener listener) {
    Response state = client.queryWithPosition("entries", query, TIMEOUT).join();
    loader.accept(state.buffer());
    client.subscribe(
        new FollowerContext().streamName("entries").after(state.position()).listener(listener));
  }
}
