package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.drill.proof.AnswerGap;
import io.hotpair.engine.lab.harness.PairSite;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimelineTest {
  private final StringWriter out = new StringWriter();
  private final Timeline timeline =
      new Timeline(
          new Screen(new PrintWriter(out, true), false),
          PairSite.alone(Settings.defaults(), Path.of("")));

  private String suspected(long silentNs, long patienceNs) {
    Map<String, Object> fields = Map.of("node", 0L, "silentNs", silentNs, "patienceNs", patienceNs);
    timeline.onEvent(new LoggedEvent(0, "watchdog", "suspected", fields));
    return out.toString();
  }

  @Test
  void shouldReportThatAProcessHasEnded() {
    String said = suspected(100_000, 0);
    assertTrue(said.contains("A: its process has exited"), said);
  }

  @Test
  void shouldReportForHowLongANodeWasSilent() {
    String said = suspected(21_500_000, 20_000_000);
    assertTrue(said.contains("A: silent for 21.5 ms (timeout 20.0 ms)"), said);
  }

  private String gapAfter(String process, String role) {
    Kill kill = new Kill(process, role, 1, 1_000_000, false);
    Failover failover = new Failover(kill, 1_000_000, 2, 3, 4, 5, 6);
    timeline.onGap(new FailoverGap(failover, new AnswerGap(500_000, 4_000_000, 1)));
    return out.toString();
  }

  @Test
  void shouldReportWhenAnswersResumeAfterAKill() {
    String said = gapAfter("node-0", "primary");

    assertTrue(said.contains("after 3.0 ms, with answers from B"), said);
    assertTrue(said.contains("resume from B, 3.0 ms after the kill; longest gap 3.5 ms"), said);
  }

  @Test
  void shouldNotReportAGapAfterAWatchdogIsKilled() {
    assertEquals("", gapAfter("watchdog", "watchdog"));
  }
}
