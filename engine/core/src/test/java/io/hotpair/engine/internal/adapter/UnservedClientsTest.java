package io.hotpair.engine.internal.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.sessions.ClientPath;
import io.hotpair.engine.kernel.state.AnswerChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnservedClientsTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final String WHY = "the pair waits for node 1";

  private final List<String> said = new ArrayList<>();
  private AnswerChannel.Result result = AnswerChannel.Result.SENT;
  private EventLog log;
  private UnservedClients clients;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    log = EventLog.open(directory.resolve("events.jsonl"), "node-0");
    clients = new UnservedClients("mine", (stream, name) -> new Way(name), AdapterLog.of(log));
  }

  @AfterEach
  void close() {
    log.close();
  }

  private final class Way implements AnswerChannel {
    private final String name;

    private Way(String name) {
      this.name = name;
    }

    @Override
    public Result send(
        Status status,
        long sessionId,
        long clientSequence,
        long sequence,
        DirectBuffer buffer,
        int offset,
        int length) {
      said.add(name + " " + status + " " + buffer.getStringWithoutLengthUtf8(offset, length));
      return result;
    }

    @Override
    public void close() {
      said.add(name + " closed");
    }
  }

  private void ask(long id, long nowNs) {
    clients.onRequest(id, 7, "client-" + id, WHY, nowNs);
  }

  @Test
  void shouldNotifyAClientOnlyAfterItHasAskedForASecond() {
    ask(1, 0);
    ask(1, SECOND_NS - 1);
    assertEquals(List.of(), said);
    ask(1, SECOND_NS);
    ask(1, SECOND_NS + 1);
    assertEquals(List.of("client-1 TAKES_NOTHING " + WHY), said);
    ask(1, 2 * SECOND_NS);
    assertEquals(2, said.size());
  }

  @Test
  void shouldTryAgainUntilTheClientListens() {
    ask(1, 0);
    result = AnswerChannel.Result.NOT_CONNECTED;
    ask(1, SECOND_NS);
    result = AnswerChannel.Result.SENT;
    ask(1, SECOND_NS + 1);
    ask(1, SECOND_NS + 2);
    assertEquals(2, said.size());
  }

  @Test
  void shouldForgetSilentClientsToMakeRoomForOthers() {
    for (int id = 0; id < 17; id++) {
      ask(id, 0);
    }
    for (int id = 0; id < 17; id++) {
      ask(id, SECOND_NS);
    }
    assertEquals(16, said.size());
    clients.onDuty(NodeRole.HOT, 0, "", 4 * SECOND_NS);
    assertEquals(32, said.size());
    assertEquals("client-0 closed", said.get(16));
    ask(16, 4 * SECOND_NS);
    ask(16, 5 * SECOND_NS);
    assertEquals("client-16 TAKES_NOTHING " + WHY, said.get(32));
  }

  @Test
  void shouldTellEveryClientOfACrowdWhyTheClusterWaits() {
    for (long nowNs : new long[] {0, SECOND_NS}) {
      for (int id = 0; id < 2000; id++) {
        clients.onSilentMember(id, 7, "client", nowNs);
      }
    }
    assertEquals(
        2000, said.stream().filter(text -> text.contains("NO_PRIMARY: A node has")).count());
  }

  @Test
  void shouldOnlyNotifyClientsWhileItWaits() {
    clients.onDuty(NodeRole.RECOVERING, 7, WHY, 0);
    clients.onDuty(NodeRole.RECOVERING, 8, WHY, SECOND_NS);
    assertFalse(clients.isWaiting(), "it replays");

    clients.onDuty(NodeRole.RECOVERING, 8, WHY, 2 * SECOND_NS);
    assertTrue(clients.isWaiting());
    assertTrue(clients.rejects(5, 1, "client", "", 2 * SECOND_NS));
    clients.onDuty(NodeRole.RECOVERING, 8, WHY, 3 * SECOND_NS);
    assertTrue(clients.rejects(5, 1, "client", "mine", 3 * SECOND_NS));
    assertEquals(List.of("client TAKES_NOTHING " + WHY), said);

    clients.onDuty(NodeRole.CATCHING_UP, 8, WHY, 3 * SECOND_NS);
    assertFalse(clients.isWaiting());
    clients.onDuty(NodeRole.HOT, 9, WHY, 4 * SECOND_NS);
    assertFalse(clients.rejects(5, 1, "client", "mine", 4 * SECOND_NS));
    assertEquals(1, said.size());
  }

  /** The node is null, so any message that reached it would throw. */
  @Test
  void shouldDropOtherClientMessagesWhileItWaits() {
    clients.onDuty(NodeRole.RECOVERING, 8, WHY, 0);
    clients.onDuty(NodeRole.RECOVERING, 8, WHY, SECOND_NS);
    ClientAdapter adapter = new ClientAdapter(null, ClientPath.DIRECT, clients, System::nanoTime);
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[1]);

    assertTrue(adapter.onSessionOpen(5, 1, "client", "mine"));
    assertTrue(adapter.onOffer(5, 1, bytes, 0, 1));
    assertTrue(adapter.onQuery(5, 1, 0, false, bytes, 0, 1));
    assertTrue(adapter.onKeepAlive(5));
    assertTrue(adapter.onAnswered(5, 1, 0));
    assertTrue(adapter.onSessionClose(5));
  }

  @Test
  void shouldReportAWrongClusterNameInAnyState() {
    clients.onDuty(NodeRole.HOT, 9, WHY, 0);
    assertTrue(clients.rejects(5, 1, "client", "other", 0));
    clients.onDuty(NodeRole.HOT, 9, WHY, SECOND_NS);
    assertTrue(clients.rejects(5, 1, "client", "other", SECOND_NS));

    assertEquals(
        List.of(
            "client TAKES_NOTHING no cluster 'other' was found, but cluster 'mine' is at this"
                + " address. To use it, set hotpair.cluster to that name"),
        said);
  }
}
