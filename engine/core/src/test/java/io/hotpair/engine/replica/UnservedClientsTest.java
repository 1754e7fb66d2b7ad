package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.internal.session.AnswerChannel;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

class UnservedClientsTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final String WHY = "the pair waits for node 1";

  private final List<String> said = new ArrayList<>();
  private AnswerChannel.Result result = AnswerChannel.Result.SENT;
  private final UnservedClients clients = new UnservedClients((stream, name) -> new Way(name));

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
    clients.onAsking(id, 7, "client-" + id, WHY, nowNs);
  }

  @Test
  void shouldTellWhoHasAskedForASecondAndNobodySooner() {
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
  void shouldForgetWhoAsksNoMoreAndThenHaveRoomForOthers() {
    for (int id = 0; id < 17; id++) {
      ask(id, 0);
    }
    for (int id = 0; id < 17; id++) {
      ask(id, SECOND_NS);
    }
    assertEquals(16, said.size());
    clients.onDuty(4 * SECOND_NS);
    assertEquals(32, said.size());
    assertEquals("client-0 closed", said.get(16));
    ask(16, 4 * SECOND_NS);
    ask(16, 5 * SECOND_NS);
    assertEquals("client-16 TAKES_NOTHING " + WHY, said.get(32));
  }
}
