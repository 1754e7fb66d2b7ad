package io.hotpair.engine.internal.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotpair.engine.config.WarmUpMode;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ports.HostConditions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WarmUpAgentTest {
  @TempDir private Path directory;
  private final SharedRole sharedRole = new SharedRole();
  private final HostConditions host = new HostConditions();
  private Path stage;
  private Path events;

  @BeforeEach
  void choosePaths() {
    stage = directory.resolve("rehearsal");
    events = directory.resolve("events.jsonl");
  }

  @Test
  @Tag("slow")
  void shouldWaitUntilTheNodeHasItsRole() throws IOException {
    try (EventLog log = EventLog.open(events, "node-0")) {
      WarmUpAgent agent = agent(stage, log);
      agent.doWork();
      assertFalse(Files.exists(stage));
      assertFalse(host.isWarm());
      sharedRole.set(NodeRole.HOT, 0, true, true);
      assertThrows(AgentTerminationException.class, agent::doWork);
    }
    assertTrue(host.isWarm());
    assertTrue(Files.readString(events).contains("\"rehearsed\""), Files.readString(events));
    assertFalse(Files.exists(stage), "journals of the rehearsal");
  }

  @Test
  void shouldReportAFailedWarmUpWithoutStoppingTheNode() throws IOException {
    sharedRole.set(NodeRole.HOT, 0, true, true);
    Path noDirectory = Files.createFile(directory.resolve("file")).resolve("rehearsal");
    try (EventLog log = EventLog.open(events, "node-0")) {
      assertThrows(AgentTerminationException.class, agent(noDirectory, log)::doWork);
    }
    assertFalse(host.isWarm());
    assertTrue(Files.readString(events).contains("\"notRehearsed\""), Files.readString(events));
  }

  @Test
  void shouldStopAndCleanUpWhenTheNodeIsClosed() throws IOException {
    sharedRole.set(NodeRole.PRIMARY, 1, true, true);
    try (EventLog log = EventLog.open(events, "node-0")) {
      Thread.currentThread().interrupt();
      WarmUpAgent agent = agent(stage, log);
      assertThrows(AgentTerminationException.class, agent::doWork);
      assertTrue(Thread.interrupted(), "the interrupt is passed on");
    }
    assertEquals("", Files.readString(events), "an end is no failure");
    assertFalse(Files.exists(stage), "journals of the rehearsal");
  }

  private WarmUpAgent agent(Path at, EventLog log) {
    return new WarmUpAgent(
        at,
        new HostClocks(0),
        new WarmUpAgent.RealNode(sharedRole, host, () -> 0, Durability.FORCED),
        log,
        WarmUpMode.FAILOVER,
        () -> fail("the data path was warmed up"));
  }
}
