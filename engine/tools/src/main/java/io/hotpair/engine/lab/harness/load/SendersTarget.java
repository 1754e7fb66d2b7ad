package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.warmup.SenderClients;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;

/** A load target that sends each operation of a source in its sender's session. */
final class SendersTarget implements LoadTarget, SenderClients.Listener {
  private final OperationSource source;
  private final AnswerSink sink;
  private final LoadObserver observer;
  private final SenderClients senders;

  /** Opens all sessions now, because opening one takes longer than a failover. */
  SendersTarget(
      Settings settings,
      OperationSource source,
      AnswerSink sink,
      LoadObserver observer,
      BooleanSupplier isStopped) {
    this.source = source;
    this.sink = sink;
    this.observer = observer;
    senders =
        new SenderClients(
            settings, this, error -> System.err.println("hotpair client: " + error.getMessage()));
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
    sink.onAnswer(number, nodeId, System.nanoTime(), buffer, offset, length);
  }

  @Override
  public void close() {
    senders.close();
  }
}
