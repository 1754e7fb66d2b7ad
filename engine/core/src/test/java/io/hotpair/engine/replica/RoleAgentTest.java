package io.hotpair.engine.replica;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.duty.FailureLatch;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoleAgentTest {
  @TempDir private Path directory;
  private final List<String> told = new ArrayList<>();
  private final List<String> views = new ArrayList<>();
  private final FailureLatch failure = new FailureLatch(error -> {}, error -> {});
  private boolean isThrowing;
  private long applied;
  private long heldByPrimary;
  private long nowNs;
  private EventLog log;
  private RoleAgent agent;

  @BeforeEach
  void open() throws IOException {
    log = EventLog.open(directory.resolve("events.jsonl"), "node-0");
    agent =
        new RoleAgent(
            new Recorder(), () -> applied, () -> heldByPrimary, failure, log, () -> nowNs);
  }

  @AfterEach
  void close() {
    log.close();
  }

  @Test
  void shouldReportEveryRoleChangeInOrder() {
    change(1, NodeRole.CATCHING_UP);
    change(2, NodeRole.HOT);
    change(3, NodeRole.HOT);
    change(4, NodeRole.PRIMARY);
    agent.doWork();
    change(5, NodeRole.HOT);
    agent.doWork();
    assertEquals(List.of("CATCHING_UP 1", "HOT 2", "PRIMARY 4", "HOT 5"), told);
  }

  @Test
  void shouldReportEveryViewEvenIfTheRoleStays() {
    change(1, NodeRole.PRIMARY);
    change(2, NodeRole.PRIMARY);
    change(3, NodeRole.HOT);
    agent.doWork();
    agent.onClose();
    assertEquals(List.of("PRIMARY 1", "PRIMARY 2", "HOT 3"), views);
  }

  @Test
  void shouldReportThatAMemberWasDropped() {
    change(1, NodeRole.CATCHING_UP);
    change(2, NodeRole.HOT);
    change(3, NodeRole.CATCHING_UP);
    agent.doWork();
    assertEquals(List.of("CATCHING_UP 1", "HOT 2", "dropped 3", "CATCHING_UP 3"), told);
  }

  @Test
  void shouldReportCatchUpProgress() {
    applied = 5;
    agent.doWork();
    change(1, NodeRole.CATCHING_UP);
    agent.doWork();
    heldByPrimary = 20;
    agent.doWork();
    agent.doWork();
    applied = 21;
    agent.doWork();
    nowNs += 500_000_000;
    agent.doWork();
    change(2, NodeRole.HOT);
    applied = 22;
    nowNs += 500_000_000;
    agent.doWork();
    assertEquals(List.of("CATCHING_UP 1", "5 of 20", "21 of 21", "HOT 2"), told);
  }

  @Test
  void shouldReportADivergenceOnceAndEnd() {
    change(1, NodeRole.HOT);
    failure.fail(new DivergenceException(0, 1, 77), 77);
    assertThrows(AgentTerminationException.class, agent::doWork);
    assertEquals(List.of("HOT 1", "diverged 77"), told);
  }

  @Test
  void shouldContinueWhenTheListenerThrows() throws IOException {
    isThrowing = true;
    change(1, NodeRole.HOT);
    change(2, NodeRole.PRIMARY);
    agent.doWork();
    assertEquals(List.of("HOT 1", "PRIMARY 2"), told);
    log.close();
    String events = Files.readString(directory.resolve("events.jsonl"));
    assertContains(events, "roleListenerFailed", "no more HOT 1");
  }

  private void change(long version, NodeRole role) {
    agent.onView(role, new View(version, 1, 0, List.of(new Member(0, 1))));
  }

  private final class Recorder implements RoleListener {
    @Override
    public void onRoleChange(ReplicaRole role, View view) {
      add(role + " " + view.version());
    }

    @Override
    public void onViewChange(ReplicaRole role, View view) {
      views.add(role + " " + view.version());
    }

    @Override
    public void onDropped(View view) {
      add("dropped " + view.version());
    }

    @Override
    public void onCatchingUp(long done, long of) {
      add(done + " of " + of);
    }

    @Override
    public void onDiverged(long sequence) {
      add("diverged " + sequence);
    }

    private void add(String what) {
      told.add(what);
      if (isThrowing) {
        throw new IllegalStateException("no more " + what);
      }
    }
  }
}
