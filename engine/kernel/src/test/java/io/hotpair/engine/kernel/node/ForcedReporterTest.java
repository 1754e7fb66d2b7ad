package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForcedReporterTest {
  private static final long MS = 1_000_000;

  @ParameterizedTest
  @CsvSource({"FORCED, 10, '[100, 150]'", "FORCED, 9, '[100, 150]'", "MAPPED, 10, []"})
  void shouldReportEvery50MsAsAForcedMemberOrJoiningReplica(
      Durability durability, long namedIncarnation, String expectedMs) {
    LogRig rig = new LogRig().start();
    List<Long> reportedMs = new ArrayList<>();
    PeerOutput output =
        Silent.except(PeerOutput.class, (name, any) -> reportedMs.add(rig.nowNs / MS));
    ForcedReporter reporter = new ForcedReporter(rig.protocol, output, durability);
    reporter.onTick(99 * MS); // it has no view yet

    rig.view(LogRig.view(1, 1, 1, LogRig.SELF, namedIncarnation, 1, 11));
    for (rig.nowNs = 100 * MS; rig.nowNs < 200 * MS; rig.nowNs += MS) {
      reporter.onTick(rig.nowNs);
    }

    assertEquals(expectedMs, reportedMs.toString());
    assertEquals(durability == Durability.FORCED, rig.protocol.forced().isAwaitingPrimary());
  }
}
