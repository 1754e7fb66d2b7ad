package io.hotpair.engine.lab.drill.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.clearing.ClearingService;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.directory.JournalReader;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the checks that compare a link's records and clearing's accounts with the outputs of
 * matching.
 */
class SystemProofTest {
  private static final int WINDOW = 16;
  private static final int ORDERS = 2_000;
  private static final int OWNERS = 5;
  private static final long EXECUTIONS = -3;
  private static final SystemSettings.Link LINK =
      new SystemSettings.Link("matching", "executions", "clearing");

  @TempDir private Path directory;
  private final LinkProof link = new LinkProof(LINK, EXECUTIONS);
  private final AccountsProof accounts = new AccountsProof(EXECUTIONS, OWNERS);

  /** The outputs in the link's format: the payload, followed by the epoch. */
  private final List<Linked> linked = new ArrayList<>();

  private long due;

  private record Linked(long number, UnsafeBuffer bytes) {}

  @BeforeEach
  void match() {
    Path matching = directory.resolve("matching");
    try (JournalMaker maker = JournalMaker.open(matching, 0);
        OperationSource orders =
            FlowSources.owned(FlowSources.generatedOrders(1, ORDERS), OWNERS)) {
      maker.epoch().rules(ReplicatedState.RULES, new OrderBookService().rulesVersion());
      maker.session(1).operations(1, 1, orders::next);
    }

    run(
        matching,
        new OrderBookService(),
        output -> {
          link.onOutput(output);
          accounts.onOutput(output);
          if (output.stream() == EXECUTIONS) {
            byte[] bytes = new byte[output.length() + LinkSession.EPOCH_LENGTH];
            output.buffer().getBytes(output.offset(), bytes, 0, output.length());
            UnsafeBuffer buffer = new UnsafeBuffer(bytes);
            buffer.putLong(output.length(), output.epoch(), ByteOrder.LITTLE_ENDIAN);
            linked.add(new Linked(output.number(), buffer));
          }
        });
    due = linked.size();
  }

  private static void run(Path journal, ReplicatedService service, OutputSink... sinks) {
    ReferenceRun.of(
        ProvenJournal.open(journal),
        service,
        WINDOW,
        0,
        new AnswerLog(0),
        List.of(),
        List.of(sinks));
  }

  /** Writes the link's operations to clearing's journal, and runs both checks. */
  private void clear() {
    Path clearing = directory.resolve("clearing");
    long session = LinkSession.idOf(LINK.source());
    try (JournalMaker maker = JournalMaker.open(clearing, 0)) {
      maker.epoch().rules(ReplicatedState.RULES, new ClearingService().rulesVersion());
      maker.session(session);
      for (Linked each : linked) {
        maker.operation(session, each.number(), each.bytes(), each.bytes().capacity());
      }
    }
    link.compare(JournalReader.open(clearing), due);
    ClearingService service = new ClearingService();
    run(clearing, service);
    accounts.compare(service);
  }

  @Test
  void shouldPassWhenClearingBookedWhatMatchingTraded() {
    clear();
    assertEquals(List.of(), link.problems());
    assertEquals(List.of(), accounts.problems());
    assertEquals(linked.size(), link.count());
    assertTrue(accounts.trades() > 50, accounts.text());
    assertTrue(accounts.text().endsWith("5 accounts, all cleared exactly"));
  }

  @Test
  void shouldDetectMissingLinkRecords() {
    int last = linked.size();
    linked.remove(last - 1);
    clear();
    assertEquals(
        List.of("matching.executions -> clearing: 1 outputs are missing, the first is " + last),
        link.problems());
  }

  @Test
  void shouldNotRequireATimersOutputDuringShutdown() {
    due = linked.size() - 1;
    linked.remove(linked.size() - 1);
    clear();
    assertEquals(List.of(), link.problems());
  }

  @Test
  void shouldDetectReorderedLinkRecords() {
    Collections.swap(linked, 4, 5);
    clear();
    assertTrue(link.problems().get(0).contains("is output 6, but 5 was expected"));
  }

  @Test
  void shouldDetectDuplicateLinkRecords() {
    linked.add(7, linked.get(6));
    clear();
    assertTrue(link.problems().get(0).contains("is output 7, but 8 was expected"));
  }

  @Test
  void shouldFindTheAccountThatLacksATrade() {
    int shortest = LinkSession.EPOCH_LENGTH + linked.get(0).bytes().capacity();
    Linked fill =
        linked.stream()
            .filter(each -> each.bytes().capacity() > shortest)
            .findFirst()
            .orElseThrow();
    linked.remove(fill);
    clear();
    assertTrue(accounts.problems().get(0).startsWith("clearing has money "), accounts.text());
  }
}
