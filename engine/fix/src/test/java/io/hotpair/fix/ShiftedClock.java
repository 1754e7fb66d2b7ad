package io.hotpair.fix;

import io.hotpair.engine.replica.ReplicaContext;
import java.io.File;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import quickfix.SystemTimeSource;

/** A clock that a test moves forward for itself and for its nodes, through a shared file. */
final class ShiftedClock implements SystemTimeSource {
  private final UnsafeBuffer shiftMs;

  ShiftedClock(Path directory) {
    File file = directory.resolve("clock").toFile();
    shiftMs =
        new UnsafeBuffer(
            file.exists()
                ? IoUtil.mapExistingFile(file, "clock")
                : IoUtil.mapNewFile(file, Long.BYTES));
  }

  void set(Instant time) {
    shiftMs.putLongVolatile(0, time.toEpochMilli() - System.currentTimeMillis());
  }

  @Override
  public long getTime() {
    return System.currentTimeMillis() + shiftMs.getLongVolatile(0);
  }

  @Override
  public LocalDateTime getNow() {
    return LocalDateTime.ofInstant(Instant.ofEpochMilli(getTime()), ZoneOffset.UTC);
  }

  /** Runs a FIX node with the clock in the parent of its directory. */
  public static void main(String[] arguments) throws InterruptedException {
    ShiftedClock clock = new ShiftedClock(Path.of(System.getProperty("hotpair.dir")).getParent());
    FixNode.run(new ReplicaContext().clock(() -> TimeUnit.MILLISECONDS.toNanos(clock.getTime())));
  }
}
