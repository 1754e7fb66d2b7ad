package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.testing.EmptySnapshots;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class OutputStreamsTest {
  private static final long OWNER = 7;
  private static final int TRADES = 1;

  /** Publishes outputs on the test's request. */
  private static final class Publisher implements EmptySnapshots {
    private Outputs outputs;

    @Override
    public void onStart(ServiceContext context) {
      outputs = context.outputs("trades", "book");
    }

    long toOwner(long owner, long value) {
      outputs.buffer().putLong(0, value);
      return outputs.toOwner(owner, Long.BYTES);
    }

    long toStream(int stream, long value) {
      outputs.buffer().putLong(0, value);
      return outputs.toStream(stream, Long.BYTES);
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      return 0;
    }
  }

  /** A node's state, and the records of its output log. */
  private static final class Node implements AnswerOutput {
    private final Publisher publisher = new Publisher();
    private final ReplicatedState state = new ReplicatedState(publisher, this, 8);
    private final List<RecordFlyweight> log = new ArrayList<>();

    @Override
    public void onOutput(OutputRecord output) {
      DirectBuffer record = output.encode();
      int length = output.recordLength();
      byte[] copy = new byte[length];
      record.getBytes(0, copy);
      RecordFlyweight flyweight = new RecordFlyweight().wrap(new UnsafeBuffer(copy), 0, length);
      assertEquals(RecordCheck.OK, flyweight.verify());
      log.add(flyweight);
    }
  }

  private static Node node() {
    Node node = new Node();
    node.state.onRules(new RuleVersions(ReplicatedState.RULES, 1));
    node.state.at(3, 40, 1_000);
    return node;
  }

  @Test
  void shouldNumberEachStreamByItself() {
    Node node = node();
    assertEquals(1, node.publisher.toOwner(OWNER, 5));
    assertEquals(1, node.publisher.toStream(TRADES, 6));
    assertEquals(2, node.publisher.toOwner(OWNER, 7));
    RecordFlyweight last = node.log.get(2);
    assertEquals(OWNER, last.sessionId());
    assertEquals(2, last.clientSequence());
    assertEquals(3, last.sequence());
    assertEquals(3, last.epoch());
    assertEquals(-TRADES, node.log.get(1).sessionId());
    int said = last.payloadOffset() + last.payloadLength() - Long.BYTES;
    assertEquals(7, last.buffer().getLong(said));
  }

  @Test
  void shouldPublishNothingBeforeAllNodesSupportOutputs() {
    Node node = new Node();
    node.state.at(1, 1, 1);
    assertEquals(0, node.publisher.toOwner(OWNER, 5));
    assertTrue(node.log.isEmpty());
    assertEquals(0, node.state.outputStreams().position());
  }

  @Test
  void shouldProduceTheSameBytesAfterASnapshot() {
    Node node = node();
    for (int i = 0; i < 3 * Capacity.MARK_INTERVAL.production(); i++) {
      node.publisher.toStream(TRADES, i);
    }
    node.publisher.toOwner(OWNER, 1);
    Node restored = new Node();
    Frames.copy(node.state, restored.state);
    assertEquals(node.state.digest(), restored.state.digest());
    node.state.at(4, 50, 2_000);
    restored.state.at(4, 50, 2_000);
    node.publisher.toStream(TRADES, 9);
    restored.publisher.toStream(TRADES, 9);
    RecordFlyweight expected = node.log.get(node.log.size() - 1);
    RecordFlyweight actual = restored.log.get(0);
    assertEquals(0, expected.buffer().compareTo(actual.buffer()));
    assertEquals(node.state.digest(), restored.state.digest());
  }

  @Test
  void shouldForgetTheStreamsThatASnapshotLacks() {
    Node restored = node();
    restored.publisher.toOwner(OWNER, 1);
    restored.publisher.toStream(TRADES, 2);
    Frames.copy(node().state, restored.state);

    assertArrayEquals(new long[0], restored.state.outputStreams().idsSorted());
    assertEquals(1, restored.publisher.toOwner(OWNER, 3));
    assertEquals(1, restored.publisher.toStream(TRADES, 4));
  }

  @Test
  void shouldKeepAStreamOfASnapshotThatTheServiceDoesNotDeclare() {
    Node node = node();
    node.publisher.toStream(TRADES, 1);
    EmptySnapshots service = (operation, answer) -> 0;
    ReplicatedState without = new ReplicatedState(service, AnswerOutput.NONE, 8);
    without.outputs();
    Frames.copy(node.state, without);
    Node restored = node();
    Frames.copy(without, restored.state);

    assertEquals(2, restored.publisher.toStream(TRADES, 2));
  }

  @Test
  void shouldIncludeOutputsInTheDigest() {
    Node node = node();
    Node other = node();
    node.publisher.toOwner(OWNER, 5);
    other.publisher.toOwner(OWNER, 6);
    assertNotEquals(node.state.digest(), other.state.digest());
  }

  @Test
  void shouldRejectInvalidOutputs() {
    Publisher publisher = node().publisher;
    assertThrows(IllegalArgumentException.class, () -> publisher.toStream(3, 1));
    assertThrows(IllegalArgumentException.class, () -> publisher.toOwner(-1, 1));
    assertThrows(
        IllegalArgumentException.class,
        () -> publisher.outputs.toOwner(OWNER, Outputs.MAX_LENGTH + 1));
  }
}
