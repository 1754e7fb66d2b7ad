package io.hotpair.engine.internal.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.testing.Program;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs real collectors, because the room depends on when they start a full collection. */
class HeapRoomTest {
  private static final int STATE_MIB = 100;

  @ParameterizedTest
  @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseParallelGC"})
  void shouldLetAGrownHeapGrowALittleMoreWithoutAFullCollection(String collector) {
    List<String> options = List.of(collector, "-Xmn4m", "-Xms48m", "-Xmx1g", "-Xlog:gc:stderr");

    Program.Result result = Program.java(options, GrownNode.class).run();

    assertEquals(0, result.exitCode(), result.err());
    // The room is 32 MiB less a margin of 3. A young collection in between can promote up to 4.
    assertEquals(29, Double.parseDouble(result.out()), 4);
    assertFalse(result.err().contains("Pause Full"), result.err());
  }

  /** Grows the heap, as a replay does. Then prints the warm-up's room in MiB, and takes it. */
  static final class GrownNode {
    private static final int OBJECT_BYTES = 64 << 10;

    private GrownNode() {}

    public static void main(String[] arguments) {
      List<byte[]> live = new ArrayList<>();
      while (live.size() < (STATE_MIB << 20) / OBJECT_BYTES) {
        live.add(new byte[OBJECT_BYTES]);
      }
      HeapRoom room = new HeapRoom();
      System.out.println(room.bytes() >> 20);
      while (room.bytes() > 0) {
        live.add(new byte[OBJECT_BYTES]);
      }
    }
  }
}
