package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.flow.Query;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.standalone.StateWatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/** A load target that uses {@link HotpairClient}. */
public final class HotpairTarget implements LoadTarget, AnswerListener {
  private static final long OPEN_TIMEOUT_S = 60;
  private static final String WHAT_TO_CHECK =
      "check that the watchdog and the nodes are running, and that they use the same cluster,"
          + " channel, group, ports and interface as this command";

  private final AnswerSink sink;
  private final QueryCounts queries;
  private final HotpairClient client;

  /** Connects, and waits until the session is open. */
  public HotpairTarget(ClientContext context, AnswerSink sink) {
    this(context, sink, new QueryCounts(), () -> false);
  }

  HotpairTarget(
      ClientContext context, AnswerSink sink, QueryCounts queries, BooleanSupplier isStopped) {
    this.sink = sink;
    this.queries = queries;
    client = HotpairClient.connect(context.listener(this));
    try {
      awaitOpen(client, client::poll, isStopped);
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
  static void awaitOpen(HotpairClient client, IntSupplier poll, BooleanSupplier isStopped) {
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(OPEN_TIMEOUT_S);
    IdleStrategy idle = new BackoffIdleStrategy();
    boolean hasPrinted = false;
    while (!client.isOpen() && !client.isClosedByService()) {
      idle.idle(poll.getAsInt());
      String why = client.standstill();
      if (why != null && !hasPrinted) {
        hasPrinted = true;
        System.err.println("hotpair: no session yet: " + why);
      }
      if (isStopped.getAsBoolean()) {
        throw new CommandException("stopped before a session was open; nothing was sent");
      }
      if (System.nanoTime() - deadlineNs > 0) {
        throw new CommandException(
            "no primary opened a session within "
                + OPEN_TIMEOUT_S
                + " s: "
                + (why == null ? WHAT_TO_CHECK : why));
      }
    }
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
  public void query(Query query) {
    client.query(new UnsafeBuffer(query.bytes()), 0, query.bytes().length);
  }

  @Override
  public void onQueryAnswer(
      long query, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    queries.add(false);
  }

  @Override
  public void onQueryRefused(long query, String reason) {
    queries.add(true);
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

  /** The load goes on, and an empty answer fails a comparison with the reference run's. */
  @Override
  public void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
    onAnswer(clientSequence, sequence, nodeId, new UnsafeBuffer(0, 0), 0, 0);
  }

  @Override
  public void onSkipped(long clientSequence, long sequence, int nodeId) {
    onNoAnswer(clientSequence, sequence, nodeId, "");
  }

  @Override
  public void onSessionLost(String reason) {
    throw new CommandException(
        "the client's session was lost: "
            + reason
            + (client.isClosedByService() ? " " + StateWatch.REMEDY : ""));
  }

  @Override
  public void close() {
    client.close();
  }
}
