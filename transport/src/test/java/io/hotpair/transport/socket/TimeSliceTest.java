package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class TimeSliceTest {
  private static final Path OWN_SCHEDULING = Path.of("/proc/thread-self/sched");

  @Test
  void shouldShortenTheSliceOfOnlyTheThreadThatWaits() throws Exception {
    assumeTrue(Files.exists(OWN_SCHEDULING) && !ownSlice().isEmpty(), "this needs Linux 6.12");
    assumeTrue(
        Files.readString(Path.of("/proc/self/status")).contains("Seccomp:\t0"),
        "a system call filter prevents it");
    List<String> usual = ownSlice();
    FutureTask<List<String>> waiter =
        new FutureTask<>(() -> {
          try (ReadySockets sockets = new ReadySockets()) {
            new SocketIdleStrategy(sockets).idle();
          }
          return ownSlice();
        });

    new Thread(waiter).start();

    assertEquals(List.of(Integer.toString(TimeSlice.SLICE_NS)), waiter.get());
    assertEquals(usual, ownSlice());
  }

  private static List<String> ownSlice() throws IOException {
    return Files.readAllLines(OWN_SCHEDULING).stream()
        .filter(line -> line.startsWith("se.slice"))
        .map(line -> line.replaceAll("\\D", ""))
        .toList();
  }
}
