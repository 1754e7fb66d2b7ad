package io.hotpair.engine.process.server;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.testing.Program;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OutOfMemoryExitTest {
  /** The shutdown's timer is interrupted if its server returns just as the time is up. */
  static final class Interrupted {
    public static void main(String[] arguments) {
      OutOfMemoryExit exit = new OutOfMemoryExit();
      Thread.currentThread().interrupt();
      exit.now();
    }
  }

  @Test
  void shouldPrintTheCauseOnAnInterruptedThread() {
    Program.Result result = Program.java(List.of(), Interrupted.class).run();
    assertEquals(1, result.exitCode());
    assertContains(result.err(), "hotpair: out of memory", "raise -Xmx");
  }
}
