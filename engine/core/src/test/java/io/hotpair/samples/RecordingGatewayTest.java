package io.hotpair.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.replica.PairHarness;
import io.hotpair.samples.RecordingGateway.Entry;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingGatewayTest {
  private final Map<String, Entry> requests = new ConcurrentHashMap<>();

  @Test
  @Tag("slow")
  void shouldApplyRetriedRequestsOnceAcrossARestart(@TempDir Path directory) {
    try (PairHarness pair = new PairHarness(directory, "unicast", 1, TallyService::new)) {
      pair.startAll();
      AsyncClientContext options = new AsyncClientContext().sessionName("gateway");
      try (AsyncClient client = pair.replica(0).client(options)) {
        assertEquals(1, addOne(client, "a"));
        assertEquals(1, addOne(client, "a"));
      }
      // The gateway died after it had recorded this request, and before it had sent it.
      requests.put("b", new Entry(requests.get("a").generation(), 2));
      try (AsyncClient client = pair.replica(0).client(options)) {
        assertEquals(2, addOne(client, "c"));
        assertEquals(3, addOne(client, "b"));
        assertEquals(1, addOne(client, "a"));
      }
    }
  }

  private long addOne(AsyncClient client, String requestId) {
    byte[] one = new byte[Long.BYTES];
    new UnsafeBuffer(one).putLong(0, 1);
    return new RecordingGateway(client, requests)
        .submitOnce(requestId, one)
        .join()
        .buffer()
        .getLong(0);
  }
}
