package io.hotpair.engine.harness.load;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.process.CommandException;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/** A load target that uses {@link HotpairClient}. */
public final class HotpairTarget implements LoadTarget, AnswerListener {
  private static final long OPEN_TIMEOUT_MS = 60_000;
  private static final long WHY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

  private final AnswerSink sink;
  private final HotpairClient client;

  /** Connects, and waits until the session is open. */
  public HotpairTarget(ClientContext context, AnswerSink sink) {
    this.sink = sink;
    client = HotpairClient.connect(context.listener(this));
    try {
      awaitOpen();
    } catch (IllegalStateException e) {
      client.close();
      throw new CommandException(e.getMessage(), e);
    } catch (CommandException e) {
      client.close();
      throw e;
    }
  }

  /**
   * Waits for the session to open. If the cluster reports that it is stalled, prints the reason
   * immediately and keeps waiting.
   */
  private void awaitOpen() {
    long untilNs = System.nanoTime() + WHY_TIMEOUT_NS;
    while (!client.isOpen() && System.nanoTime() - untilNs < 0) {
      if (client.poll() == 0) {
        Thread.yield();
      }
      if (client.standstill() != null) {
        System.err.println("hotpair: no session yet: " + client.standstill());
        break;
      }
    }
    client.awaitOpen(OPEN_TIMEOUT_MS);
  }

  public HotpairClient client() {
    return client;
  }

  @Override
  public long offer(DirectBuffer buffer, int offset, int length) {
    long number = client.offer(buffer, offset, length);
    return number > 0 ? number : NO_ROOM;
  }

  @Override
  public int poll() {
    return client.poll();
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    sink.onAnswer(clientSequence, nodeId, System.nanoTime(), buffer, offset, length);
  }

  @Override
  public void onSessionLost(String reason) {
    throw new CommandException("the client's session was lost: " + reason);
  }

  @Override
  public void close() {
    client.close();
  }
}
