package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Subscription;
import io.aeron.driver.ThreadingMode;
import io.hotpair.testing.Await;
import io.hotpair.testing.TestFiles;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The buffers of a departed sender are unmapped by a background thread, not by the polling thread.
 */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class DepartedSenderTest {
  private static final int STREAM = 7;

  @TempDir private Path directory;
  private MediaDriverLauncher hearing;
  private MediaDriverLauncher sending;

  @AfterEach
  void close() {
    CloseHelper.closeAll(sending, hearing);
  }

  @Test
  void shouldUnmapAStreamThatIsGoneWithoutThePollingThread() {
    hearing = launch("hearing", false);
    sending = launch("sending", true);
    Subscription heard = hearing.aeron().addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM);
    Await.BUSY.until("bound", () -> invokeBoth() && heard.resolvedEndpoint() != null);
    sending
        .aeron()
        .addExclusivePublication(
            "aeron:udp?term-length=64k|endpoint=" + heard.resolvedEndpoint(), STREAM);
    Await.BUSY.until("heard", () -> invokeBoth() && heard.imageCount() == 1);
    assertEquals(2, mappings().size(), "the driver's and the client's");

    CloseHelper.close(sending);
    Await.BUSY.until("gone", () -> invoke(hearing) && heard.hasNoImages());
    Await.BUSY.until(
        "deleted", () -> invoke(hearing) && mappings().stream().allMatch(this::isDeleted));
    assertTrue(mappings().size() <= 1, "the driver's is gone: " + mappings());
    // No driver is invoked from here on. The client's mapping still exists, unless the steps above
    // took 3 s.
    Await.BUSY.until("unmapped", () -> mappings().isEmpty());
  }

  private MediaDriverLauncher launch(String name, boolean isClientInvoked) {
    return MediaDriverLauncher.launch(
        new MediaDriverContext()
            .name(name)
            .baseDirectory(directory)
            .threadingMode(ThreadingMode.INVOKER)
            .clientInvoker(isClientInvoked)
            .errorHandler(Throwable::printStackTrace));
  }

  private boolean invokeBoth() {
    return invoke(hearing) && invoke(sending);
  }

  private boolean invoke(MediaDriverLauncher launcher) {
    return launcher.invoke() >= 0;
  }

  private List<String> mappings() {
    return TestFiles.text(Path.of("/proc/self/maps"))
        .lines()
        .filter(line -> line.contains(hearing.directory() + "/images/"))
        .toList();
  }

  private boolean isDeleted(String mapping) {
    return mapping.endsWith("(deleted)");
  }
}
