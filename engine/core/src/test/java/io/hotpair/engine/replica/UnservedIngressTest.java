package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.session.AnswerChannel;
import io.hotpair.transport.IngressHandler;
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

class UnservedIngressTest {
  private static final long SECOND_NS = 1_000_000_000;

  private final List<String> said = new ArrayList<>();
  private final List<Boolean> heard = new ArrayList<>();
  private long nowNs;
  private int served;

  private final IngressHandler node =
      new IngressHandler() {
        @Override
        public boolean onSessionOpen(long sessionId, int streamId, String channel) {
          return ++served > 0;
        }

        @Override
        public boolean onOffer(
            long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
          return ++served > 0;
        }

        @Override
        public boolean onKeepAlive(long sessionId) {
          return true;
        }

        @Override
        public boolean onSessionClose(long sessionId) {
          return true;
        }
      };

  private EventLog log;
  private UnservedIngress ingress;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    log = EventLog.open(directory.resolve("events.jsonl"), "node-0");
    UnservedClients clients = new UnservedClients((stream, name) -> new Way());
    ingress = new UnservedIngress(node, "mine", clients, heard::add, () -> nowNs, log);
  }

  @AfterEach
  void close() {
    log.close();
  }

  private final class Way implements AnswerChannel {
    @Override
    public Result send(
        Status status,
        long sessionId,
        long clientSequence,
        long sequence,
        DirectBuffer buffer,
        int offset,
        int length) {
      said.add(buffer.getStringWithoutLengthUtf8(offset, length));
      return Result.SENT;
    }

    @Override
    public void close() {}
  }

  private void turn(NodeRole role, long applied, long atNs) {
    nowNs = atNs;
    ingress.onDuty(role, role == NodeRole.HOT, applied, "the pair waits for node 1", atNs);
  }

  @Test
  void shouldHearClientsOnlyToTellThemWhileItWaits() {
    turn(NodeRole.RECOVERING, 7, 0);
    turn(NodeRole.RECOVERING, 8, SECOND_NS); // it replays
    assertEquals(List.of(), heard);
    turn(NodeRole.RECOVERING, 8, 2 * SECOND_NS);
    assertEquals(List.of(true), heard);

    ingress.onSessionOpen(5, 1, "client", "");
    ingress.onOffer(5, 1, new UnsafeBuffer(new byte[1]), 0, 1);
    turn(NodeRole.RECOVERING, 8, 3 * SECOND_NS);
    ingress.onSessionOpen(5, 1, "client", "mine");
    assertEquals(List.of("the pair waits for node 1"), said);
    assertEquals(0, served);

    turn(NodeRole.CATCHING_UP, 8, 3 * SECOND_NS);
    assertEquals(List.of(true, false), heard);
    turn(NodeRole.HOT, 9, 4 * SECOND_NS);
    ingress.onSessionOpen(5, 1, "client", "mine");
    ingress.onOffer(5, 1, new UnsafeBuffer(new byte[1]), 0, 1);
    assertEquals(2, served);
    assertEquals(1, said.size());
  }

  @Test
  void shouldTellAtAnyTimeThatAnotherPairIsHere() {
    turn(NodeRole.HOT, 9, 0);
    ingress.onSessionOpen(5, 1, "client", "other");
    turn(NodeRole.HOT, 9, SECOND_NS);
    ingress.onSessionOpen(5, 1, "client", "other");
    assertEquals(
        List.of(
            "there is no pair 'other', but 'mine' is here: if that is meant, set hotpair.cluster"
                + " to it"),
        said);
    assertEquals(0, served);
  }
}
