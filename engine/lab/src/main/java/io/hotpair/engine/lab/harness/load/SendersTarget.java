package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.flow.Query;
import io.hotpair.engine.internal.warmup.SenderClients;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A load target that sends each operation of a source in its sender's session. It reports the
 * answers in the order of the operations.
 */
final class SendersTarget implements LoadTarget, SenderClients.Listener {
  private final OperationSource source;
  private final AnswerSink sink;
  private final LoadObserver observer;
  private final QueryCounts queries;
  private final SenderClients senders;

  /**
   * The answers that have overtaken another sender's, by number. The sessions' windows bound them.
   */
  private final Long2ObjectHashMap<Early> early = new Long2ObjectHashMap<>();

  private long reported;

  private record Early(int nodeId, DirectBuffer answer) {}

  /** Opens all sessions now, because opening one takes longer than a failover. */
  SendersTarget(
      Settings settings,
      OperationSource source,
      SenderClients.TakenName takenName,
      AnswerSink sink,
      LoadObserver observer,
      QueryCounts queries,
      BooleanSupplier isStopped) {
    this.queries = queries;
    this.source = source;
    this.sink = sink;
    this.observer = observer;
    senders =
        new SenderClients(
            settings,
            source.isOrderStrict(),
            takenName,
            this,
            error -> System.err.println("hotpair client: " + error.getMessage()));
    try {
      source.senders().forEach(senders::connect);
      for (HotpairClient client : clients()) {
        HotpairTarget.awaitOpen(client, senders::poll, isStopped);
      }
    } catch (RuntimeException e) {
      senders.close();
      throw e;
    }
  }

  List<HotpairClient> clients() {
    return senders.clients();
  }

  /** Offers the operation that the source has produced last. */
  @Override
  public long offer(DirectBuffer buffer, int offset, int length) {
    long number = senders.offer(source.sender(), buffer, offset, length);
    return number > 0 ? number : NO_ROOM;
  }

  @Override
  public int poll() {
    return senders.poll();
  }

  @Override
  public void onSent(long number, long sessionId, long clientSequence) {
    observer.onSentBy(number, sessionId, clientSequence);
  }

  @Override
  public void onAnswer(long number, int nodeId, DirectBuffer buffer, int offset, int length) {
    if (number != reported + 1) {
      byte[] copy = new byte[length];
      buffer.getBytes(offset, copy);
      early.put(number, new Early(nodeId, new UnsafeBuffer(copy)));
      return;
    }
    long nowNs = System.nanoTime();
    sink.onAnswer(++reported, nodeId, nowNs, buffer, offset, length);
    for (Early next; (next = early.remove(reported + 1)) != null; ) {
      sink.onAnswer(++reported, next.nodeId(), nowNs, next.answer(), 0, next.answer().capacity());
    }
  }

  @Override
  public void query(Query query) {
    senders.query(query.sender(), new UnsafeBuffer(query.bytes()));
  }

  @Override
  public void onQueryResponse(boolean isRefused) {
    queries.add(isRefused);
  }

  @Override
  public void close() {
    senders.close();
  }
}
