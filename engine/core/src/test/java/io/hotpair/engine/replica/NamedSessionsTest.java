package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.pipeline.NamedIngress;
import io.hotpair.engine.session.SessionName;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A name moves between remote and in-process clients of a real pair. */
@Tag("slow")
class NamedSessionsTest {
  private static final SessionName GATEWAY = SessionName.of("gateway").withAnswersAfter(0);
  private static final UnsafeBuffer OPERATION = new UnsafeBuffer(new byte[1]);

  @TempDir private Path directory;

  /** The service counts operations, so each answer equals its client sequence. */
  private static final class Gateway implements AnswerListener, InProcessAnswers {
    private final List<Long> counts = new CopyOnWriteArrayList<>();
    private volatile String end;

    @Override
    public void onAnswer(
        long number, long sequence, int node, DirectBuffer in, int at, int length) {
      onAnswer(number, sequence, in, at, length);
    }

    @Override
    public void onAnswer(long number, long sequence, DirectBuffer in, int at, int length) {
      counts.add(in.getLong(at) == number ? number : -1);
    }

    @Override
    public void onDropped(long number) {
      end = "dropped " + number;
    }

    @Override
    public void onFenced(long lastApplied, String reason) {
      end = "fenced after " + lastApplied + ": " + reason;
    }

    @Override
    public void onNameReleased() {
      end = "released";
    }

    @Override
    public void onSessionLost(String reason) {
      end = reason;
    }

    void awaitAnswers(IntSupplier duty, long count) {
      await(count + " answers", duty, () -> counts.size() >= count);
      assertEquals(LongStream.rangeClosed(1, count).boxed().toList(), counts);
    }
  }

  private static void offer(HotpairClient client, int count) {
    for (int i = 0; i < count; i++) {
      await("room", client::poll, () -> client.offer(OPERATION, 0, 1) > 0);
    }
  }

  @Test
  void shouldApplyEachOperationOnceAcrossProcessesAndAFailover() {
    Gateway first = new Gateway();
    Gateway embedded = new Gateway();
    Gateway last = new Gateway();
    try (PairHarness pair = new PairHarness(directory, QueriedCounter::new).startAll();
        HotpairClient remote = pair.connect(first, context -> context.sessionName(GATEWAY))) {
      await("both are members", remote::poll, pair::isWhole);
      offer(remote, 300);
      first.awaitAnswers(remote::poll, 300);

      NamedIngress ingress = pair.replica(pair.primary()).ingress(GATEWAY, embedded);
      await("a claim", () -> ingress.tryClaim(1) == InProcessIngress.CLAIMED);
      assertEquals(301, ingress.commit());
      embedded.awaitAnswers(() -> 0, 301);
      await("the notice of fencing", remote::poll, () -> first.end != null);
      assertTrue(first.end.startsWith("fenced after 300: Another process has opened"), first.end);
      assertEquals(HotpairClient.CLOSED, remote.offer(OPERATION, 0, 1));

      pair.stop(pair.primary());
      try (HotpairClient next = pair.connect(last, context -> context.sessionName(GATEWAY))) {
        next.awaitOpen(60_000);
        assertEquals(301, next.namedSession().lastApplied());
        offer(next, 10);
        assertFalse(next.releaseName(), "an answer is outstanding");
        last.awaitAnswers(next::poll, 311);
        assertTrue(next.releaseName());
        await("the release", next::poll, () -> last.end != null);
        assertEquals("released", last.end);
      }
    }
  }
}
