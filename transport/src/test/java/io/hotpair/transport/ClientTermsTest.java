package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.status.SystemCounterDescriptor;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientTermsTest {
  @Test
  void shouldAcceptLongerTermsThanExpectedOnlyWhileTheyFitInFull(@TempDir Path memory) {
    MediaDriverContext context =
        new MediaDriverContext().baseDirectory(memory).errorHandler(error -> {});
    try (MediaDriverLauncher node = MediaDriverLauncher.launch(context)) {
      ClientCapacity room =
          new ClientCapacity(() -> 0, DriverSettings.DATA_TERM_LENGTH, error -> {});
      room.open(node.aeron());
      room.sample();
      long mapped =
          node.aeron()
              .countersReader()
              .getCounterValue(SystemCounterDescriptor.BYTES_CURRENTLY_MAPPED.id());
      long fitting = (memory.toFile().getTotalSpace() - mapped) / (48 << 20);

      long accepted = 0;
      while (accepted <= fitting && room.acceptsTerms(16 << 20)) {
        accepted++;
      }

      assertEquals(fitting, accepted);
      assertTrue(room.acceptsTerms(DriverSettings.DATA_TERM_LENGTH));
    }
  }
}
