package io.hotpair.engine.client;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Settings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PolledDriverTest {
  @Test
  void shouldRefuseAClientWithItsOwnThreadAndDoNothingOnceClosed() {
    ClientDriver driver = ClientDriver.launchPolled(Settings.defaults(), error -> {});
    try (driver) {
      assertFails(
          IllegalArgumentException.class,
          () -> AsyncClient.connect(new AsyncClientContext().driver(driver)),
          "cannot use a polled driver");
    }
    assertEquals(0, driver.poll());
  }
}
