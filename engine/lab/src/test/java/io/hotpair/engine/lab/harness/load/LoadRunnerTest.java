package io.hotpair.engine.lab.harness.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadRunnerTest {
  /** A failed load must still report that it is done, because other threads wait for that. */
  @Test
  void shouldReportWhyItOfferedNothing() {
    Settings settings = Settings.defaults().with(Setting.IDLE, "sleepily");
    try (OperationSource source = FlowSources.open(FlowKind.KEY_VALUES, Optional.empty(), 1, 10)) {
      LoadRunner load = new LoadRunner(settings, source, LoadPlan.of(10, 10), LoadObserver.NONE);
      load.run();
      assertTrue(load.isDone());
      assertEquals(0, load.result().offered());
      assertTrue(load.trouble().contains("sleepily"), load.trouble());
    }
  }
}
