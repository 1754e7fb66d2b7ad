package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.IdlePolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.ThreadingMode;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the main features in every threading mode and with every idle strategy. It covers remote
 * and in-process clients, a failover with operations in flight, and the return of a node that has
 * lost its disk. There may be more spinning threads than cores, which is slow but must still be
 * correct.
 */
@Tag("slow")
class RunModesTest {
  private static final int COUNT = 5_000;

  @TempDir private Path directory;

  /** Returns every mode, alternating between multicast and unicast. */
  static Stream<Arguments> modes() {
    return Stream.of(ThreadingMode.values())
        .flatMap(threads ->
            Stream.of(IdlePolicy.values())
                .map(idle -> {
                  boolean isUnicast = (threads.ordinal() + idle.ordinal()) % 2 == 0;
                  return Arguments.of(
                      value(threads), value(idle), isUnicast ? "unicast" : "multicast");
                }));
  }

  private static String value(Enum<?> mode) {
    return mode.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @ParameterizedTest
  @MethodSource("modes")
  void shouldFailOverAndRejoinInEveryMode(String threads, String idle, String channel)
      throws IOException {
    TallyLoad load = new TallyLoad();
    try (PairHarness pair =
            PairHarness.ofPruningNodes(
                    directory,
                    settings ->
                        settings
                            .with(Setting.CHANNEL, channel)
                            .with(Setting.THREADS, threads)
                            .with(Setting.WARM_UP, "failover")
                            .with(Setting.IDLE, idle))
                .startAll();
        HotpairClient client = pair.connect(load)) {
      await("both nodes in their places", client::poll, pair::isWhole);
      load.offer(client, COUNT);
      int former = pair.primary();
      pair.stop(former);
      load.offer(client, COUNT);
      load.awaitAnswers(client);
      assertEquals(1 - former, pair.primary());
      offerInProcess(pair.replica(1 - former), client);

      await("the survivor prunes", client::poll, () -> pair.firstSequence(1 - former) > COUNT);
      pair.empty(former);
      pair.start(former);
      await("the emptied node is hot again", client::poll, pair::isWhole);
      await("it had a snapshot", client::poll, () -> pair.hasEvent(former, "snapshotInstalled"));
      assertTrue(pair.firstSequence(former) > COUNT);
      load.offer(client, COUNT);
      load.awaitAnswers(client);
      pair.stopInSameState(client);
    }
  }

  /**
   * Offers an operation that adds zero, so that the remote client still gets the answers that it
   * expects.
   */
  private static void offerInProcess(Replica primary, HotpairClient client) {
    AtomicInteger answered = new AtomicInteger();
    InProcessAnswers answers =
        new InProcessAnswers() {
          @Override
          public void onAnswer(
              long clientSequence, long sequence, DirectBuffer buffer, int offset, int length) {
            answered.incrementAndGet();
          }

          @Override
          public void onDropped(long clientSequence) {
            throw new IllegalStateException("dropped although this node is the primary");
          }
        };
    try (InProcessIngress ingress = primary.ingress(answers)) {
      for (int i = 0; i < COUNT; i++) {
        await("room", client::poll, () -> ingress.tryClaim(Long.BYTES) == InProcessIngress.CLAIMED);
        ingress.buffer().putLong(ingress.offset(), 0);
        ingress.commit();
      }
      await("every answer", client::poll, () -> answered.get() == COUNT);
    }
  }
}
