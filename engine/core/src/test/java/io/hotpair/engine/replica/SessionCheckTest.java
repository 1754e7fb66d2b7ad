package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.internal.host.Host;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.streams.ClientTransport;
import io.hotpair.transport.streams.SharedStreams;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What real nodes respond to a client that may have missed the end of its session. */
@Tag("slow")
class SessionCheckTest {
  private static final long OPEN = 1;
  private static final long ENDED = 2;

  private final Set<String> received = new HashSet<>();

  @Test
  void shouldReportOnlyTheSessionThatDoesNotExist(@TempDir Path directory) {
    try (PairHarness pair = new PairHarness(directory, QueriedCounter::new).startAll()) {
      await("both are members", pair::isWhole);
      Host host = Host.of(pair.settings(0));
      try (MediaDriverLauncher driver = host.driver().forManyClients(Throwable::printStackTrace);
          ClientTransport client =
              ClientTransport.launch(
                  driver.aeron(),
                  host.topology(),
                  "127.0.0.1",
                  (node, status, id, number, sequence, buffer, at, length) ->
                      received.add(id + " " + status),
                  new FrameRejections(),
                  pair.cluster(),
                  SharedStreams.Users.SESSION)) {
        int stream = client.responseStreamId();
        String channel = client.responseChannel();
        repeatUntil(
            "1 SESSION_OPENED", client, () -> client.ingress().sessionOpen(OPEN, stream, channel));
        repeatUntil(
            "2 SESSION_CLOSED",
            client,
            () -> {
              client.ingress().sessionCheck(OPEN, stream, channel);
              client.ingress().sessionCheck(ENDED, stream, channel);
            });
        assertEquals(Set.of("1 SESSION_OPENED", "2 SESSION_CLOSED"), received);
      }
    }
  }

  private void repeatUntil(String response, ClientTransport client, Runnable request) {
    await(
        response,
        () -> {
          request.run();
          client.poll(100);
          return received.contains(response);
        });
  }
}
