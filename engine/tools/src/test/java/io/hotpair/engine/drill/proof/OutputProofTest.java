package io.hotpair.engine.drill.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.Output;
import io.hotpair.engine.drill.Listeners;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.output.OutputRecord;
import io.hotpair.engine.internal.session.ReplicatedState;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.engine.tools.OutputLogMaker;
import io.hotpair.journal.JournalReader;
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
  private final List<Said> said = new ArrayList<>();
  private final List<TakenOutputs> taken = new ArrayList<>();
  private JournalReader journal;

  /** An output as a subscriber would receive it. */
  private record Said(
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

    Said with(DirectBuffer other) {
      return new Said(stream, number, epoch, sequence, timestampNs, other);
    }

    Said as(long otherNumber) {
      return new Said(stream, otherNumber, epoch, sequence, timestampNs, buffer);
    }
  }

  /** Collects the outputs of a reference run. */
  private static final class Listener implements OutputSink {
    private final OutputRecord output = new OutputRecord();
    private final List<Said> said;

    Listener(List<Said> said) {
      this.said = said;
    }

    @Override
    public void onOutput(DirectBuffer record, int length) {
      output.wrap(record, 0, length);
      byte[] bytes = new byte[output.length()];
      output.buffer().getBytes(output.offset(), bytes);
      said.add(
          new Said(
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
    run(new Listener(said));
    for (int i = 0; i < STREAMS.size(); i++) {
      taken.add(new TakenOutputs(-1L - i, STREAMS.get(i)));
    }
    for (int owner = 1; owner <= Listeners.OWNERS; owner++) {
      taken.add(new TakenOutputs(owner, "owner " + owner));
    }
  }

  private static void record(Path journal, long seed, int count) {
    try (JournalMaker maker = JournalMaker.open(journal, 0);
        OperationSource orders =
            FlowSources.owned(FlowSources.generatedOrders(seed, count), Listeners.OWNERS)) {
      maker.epoch().rules(ReplicatedState.RULES, new OrderBookService().rulesVersion());
      maker.session(1).operations(1, 1, orders);
    }
  }

  /**
   * Returns the output log of a node that has applied {@code count} orders. The reference run uses
   * seed 1.
   */
  private KeptOutputs log(String node, long seed, int count) {
    Path other = directory.resolve(node);
    record(other, seed, count);
    OutputLogMaker.beside(other);
    return new KeptOutputs(node, other);
  }

  /** Verifies the logs alone, without any subscriber. */
  private OutputEvidence proveBy(KeptOutputs... logs) {
    OutputProof proof = new OutputProof(List.of(), List.of(logs));
    run(proof);
    List.of(logs).forEach(KeptOutputs::close);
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

  private OutputEvidence prove(List<Said> heard) {
    for (Said each : heard) {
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
    for (int i = 0; i < said.size(); i++) {
      if (said.get(i).stream == stream && said.get(i).number == 3) {
        return i;
      }
    }
    throw new AssertionError("stream " + stream + " has no third output");
  }

  @Test
  void shouldFindAllThatWasSaidToStreamsAndOwners() {
    OutputEvidence evidence = prove(said);
    assertEquals(List.of(), evidence.problems());
    assertEquals(said.size(), evidence.said());
    assertTrue(said.stream().anyMatch(each -> each.stream == 2), "owner 2 was told something");
    assertTrue(
        evidence.text().matches("outputs [0-9,]+, missed 0, repeated 0, out of order 0"),
        evidence.text());
  }

  @Test
  void shouldCountWhatNobodyTook() {
    said.remove(third(1));
    OutputEvidence evidence = prove(said);
    assertEquals(1, evidence.missed());
    assertEquals(List.of("1 outputs were missed, first 3 of owner 1"), evidence.problems());
  }

  @Test
  void shouldCountARepeat() {
    said.add(said.get(third(-1)));
    assertEquals(List.of("1 outputs came more than once"), prove(said).problems());
  }

  @Test
  void shouldCountWhatComesBehindALaterOne() {
    int at = third(-2);
    said.add(said.remove(at));
    assertEquals(List.of("1 outputs came out of order"), prove(said).problems());
  }

  @Test
  void shouldCountWhatIsSaidDifferently() {
    int at = third(-3);
    byte[] bytes = new byte[said.get(at).length()];
    said.get(at).buffer().getBytes(0, bytes);
    bytes[bytes.length - 1] ^= 1;
    said.set(at, said.get(at).with(new UnsafeBuffer(bytes)));
    OutputEvidence evidence = prove(said);
    assertEquals(1, evidence.different());
    assertTrue(evidence.problems().get(0).endsWith("first 3 of executions"), evidence.first());
  }

  @Test
  void shouldCountWhatTheReferenceRunNeverSays() {
    Said last = said.stream().filter(each -> each.stream == 1).reduce((a, b) -> b).orElseThrow();
    said.add(last.as(last.number + 1));
    assertEquals(1, prove(said).different());
  }

  @Test
  void shouldFindInTheNodesLogsWhatNobodyFollowed() {
    OutputEvidence evidence = proveBy(log("A", 1, ORDERS), log("B", 1, ORDERS / 2));
    assertEquals(List.of(), evidence.problems());
    assertEquals(said.size(), evidence.said());
  }

  @Test
  void shouldCountWhatNoNodeHasKept() {
    OutputEvidence evidence = proveBy(log("A", 1, ORDERS / 2), log("B", 1, ORDERS / 4));
    assertTrue(evidence.missed() > 0 && evidence.missed() < said.size(), evidence::text);
    assertTrue(evidence.first().endsWith("which no node's log has"), evidence::first);
  }

  @Test
  void shouldCountWhatANodeHasKeptDifferently() {
    OutputEvidence evidence = proveBy(log("A", 1, ORDERS), log("B", 2, ORDERS));
    assertTrue(evidence.different() > 0, evidence::text);
    assertTrue(evidence.first().endsWith("in node B's log"), evidence::first);
  }

  /** An output that a timer publishes during shutdown may reach no subscriber. */
  @Test
  void shouldNotAskAFollowerForWhatWasSaidBehindTheEnd() {
    Said last = said.stream().filter(each -> each.stream == 1).reduce((a, b) -> b).orElseThrow();
    taken.stream().filter(each -> each.streamId() == 1).forEach(one -> one.due(last.number - 1));
    said.remove(last);
    assertEquals(List.of(), prove(said).problems());
  }
}
