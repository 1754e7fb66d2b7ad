package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.NotAppliedException;
import io.hotpair.engine.client.Response;
import io.hotpair.engine.client.SessionInfo;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/** The named client. It reports every answer and every session to the model. */
final class Gateway implements AutoCloseable {
  private static final int INVALID_EVERY = 17;

  private record Pending(long operation, CompletableFuture<Response> answer) {}

  private final Cluster cluster;
  private final ReferenceModel model;

  private final List<Pending> pending = new ArrayList<>();
  private AsyncClient client;
  private long operations;

  /** The record that the operator has skipped last. */
  long skippedRecord;

  Gateway(Cluster cluster, ReferenceModel model) {
    this.cluster = cluster;
    this.model = model;
  }

  /** Starts a new process, which takes over the name. */
  void restart() throws IOException {
    close();
    client =
        AsyncClient.connect(
            new AsyncClientContext().settings(cluster.settings()).sessionName("gateway"));

    CompletableFuture<SessionInfo> opened = client.opened();
    cluster.await("the name is open", opened::isDone);
    model.onOpened(opened.join());
  }

  /** Submits operations without waiting for their answers. */
  void submitBurst(int count) {
    for (int i = 0; i < count; i++) {
      submit(++operations % INVALID_EVERY == 0 ? ChainService.INVALID : operations);
    }
  }

  void submit(long operation) {
    byte[] bytes = new byte[Long.BYTES];
    new UnsafeBuffer(bytes).putLong(0, operation);
    pending.add(new Pending(operation, client.submit(bytes, Duration.ofHours(1))));
  }

  void awaitAnswers() throws IOException {
    for (Pending each : pending) {
      cluster.await("operation " + each.operation + " is answered", each.answer::isDone);
      if (each.operation < 0) {
        NotAppliedException failure = (NotAppliedException) each.answer.exceptionNow();
        assertEquals(NotAppliedException.Reason.SKIPPED, failure.reason());
        model.onSkipped(each.operation, skippedRecord);
      } else {
        model.onAnswer(each.operation, each.answer.join());
      }
    }
    pending.clear();
  }

  @Override
  public void close() {
    CloseHelper.close(client);
  }
}
