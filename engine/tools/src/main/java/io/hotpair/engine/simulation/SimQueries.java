package io.hotpair.engine.simulation;

import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.message.IngressPublisher;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends a client's queries, one at a time. Each query asks for the number of applied operations,
 * and is retried until it is answered.
 */
final class SimQueries {
  private static final long AGAIN_NS = 25_000_000;

  private final SimRun sim;
  private final String name;
  private final SimRandom random;
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[0]);
  private long sessionId;
  private long number;
  private long seenSequence;
  private long seenCount;
  private long leastCount;
  private long askedNs;
  private long nextNs;
  private boolean isOpen;
  private boolean isSequenced;

  SimQueries(SimRun sim, String name, SimRandom random) {
    this.sim = sim;
    this.name = name;
    this.random = random;
  }

  /** Resets the state for a new session. */
  void begin(long newSessionId) {
    sessionId = newSessionId;
    number = 0;
    seenSequence = 0;
    seenCount = 0;
    isOpen = false;
  }

  /** Sends a query if one is due. */
  void onTime(IngressPublisher ingress, boolean isStopped, long nowNs) {
    boolean isAgain = isOpen;
    if (isOpen ? nowNs - askedNs < AGAIN_NS : isStopped || nowNs < nextNs) {
      return;
    }
    if (!isOpen) {
      isOpen = true;
      number++;
      isSequenced = random.happens(0.5);
      leastCount = isSequenced ? sim.lastReceivedCount() : seenCount;
      nextNs = nowNs + random.about(sim.parameters().thinkNs());
    }
    askedNs = nowNs;
    long atLeast = isSequenced ? IngressHandler.SEQUENCED : seenSequence;
    ingress.query(sessionId, number, atLeast, isAgain, buffer, 0);
  }

  /**
   * Records the sequence and the operation count in an answer that the client has received. Later
   * queries must not return an older state.
   */
  void onSeen(long sequence, byte[] answer) {
    buffer.wrap(answer);
    long count = buffer.getLong(0, ByteOrder.LITTLE_ENDIAN);
    seenSequence = Math.max(seenSequence, sequence);
    seenCount = Math.max(seenCount, count);
    sim.onCountReceived(count);
  }

  void onAnswer(Answer answer) {
    if (!isOpen || answer.clientSequence() != number) {
      return;
    }
    isOpen = false;
    buffer.wrap(answer.bytes());
    long count = buffer.getLong(0, ByteOrder.LITTLE_ENDIAN);
    if (count < leastCount) {
      throw new Violation(
          isSequenced ? "linearizable" : "reads-its-writes",
          name + " is told of " + count + " operations, " + leastCount + " were answered before");
    }
    onSeen(answer.sequence(), answer.bytes());
  }

  boolean isOpen() {
    return isOpen;
  }
}
