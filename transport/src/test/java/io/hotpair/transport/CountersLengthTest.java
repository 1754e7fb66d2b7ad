package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.driver.ThreadingMode;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the actual size of the counters buffer, because an embedded driver touches all of it at
 * startup.
 */
class CountersLengthTest {
  @Test
  void shouldHaveRoomFor8192CountersAndNoMore() {
    List<Throwable> errors = new ArrayList<>();
    try (MediaDriverLauncher driver =
        MediaDriverLauncher.launch(
            new MediaDriverContext()
                .name("counters-length")
                .threadingMode(ThreadingMode.INVOKER)
                .errorHandler(errors::add))) {
      assertEquals(8_191, driver.aeron().countersReader().maxCounterId());
    }
    assertEquals(List.of(), errors);
  }
}
