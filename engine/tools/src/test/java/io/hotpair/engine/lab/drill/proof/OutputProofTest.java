package io.hotpair.engine.lab.drill.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.Output;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.lab.drill.Subscriptions;
import io.hotpair.engine.operator.inspect.OutputLogMaker;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.record.OutputRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every output that a subscriber did not receive exactly as published must be counted. */
class OutputProofTest {
  private static final int WINDOW = 16;
  private static final int ORDERS = 400;
  private static final List<String> STREAMS = List.of("trades", "book", "executions");

  @TempDir private Path directory;
  private final List<Published> published = new ArrayList<>();
  private final List<ReceivedOutputs> taken = new ArrayList<>();
  private JournalReader journal;

  /** An output as a subscriber would receive it. */
  private record Published(
      long stream, long number, long epoch, long sequence, long timestampNs, DirectBuffer buffer)
      implements Output {
    @Override
    public boolean possibleRepeat() {
      return false;
    }

    @Override
    public int offset() {
      return 0;
    }

    @Override
    public int length() {
      return buffer.capacity();
    }

    Published with(DirectBuffer other) {
      return new Published(stream, number, epoch, sequence, timestampNs, other);
    }

    Published as(long otherNumber) {
      return new Published(stream, otherNumber, epoch, sequence, timestampNs, buffer);
    }
  }

  /** Collects the outputs of a reference run. */
  private static final class Listener implements OutputSink {
    private final List<Published> published;

    Listener(List<Published> published) {
      this.published = published;
    }

    @Override
    public void onOutput(OutputRecord output) {
      byte[] bytes = new byte[output.length()];
      output.buffer().getBytes(output.offset(), bytes);
      published.add(
          new Published(
              output.stream(),
              output.number(),
              output.epoch(),
              output.madeBy(),
              output.timestampNs(),
              new UnsafeBuffer(bytes)));
    }
  }

  @BeforeEach
  void listen() {
    record(directory, 1, ORDERS);
    journal = JournalReader.open(directory);
    run(new Listener(published));
    for (int i = 0; i < STREAMS.size(); i++) {
      taken.add(new ReceivedOutputs(-1L - i, STREAMS.get(i)));
    }
    for (int owner = 1; owner <= Subscriptions.OWNERS; owner++) {
      taken.add(new ReceivedOutputs(owner, "owner " + owner));
    }
  }

  private static void record(Path journal, long seed, int count) {
    try (JournalMaker maker = JournalMaker.open(journal, 0);
        OperationSource orders =
            FlowSources.owned(FlowSources.generatedOrders(seed, count), Subscriptions.OWNERS)) {
      maker.epoch().rules(ReplicatedState.RULES, new OrderBookService().rulesVersion());
      maker.session(1).operations(1, 1, orders::next);
    }
  }

  /**
   * Returns the output log of a node that has applied {@code count} orders. The reference run uses
   * seed 1.
   */
  private OutputLogCheck log(String node, long seed, int count) {
    Path other = directory.resolve(node);
    record(other, seed, count);
    OutputLogMaker.beside(other);
    return new OutputLogCheck(node, other);
  }

  /** Verifies the logs alone, without any subscriber. */
  private OutputEvidence proveBy(OutputLogCheck... logs) {
    OutputProof proof = new OutputProof(List.of(), List.of(logs));
    run(proof);
    List.of(logs).forEach(OutputLogCheck::close);
    return proof.evidence();
  }

  private void run(OutputSink proof) {
    ProvenJournal proven = new ProvenJournal(journal, Optional.empty());
    ReferenceRun.of(
        proven,
        new OrderBookService(),
        WINDOW,
        1,
        new AnswerLog(ORDERS),
        List.of(),
        List.of(proof));
  }

  private OutputEvidence prove(List<Published> heard) {
    for (Published each : heard) {
      taken.stream()
          .filter(stream -> stream.streamId() == each.stream)
          .forEach(stream -> stream.onOutput(each));
    }
    OutputProof proof = new OutputProof(taken, List.of());
    run(proof);
    return proof.evidence();
  }

  /** Returns the index of a stream's third output. */
  private int third(long stream) {
    for (int i = 0; i < published.size(); i++) {
      if (published.get(i).stream == stream && published.get(i).number == 3) {
        return i;
      }
    }
    throw new AssertionError("stream " + stream + " has no third output");
  }

  @Test
  void shouldVerifyAllOutputsToStreamsAndOwners() {
    OutputEvidence evidence = prove(published);
    assertEquals(List.of(), evidence.problems());
    assertEquals(published.size(), evidence.published());
    assertTrue(published.stream().anyMatch(each -> each.stream == 2), "owner 2 was told something");
    assertTrue(
        evidence.text().matches("outputs [0-9,]+, missed 0, repeated 0, out of order 0"),
        evidence.text());
  }

  @Test
  void shouldCountMissedOutputs() {
    published.remove(third(1));
    OutputEvidence evidence = prove(published);
    assertEquals(1, evidence.missed());
    assertEquals(List.of("1 outputs were missed, first 3 of owner 1"), evidence.problems());
  }

  @Test
  void shouldCountARepeat() {
    published.add(published.get(third(-1)));
    assertEquals(List.of("1 outputs came more than once"), prove(published).problems());
  }

  @Test
  void shouldCountOutputsThatArriveOutOfOrder() {
    int at = third(-2);
    published.add(published.remove(at));
    assertEquals(List.of("1 outputs came out of order"), prove(published).problems());
  }

  @Test
  void shouldCountOutputsWithDifferentBytes() {
    int at = third(-3);
    byte[] bytes = new byte[published.get(at).length()];
    published.get(at).buffer().getBytes(0, bytes);
    bytes[bytes.length - 1] ^= 1;
    published.set(at, published.get(at).with(new UnsafeBuffer(bytes)));
    OutputEvidence evidence = prove(published);
    assertEquals(1, evidence.different());
    assertTrue(evidence.problems().get(0).endsWith("first 3 of executions"), evidence.first());
  }

  @Test
  void shouldCountOutputsThatTheReferenceRunLacks() {
    Published last =
        published.stream().filter(each -> each.stream == 1).reduce((a, b) -> b).orElseThrow();
    published.add(last.as(last.number + 1));
    assertEquals(1, prove(published).different());
  }

  @Test
  void shouldVerifyUnsubscribedOutputsInTheNodesLogs() {
    OutputEvidence evidence = proveBy(log("A", 1, ORDERS), log("B", 1, ORDERS / 2));
    assertEquals(List.of(), evidence.problems());
    assertEquals(published.size(), evidence.published());
  }

  @Test
  void shouldCountOutputsMissingFromAllLogs() {
    OutputEvidence evidence = proveBy(log("A", 1, ORDERS / 2), log("B", 1, ORDERS / 4));
    assertTrue(evidence.missed() > 0 && evidence.missed() < published.size(), evidence::text);
    assertTrue(evidence.first().endsWith("which no node's log has"), evidence::first);
  }

  @Test
  void shouldCountOutputsThatDifferInANodesLog() {
    OutputEvidence evidence = proveBy(log("A", 1, ORDERS), log("B", 2, ORDERS));
    assertTrue(evidence.different() > 0, evidence::text);
    assertTrue(evidence.first().endsWith("in node B's log"), evidence::first);
  }

  /** An output that a timer publishes during shutdown may reach no subscriber. */
  @Test
  void shouldNotRequireOutputsPublishedDuringShutdown() {
    Published last =
        published.stream().filter(each -> each.stream == 1).reduce((a, b) -> b).orElseThrow();
    taken.stream().filter(each -> each.streamId() == 1).forEach(one -> one.due(last.number - 1));
    published.remove(last);
    assertEquals(List.of(), prove(published).problems());
  }
}
