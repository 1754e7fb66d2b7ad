package io.hotpair.engine.process.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SoftHeapLimitTest {
  private static final long MIB = 1 << 20;

  @Test
  void shouldAllowThreeTimesTheLiveObjectsWithinBounds() {
    assertEquals(256 * MIB, SoftHeapLimit.bytes(6 * MIB, 8192 * MIB));
    assertEquals(32 * MIB, SoftHeapLimit.bytes(6 * MIB, 128 * MIB));
    assertEquals(3072 * MIB, SoftHeapLimit.bytes(1024 * MIB, 8192 * MIB));
    assertEquals(2048 * MIB, SoftHeapLimit.bytes(1024 * MIB, 2048 * MIB));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:+UseShenandoahGC", "-XX:+UseZGC"})
  void shouldFollowTheStateOfARealHeap(String collector) {
    long limitMib =
        Long.parseLong(Program.java(List.of(collector, "-Xmx2g"), Server.class).expect(0).strip());

    assertTrue(limitMib >= 600 && limitMib < 900, limitMib + " MiB");
  }

  /** Prints its limit once that has followed 200 MiB of state. */
  static final class Server {
    private Server() {}

    public static void main(String[] arguments) {
      SoftHeapLimit.follow();
      Await.COMMANDS.until("the least limit", () -> limitBytes() == 256 * MIB);
      byte[][] state = new byte[200 << 10][1000];
      Await.COMMANDS.until(() -> "a higher limit", System::gc, () -> limitBytes() >= 600 * MIB);
      System.out.println(limitBytes() / MIB);
      Reference.reachabilityFence(state);
    }

    private static long limitBytes() {
      var options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return Long.parseLong(options.getVMOption("SoftMaxHeapSize").getValue());
    }
  }
}
