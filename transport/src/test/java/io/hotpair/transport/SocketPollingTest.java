package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.agrona.nio.TransportPoller;
import org.junit.jupiter.api.Test;

/**
 * Checks that the socket polling option in .mvn/java-options takes effect, because Agrona could
 * rename the property.
 */
class SocketPollingTest {
  @Test
  void shouldGoThroughFewSocketsWithTheProjectsJvmOptions() {
    assertEquals(8, TransportPoller.ITERATION_THRESHOLD);
  }
}
