package io.hotpair.gateway;

import io.hotpair.testing.Await;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BlockingTest extends GatewayFixture {
  @Test
  void shouldBlockWhileIdleAndServeAfterwards() throws IOException {
    start(Map.of());
    NassauClient alice = gateway.open("alice", 1);
    for (long number = 1; number <= 3; number++) {
      long before = gateway.waits();
      Await.await("the gateway has blocked", () -> gateway.waits() > before + 1);
      count(alice, number, number);
    }
  }
}
