package io.hotpair.benchmarks.system;

import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.journal.Journal;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.CatchUpHandler;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.message.RecordHandler;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.streams.AnswerPublisher;
import io.hotpair.transport.streams.NodeTransport;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.SystemEpochNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Journals and forwards operations, without sessions, deduplication, views, commits or a service.
 * It allocates nothing per operation. Not thread-safe.
 */
final class FloorRelay implements ControlHandler, RecordHandler, CatchUpHandler, IngressHandler {
  private static final int WINDOW = 4096;
  private static final int SLOTS = 1 << 15;
  private static final long EPOCH = 1;

  private final int nodeId;
  private final boolean isFirst;
  private final boolean isAnswering;
  private final boolean isAcking;
  private final Journal journal;
  private final RecordWriter writer = new RecordWriter();
  private final RecordFlyweight record = new RecordFlyweight();
  private final UnsafeBuffer terms = new UnsafeBuffer(new byte[5 * Integer.BYTES]);
  private final UnsafeBuffer[] waiting = new UnsafeBuffer[SLOTS];
  private final int[] lengths = new int[SLOTS];
  private final Long2ObjectHashMap<AnswerPublisher> clients = new Long2ObjectHashMap<>();
  private NodeTransport transport;
  private long sent;
  private long answered;
  private long acked;
  private long peerHeld;

  FloorRelay(int nodeId, int hops, Journal journal) {
    this.nodeId = nodeId;
    this.journal = journal;
    isFirst = nodeId == FloorSystem.FIRST;
    isAnswering = isFirst == (hops == 4);
    isAcking = !isFirst && hops == 4;
    terms.putInt(0, WINDOW);
    terms.putInt(Integer.BYTES, Topology.MAX_PAYLOAD_LENGTH);
    terms.putInt(2 * Integer.BYTES, Integer.MAX_VALUE); // the session timeout
    terms.putInt(4 * Integer.BYTES, ReplicatedState.RULES);
  }

  void transport(NodeTransport value) {
    transport = value;
  }

  @Override
  public boolean onSessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    if (isAnswering && !clients.containsKey(sessionId)) {
      clients.put(sessionId, transport.openAnswers(responseChannel, responseStreamId));
    }
    if (isAnswering) {
      clients
          .get(sessionId)
          .publish(AnswerStatus.SESSION_OPENED, sessionId, 0, 0, terms, 0, terms.capacity());
    }
    return true;
  }

  @Override
  public boolean onOffer(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    if (!isFirst) {
      return true;
    }
    sendOn();
    long next = journal.lastSequence() + 1;
    if (next - oldestNeeded() >= SLOTS) {
      return false;
    }
    UnsafeBuffer slot = slot(next, RecordLayout.recordLength(length));
    int recordLength =
        writer.encode(
            slot, 0, RecordKind.OPERATION, sessionId, clientSequence, buffer, offset, length);
    writer.stamp(EPOCH, next, SystemEpochNanoClock.INSTANCE.nanoTime()).seal();
    journal.append(slot, 0, recordLength);
    lengths[index(next)] = recordLength;
    sendOn();
    return true;
  }

  private long oldestNeeded() {
    return isAnswering ? Math.min(sent, answered) : sent;
  }

  private UnsafeBuffer slot(long sequence, int length) {
    int index = index(sequence);
    if (waiting[index] == null || waiting[index].capacity() < length) {
      waiting[index] = new UnsafeBuffer(new byte[length]);
    }
    return waiting[index];
  }

  private static int index(long sequence) {
    return (int) sequence & (SLOTS - 1);
  }

  private int sendOn() {
    int count = 0;
    while (isFirst && sent < journal.lastSequence()) {
      int index = index(sent + 1);
      if (transport.records().offer(waiting[index], 0, lengths[index]) != SendResult.SENT) {
        return count;
      }
      sent++;
      count++;
    }
    return count;
  }

  @Override
  public boolean onRecord(int source, DirectBuffer buffer, int offset, int length) {
    record.wrap(buffer, offset, length);
    if (record.sequence() == journal.lastSequence() + 1) {
      journal.append(buffer, offset, length);
    }
    return !isAnswering || answer();
  }

  private boolean answer() {
    AnswerPublisher client = clients.get(record.sessionId());
    return client == null
        || client.publish(
                // OK would wait in a batch, and the floor is that of single hops.
                AnswerStatus.REPEAT,
                record.sessionId(),
                record.clientSequence(),
                record.sequence(),
                record.buffer(),
                record.payloadOffset(),
                record.payloadLength())
            != SendResult.BACK_PRESSURED;
  }

  @Override
  public void onAck(int fromId, long incarnation, long epoch, long held, long committed) {
    peerHeld = Math.max(peerHeld, held);
  }

  int onDuty() {
    int work = sendOn();
    while (isFirst && isAnswering && answered < peerHeld) {
      int index = index(answered + 1);
      record.wrap(waiting[index], 0, lengths[index]);
      if (!answer()) {
        return work;
      }
      answered++;
      work++;
    }
    long held = journal.lastSequence();
    if (isAcking && held != acked && transport.acks().ack(nodeId, 1, EPOCH, held, held)) {
      acked = held;
      work++;
    }
    return work;
  }

  @Override
  public boolean onCatchUp(
      int fromId,
      int targetId,
      long targetIncarnation,
      long epoch,
      DirectBuffer buffer,
      int offset,
      int length) {
    return true;
  }

  @Override
  public boolean onKeepAlive(long sessionId) {
    return true;
  }

  @Override
  public boolean onSessionClose(long sessionId) {
    return true;
  }
}
