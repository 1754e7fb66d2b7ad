package io.hotpair.benchmarks.system;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.process.CommandException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * The futures client under load. A response counts as received when the future's continuation runs,
 * so its latency includes both hand-overs between threads.
 */
final class FuturesTarget implements LoadTarget {
  private static final Duration TIMEOUT = Duration.ofSeconds(RunningSystem.START_TIMEOUT_S);
  private static final int POLL_LIMIT = 1024;

  private final AnswerSink sink;
  private final AsyncClient client;

  /** The maximum number of operations in flight, which is the same as for the polling client. */
  private final int window;

  private final ManyToOneConcurrentArrayQueue<Completion> completions;
  private long offered;
  private long done;

  private record Completion(long number, long atNs, Throwable failure) {}

  FuturesTarget(Settings settings, AnswerSink sink) {
    this.sink = sink;
    window = settings.getInt(Setting.SESSION_WINDOW);
    completions = new ManyToOneConcurrentArrayQueue<>(2 * window);
    client =
        AsyncClient.connect(
            new AsyncClientContext()
                .settings(settings.with(Setting.THREADS, "shared"))
                .maxPending(window));
    try {
      client.opened().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    } catch (CompletionException e) {
      String problem = client.status().problem();
      client.close();
      throw new CommandException("The futures client has no session: " + problem, e);
    }
  }

  @Override
  public long offer(DirectBuffer buffer, int offset, int length) {
    if (offered - done >= window) {
      return NO_ROOM;
    }
    byte[] operation = new byte[length];
    buffer.getBytes(offset, operation);
    long number = ++offered;
    var unused =
        client
            .submit(operation, TIMEOUT)
            .whenComplete((response, failure) ->
                completions.add(new Completion(number, System.nanoTime(), failure)));
    return number;
  }

  @Override
  public int poll() {
    return completions.drain(this::onCompletion, POLL_LIMIT);
  }

  private void onCompletion(Completion completion) {
    if (completion.failure != null) {
      throw new CommandException(completion.failure.getMessage(), completion.failure);
    }
    done++;
    sink.onAnswer(completion.number, completion.atNs);
  }

  @Override
  public void close() {
    client.close();
  }
}
