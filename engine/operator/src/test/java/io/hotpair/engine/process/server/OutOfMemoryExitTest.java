package io.hotpair.engine.process.server;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.testing.Program;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OutOfMemoryExitTest {
  /** The shutdown's timer is interrupted if its server returns just as the timeout expires. */
  static final class Interrupted {
    public static void main(String[] arguments) {
      OutOfMemoryExit exit = new OutOfMemoryExit();
      Thread.currentThread().interrupt();
      exit.now();
    }
  }

  /** The timer can also come so late that its server has already closed the exit. */
  static final class Closed {
    public static void main(String[] arguments) {
      OutOfMemoryExit exit = new OutOfMemoryExit();
      exit.close();
      exit.now();
    }
  }

  @Test
  void shouldNotEndTheProcessOnceClosed() {
    Program.Result result = Program.java(List.of(), Closed.class).run();
    assertEquals(0, result.exitCode(), result::toString);
  }

  @Test
  void shouldPrintTheCauseOnAnInterruptedThread() {
    Program.Result result = Program.java(List.of(), Interrupted.class).run();
    assertEquals(1, result.exitCode());
    assertContains(result.err(), "hotpair: out of memory", "raise -Xmx");
  }
}
