package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.node.SharedRole;
import io.hotpair.engine.internal.node.StageObserver;
import io.hotpair.engine.internal.rehearsal.NodeRehearsal;
import io.hotpair.engine.internal.rehearsal.RealParts;
import io.hotpair.engine.internal.snapshot.Pacer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;

/**
 * Rehearses failovers once the node has its place, because clients may be waiting for that: the
 * first real one may come after months, and would else load classes and run code that is not
 * compiled. A node that cannot rehearse goes on without.
 */
final class RehearsalAgent implements Agent {
  private static final int CPU_PERCENT = 25;

  private final Path directory;
  private final EpochNanoClock epochClock;
  private final SharedRole sharedRole;
  private final EventLog log;
  private final NanoClock clock;

  /** The directory is its own, and deleted in the end. */
  RehearsalAgent(
      Path directory,
      EpochNanoClock epochClock,
      SharedRole sharedRole,
      EventLog log,
      NanoClock clock) {
    this.directory = directory;
    this.epochClock = epochClock;
    this.sharedRole = sharedRole;
    this.log = log;
    this.clock = clock;
  }

  @Override
  public int doWork() {
    if (!sharedRole.isAnswering()) {
      return 0;
    }
    try {
      rehearse();
    } catch (IOException | RuntimeException e) {
      // An interrupt is the node's end, which is nobody's failure.
      if (!Thread.currentThread().isInterrupted()) {
        log.event("notRehearsed", "why", String.valueOf(e.getMessage()));
      }
    } finally {
      IoUtil.delete(directory.toFile(), true);
    }
    throw new AgentTerminationException("rehearsed, or not able to");
  }

  private void rehearse() throws IOException {
    IoUtil.delete(directory.toFile(), true);
    long fromNs = clock.nanoTime();
    try (EventLog rehearsedLog = EventLog.open(directory.resolve("events"), "rehearsal")) {
      LoggedNodeEvents events =
          new LoggedNodeEvents(
              rehearsedLog, sequence -> {}, StageObserver.NONE, ns -> {}, new RoleChanges(null));
      RealParts parts = new RealParts(epochClock, events, new FramedViews(clock));
      Pacer pacer = new Pacer(CPU_PERCENT, clock);
      try (NodeRehearsal rehearsal = new NodeRehearsal(directory.resolve("nodes"), parts, pacer)) {
        long answered = rehearsal.rehearse();
        long tookMs = TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - fromNs);
        log.event("rehearsed", "operations", answered, "tookMs", tookMs);
      }
    }
  }

  @Override
  public String roleName() {
    return "hotpair-rehearsal";
  }
}
