package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.internal.status.ProcessState;
import io.hotpair.engine.internal.text.Build;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class NoticeMetricTest {
  @Test
  void shouldCountTheCurrentNoticesByCode() {
    SortedMap<String, String> notices = new TreeMap<>();
    notices.put("clock.0", NoticeCode.CLOCK_SKEW.message("Node 0."));
    notices.put("clock.1", NoticeCode.CLOCK_SKEW.message("Node 1."));
    notices.put("disk", "a notice of an earlier release");
    Path path = Path.of("node");
    ProcessFile.Entry process =
        new ProcessFile.Entry(
            "node-0", 1, Build.CURRENT, null, true, path, path, "", path, notices, 0);
    ShownProcess shown =
        new ShownProcess("node-0", ProcessState.of(process, Map.of(), 0), Settings.defaults());

    HostMetrics metrics = new HostMetrics();
    metrics.add(shown, Optional.empty(), Optional.empty(), FailoverSteps.Known.NOTHING);

    assertEquals(
        List.of(
            "hotpair_notice{cluster=\"hotpair\",code=\"CLOCK_SKEW\",process=\"node-0\",severity=\"warning\"} 2.0",
            "hotpair_notice{cluster=\"hotpair\",code=\"OTHER\",process=\"node-0\",severity=\"warning\"} 1.0",
            "hotpair_process_notices{cluster=\"hotpair\",process=\"node-0\"} 3.0"),
        new String(metrics.text(), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.matches("hotpair_\\w*notice.*"))
            .toList());
  }
}
