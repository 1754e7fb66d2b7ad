package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.testing.EmptySnapshots;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A link is identified by its source's name, and its position survives a snapshot. */
class LinkSessionTest {
  private static final String SOURCE = "matching.trades";
  private static final long LINK = LinkSession.idOf(SOURCE);

  private static final class Listener implements EmptySnapshots {
    private final List<String> heard = new ArrayList<>();
    private ServiceContext context;

    @Override
    public void onStart(ServiceContext serviceContext) {
      context = serviceContext;
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      String text =
          operation.buffer().getStringWithoutLengthAscii(operation.offset(), operation.length());
      heard.add(context.link(operation.sessionId()) + ":" + text);
      return 0;
    }
  }

  private static Operation operation(long session, long number, String text, long epoch) {
    UnsafeBuffer payload = new UnsafeBuffer(new byte[64]);
    int length = payload.putStringWithoutLengthAscii(0, text);
    if (LinkSession.isLink(session)) {
      payload.putLong(length, epoch, ByteOrder.LITTLE_ENDIAN);
      length += Long.BYTES;
    }
    UnsafeBuffer record = new UnsafeBuffer(new byte[256]);
    RecordWriter writer = new RecordWriter();
    writer.encode(record, 0, RecordKind.OPERATION, session, number, payload, 0, length);
    writer.stamp(1, number, 0).seal();
    return new RecordPlayer(new RecordFlyweight().wrap(record, 0, writer.length())).operation();
  }

  @Test
  void shouldTellTheServiceWhereAnOperationComesFrom() {
    Listener service = new Listener();
    ReplicatedState state = new ReplicatedState(service, AnswerOutput.NONE, 16);
    state.onSessionOpen(LINK, 0, SOURCE, 0);
    state.onSessionOpen(7, 1, "aeron:ipc", 0);
    state.onOperation(operation(LINK, 1, "sold", 3));
    state.onOperation(operation(7, 1, "buy", 0));
    assertEquals(List.of(SOURCE + ":sold", ":buy"), service.heard);
  }

  @Test
  void shouldRestoreItsPositionFromASnapshot() {
    ReplicatedState state = new ReplicatedState(new Listener(), AnswerOutput.NONE, 16);
    state.onSessionOpen(LINK, 0, SOURCE, 0);
    state.onOperation(operation(LINK, 40, "sold", 3));
    state.onOperation(operation(LINK, 41, "sold", 5));
    state.session(LINK).bindLink(-9);
    ReplicatedState restored = new ReplicatedState(new Listener(), AnswerOutput.NONE, 16);
    Frames.copy(state, restored);
    Session link = restored.session(LINK);
    assertEquals(41, link.lastClientSequence());
    assertEquals(5, link.linkEpoch());
    assertEquals(-9, link.linkCluster());
    assertEquals(SOURCE, restored.link(LINK));
  }

  @Test
  void shouldHaveIdsThatNoClientHas() {
    assertTrue(LinkSession.isLink(LINK));
    assertFalse(LinkSession.isLink(LinkSession.END_OF_IDS));
    assertFalse(LinkSession.isLink(-1));
    assertFalse(LinkSession.isLink(1));
  }
}
