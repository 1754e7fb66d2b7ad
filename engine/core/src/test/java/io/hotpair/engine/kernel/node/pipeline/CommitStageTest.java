package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.protocol.Member;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Truncation is tested in {@link io.hotpair.engine.kernel.node.TruncationTest}. */
class CommitStageTest {
  private static final Member OTHER = new Member(1, 3);

  @TempDir private Path directory;
  private final ScriptedService service = new ScriptedService();

  @Test
  void shouldApplyNothingThatAMemberHasNotAppended() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      primary.adoptWith(OTHER);
      primary.offer(5, 1, ScriptedService.operation(8, 0));
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5"), service.told);
      assertEquals(List.of("SESSION_OPENED 5.0"), primary.sent);

      primary.hear(OTHER, 1);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5", "operation 5.1"), service.told);
      assertEquals(List.of("SESSION_OPENED 5.0", "OK 5.1"), primary.sent);
    }
  }
}
