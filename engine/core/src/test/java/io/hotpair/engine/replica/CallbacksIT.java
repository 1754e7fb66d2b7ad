package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.exceptions.AeronException;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.testing.Program;
import io.hotpair.testing.StrictListener;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Callbacks that throw, close their component, or exit the JVM, on a real pair. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CallbacksIT {
  private static final int OPERATIONS = 20;
  private static final int EXIT_CODE = 42;
  private static final UnsafeBuffer OPERATION = new UnsafeBuffer(new byte[1]);

  @TempDir private Path directory;
  private final RuntimeException listenerFailure = new IllegalStateException("database is down");
  private final Set<String> notices = ConcurrentHashMap.newKeySet();
  private final List<ReplicaRole> roles = new CopyOnWriteArrayList<>();
  private final List<String> inProcess = new CopyOnWriteArrayList<>();
  private int exceptionsFromPoll;

  private static PairHarness newPair(Path directory, Runnable fault) {
    return new PairHarness(directory, () -> new FragileService(fault));
  }

  private static void offer(InProcessIngress ingress, int length) {
    await("a claim", () -> ingress.tryClaim(length) == InProcessIngress.CLAIMED);
    ingress.commit();
  }

  /** Node 0 is the first primary. Every listener on it records its call and then throws. */
  private ReplicaContext throwingContext(PairHarness pair) {
    return new ReplicaContext()
        .settings(pair.settings(0))
        .noticeListener((notice, isOver) -> {
          notices.add(notice.key());
          throw listenerFailure;
        })
        .roleListener(
            new RoleListener() {
              @Override
              public void onRoleChange(ReplicaRole role, View view) {
                roles.add(role);
                throw listenerFailure;
              }
            });
  }

  private void pollUntil(String what, Runnable poll, BooleanSupplier condition) {
    await(
        what,
        () -> {
          try {
            poll.run();
          } catch (IllegalStateException e) {
            assertSame(listenerFailure, e);
            exceptionsFromPoll++;
          }
          return condition.getAsBoolean();
        });
  }

  @Test
  void shouldKeepServingAndLoseNothingWhenEveryCallbackThrows() throws Exception {
    try (PairHarness pair = newPair(directory, () -> {})) {
      pair.launch(0, throwingContext(pair));
      pair.start(1);
      await("a primary and a standby", pair::isWhole);
      Replica primary = pair.replica(0);
      InProcessIngress ingress = primary.ingress(new ThrowingAnswers(inProcess));
      offer(ingress, 1);

      assertAnswersAreRepeated(pair);
      assertOutputsAreRepeated(pair);
      Set<String> expected =
          Set.of(
              "callback.noticeListener",
              "callback.RoleListener",
              "callback.onQuery",
              "callback.InProcessAnswers.onAnswer");
      pair.replica(1).close();
      await("the standby is removed", () -> pair.view().members().size() == 1);
      assertQueriesAreRefused(pair);
      await("notices " + expected, () -> notices.containsAll(expected));
      assertNull(pair.failure(0));
      assertNull(pair.failure(1));

      offer(ingress, 1);
      CompletableFuture<Void> concurrent = CompletableFuture.runAsync(primary::close);
      Thread.currentThread().interrupt();
      primary.close();
      assertTrue(Thread.interrupted());
      concurrent.join();
      assertEquals(List.of("answer 1", "answer 2"), inProcess);
      assertEquals(List.of(ReplicaRole.PRIMARY, ReplicaRole.RECOVERING), roles);
      assertEquals(ReplicaRole.RECOVERING, primary.role());
      assertEquals(InProcessIngress.NOT_PRIMARY, ingress.tryClaim(1));
      assertNull(pair.failure(0));
    }
  }

  private void assertAnswersAreRepeated(PairHarness pair) {
    FlakyAnswers answers = new FlakyAnswers();
    try (HotpairClient client = pair.connect(answers)) {
      client.awaitOpen(60_000);
      for (int i = 0; i < OPERATIONS; i++) {
        pollUntil("an offer", client::poll, () -> client.offer(OPERATION, 0, 1) > 0);
      }
      pollUntil("all answers", client::poll, () -> client.unanswered() == 0);
      assertEquals(LongStream.rangeClosed(1, OPERATIONS).boxed().toList(), answers.accepted);
      assertEquals(OPERATIONS, exceptionsFromPoll);

      CompletableFuture<Void> closing = CompletableFuture.runAsync(client::close);
      await("a close from another thread", client::poll, closing::isDone);
      assertEquals(HotpairClient.CLOSED, client.offer(OPERATION, 0, 1));
      assertEquals(0, client.poll());
    }
  }

  private void assertQueriesAreRefused(PairHarness pair) {
    FlakyAnswers answers = new FlakyAnswers();
    try (HotpairClient client = pair.connect(answers)) {
      client.awaitOpen(60_000);
      client.query(OPERATION, 0, 1);
      client.query(OPERATION, 0, 0);
      await("both refusals", client::poll, () -> client.openQueries() == 0);
      assertEquals(2, answers.refusals);
    }
  }

  private void assertOutputsAreRepeated(PairHarness pair) {
    List<Long> stored = new ArrayList<>();
    exceptionsFromPoll = 0;
    OutputListener failsAtFive =
        output -> {
          if (output.number() == 5) {
            throw listenerFailure;
          }
          stored.add(output.number());
        };
    try (StreamFollower follower = follow(pair, failsAtFive)) {
      pollUntil("three failures", follower::poll, () -> exceptionsFromPoll == 3);
      assertEquals(4, follower.number());
    }
    StreamFollower[] closesAtNine = new StreamFollower[1];
    closesAtNine[0] =
        follow(
            pair,
            output -> {
              stored.add(output.number());
              if (output.number() == 9) {
                closesAtNine[0].close();
              }
            });
    try (StreamFollower follower = closesAtNine[0]) {
      pollUntil("output 9", follower::poll, () -> stored.size() >= 9);
      assertEquals(9, follower.number());
    }
    assertEquals(LongStream.rangeClosed(1, 9).boxed().toList(), stored);
  }

  private StreamFollower follow(PairHarness pair, OutputListener listener) {
    return StreamFollower.follow(
        new FollowerContext()
            .settings(pair.settings(0))
            .streamName(FragileService.STREAM)
            .positionFile(directory.resolve("position"))
            .listener(listener));
  }

  /** An exception of this type would otherwise count as a network warning. */
  @Test
  void shouldGiveUpTheRoleAndSettleItsOperationsWhenTheServiceThrows() {
    RuntimeException serviceFailure = new AeronException("thrown by the service");
    Runnable fault =
        () -> {
          throw serviceFailure;
        };
    CompletableFuture<Throwable> reported = new CompletableFuture<>();
    try (PairHarness pair = newPair(directory, () -> {});
        Replica primary =
            Replica.launch(
                throwingContext(pair)
                    .service(new FragileService(fault))
                    .failureHandler(reported::complete))) {
      pair.start(1);
      InProcessIngress ingress = primary.ingress(new ThrowingAnswers(inProcess));
      offer(ingress, 0);

      assertSame(serviceFailure, reported.join());
      assertFalse(primary.isRunning());
      assertEquals(ReplicaRole.RECOVERING, primary.role());
      assertEquals(InProcessIngress.NOT_PRIMARY, ingress.tryClaim(1));
      await("the callback", () -> !inProcess.isEmpty());
      assertEquals(List.of("unknown 1"), inProcess);
      await("the last role", () -> roles.contains(ReplicaRole.RECOVERING));
    }
  }

  @Test
  void shouldExitFromACallbackWhileAShutdownHookCloses() throws Exception {
    Program program = Program.java(List.of(), ExitingProgram.class, directory);
    String printed = program.within(Duration.ofMinutes(2)).expect(EXIT_CODE);
    assertTrue(printed.contains("closed with [unknown 1]"), printed);
  }

  /** The service exits on the duty threads of both nodes, which the hook has to close. */
  static final class ExitingProgram {
    public static void main(String[] arguments) {
      List<String> calls = new CopyOnWriteArrayList<>();
      CompletableFuture<Void> offered = new CompletableFuture<>();
      PairHarness pair = newPair(Path.of(arguments[0]), () -> System.exit(EXIT_CODE)).startAll();
      Runnable hook =
          () -> {
            offered.join();
            pair.close();
            System.out.println("closed with " + calls);
          };
      Runtime.getRuntime().addShutdownHook(new Thread(hook));
      offer(pair.replica(0).ingress(new ThrowingAnswers(calls)), 0);
      offered.complete(null);
    }
  }

  private record ThrowingAnswers(List<String> calls) implements InProcessAnswers {
    private void call(String name) {
      calls.add(name);
      throw new AssertionError(name);
    }

    @Override
    public void onAnswer(long number, long sequence, DirectBuffer in, int offset, int length) {
      call("answer " + number);
    }

    @Override
    public void onDropped(long number) {
      call("dropped " + number);
    }

    @Override
    public void onUnknown(long number) {
      call("unknown " + number);
    }
  }

  /** Throws the first time that it sees each answer. */
  private final class FlakyAnswers implements StrictListener {
    private final List<Long> accepted = new ArrayList<>();
    private long lastFailed;
    private int refusals;

    @Override
    public void onAnswer(long number, long sequence, int node, DirectBuffer in, int at, int size) {
      if (number != lastFailed) {
        lastFailed = number;
        throw listenerFailure;
      }
      accepted.add(number);
    }

    @Override
    public void onQueryRefused(long query, String reason) {
      refusals++;
    }
  }
}
