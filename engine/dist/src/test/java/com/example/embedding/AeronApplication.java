package com.example.embedding;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/** Runs {@link Application}'s failover beside its own media driver and traffic. */
public final class AeronApplication {
  private static final String CHANNEL = "aeron:udp?term-length=64k|endpoint=127.0.0.1:";

  private long received;

  private AeronApplication() {}

  public static void main(String[] arguments) throws Exception {
    MediaDriver.Context context =
        new MediaDriver.Context()
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new SleepingMillisIdleStrategy())
            .dirDeleteOnShutdown(true);
    try (MediaDriver driver = MediaDriver.launchEmbedded(context);
        Aeron aeron =
            Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        Subscription in = aeron.addSubscription(CHANNEL + arguments[0], 1);
        Publication out = aeron.addPublication(CHANNEL + arguments[0], 1)) {
      CompletableFuture<Void> failover = CompletableFuture.runAsync(AeronApplication::failOver);
      AeronApplication application = new AeronApplication();
      while (!failover.isDone() || application.received == 0) {
        application.exchange(out, in);
      }
    }
    // The compiler would inline the constant of its own version.
    System.out.println(
        "Aeron " + Class.forName("io.aeron.AeronVersion").getField("VERSION").get(null));
  }

  private static void failOver() {
    try {
      Application.main(new String[] {"pair"});
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private void exchange(Publication out, Subscription in) throws InterruptedException {
    long next = received + 1;
    UnsafeBuffer message = new UnsafeBuffer(new byte[Long.BYTES]);
    message.putLong(0, next);
    while (out.offer(message) < 0) {
      Thread.sleep(1);
    }
    while (received != next) {
      in.poll((buffer, offset, length, header) -> received = buffer.getLong(offset), 1);
      Thread.sleep(1);
    }
  }
}
