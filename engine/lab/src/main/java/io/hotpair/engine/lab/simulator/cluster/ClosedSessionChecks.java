package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.StreamType;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import io.hotpair.transport.sbe.RelayedDecoder;
import io.hotpair.transport.sbe.SessionOpenDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

/** Models the table of closed sessions, which keeps a late message from reopening a session. */
final class ClosedSessionChecks {
  private final SimRun sim;

  /** The remote sessions, by the sequence of the record that has closed them. */
  private final NavigableMap<Long, Long> closed = new TreeMap<>();

  /** The sessions that have a committed operation or name. */
  private final LongHashSet used = new LongHashSet();

  ClosedSessionChecks(SimRun sim) {
    this.sim = sim;
  }

  /** Handles a record when it is first committed. It may replace a lost history. */
  void onCommitted(byte[] bytes) {
    RecordFlyweight record = recordOf(bytes);
    closed.tailMap(record.sequence()).clear();
    if (record.kind() == RecordKind.SESSION_CLOSE && SessionIds.isRemote(record.sessionId())) {
      closed.put(record.sequence(), record.sessionId());
    } else if (usesSession(record)) {
      used.add(record.sessionId());
    }
  }

  private static RecordFlyweight recordOf(byte[] bytes) {
    return new RecordFlyweight().wrap(new UnsafeBuffer(bytes), 0, bytes.length);
  }

  private static boolean usesSession(RecordFlyweight record) {
    return record.kind() == RecordKind.OPERATION || record.kind() == RecordKind.SESSION_NAME;
  }

  /**
   * Returns whether the network must lose a client's frame, or a standby's copy of it. The protocol
   * assumes that no duplicate of an opening outlives its entry in the table, which a tiny table
   * would not ensure.
   */
  boolean isTooLate(SimNode receiver, Frame frame) {
    if (sim.reached().times(Capacity.CLOSED_SESSIONS) == 0) {
      return false;
    }
    if (frame.stream() == StreamType.CATCH_UP && frame.is(RelayedDecoder.TEMPLATE_ID)) {
      UnsafeBuffer relayed = new UnsafeBuffer(0, 0);
      new RelayedDecoder()
          .wrapAndApplyHeader(frame.buffer(), 0, new MessageHeaderDecoder())
          .wrapFrame(relayed);
      return opensUsedSession(receiver, relayed);
    }
    return frame.stream() == StreamType.INGRESS && opensUsedSession(receiver, frame.buffer());
  }

  private boolean opensUsedSession(SimNode receiver, DirectBuffer message) {
    MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
    return header.templateId() == SessionOpenDecoder.TEMPLATE_ID
        && isUsed(
            receiver, new SessionOpenDecoder().wrapAndApplyHeader(message, 0, header).sessionId());
  }

  /** A node's table follows its journal, so the records that wait for their commit count too. */
  private boolean isUsed(SimNode node, long sessionId) {
    long from = Math.max(node.protocol().committed() + 1, node.disk().first());
    return used.contains(sessionId)
        || LongStream.rangeClosed(from, node.disk().last())
            .mapToObj(sequence -> recordOf(node.disk().bytes(sequence)))
            .anyMatch(record -> usesSession(record) && record.sessionId() == sessionId);
  }

  /** Checks that a node's state has exactly the sessions that were closed last. */
  void check(SimNode node) {
    long capacity = sim.parameters().sizes().capacities().of(Capacity.CLOSED_SESSIONS);
    List<Long> expected = new ArrayList<>();
    for (long sessionId : closed.headMap(node.pipeline().applied(), true).values()) {
      if (!expected.contains(sessionId)) {
        expected.add(sessionId);
      }
      if (expected.size() > capacity) {
        expected.remove(0);
      }
    }
    List<Long> actual = new ArrayList<>();
    node.pipeline().replicated().closedSessions().forEach(actual::add);
    if (!actual.equals(expected)) {
      throw new Violation(
          "closed-sessions-are-known",
          node.name() + " has the closed sessions " + actual + ", not " + expected);
    }
  }
}
