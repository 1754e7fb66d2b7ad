package io.hotpair.engine.kernel.state;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A careless service sees and sends only replicated bytes (S1). */
class ServiceBuffersTest {
  private static final long SESSION = 1;
  private static final int FOREIGN_OFFSET = 100;

  private final List<byte[]> answers = new ArrayList<>();
  private final List<byte[]> published = new ArrayList<>();
  private final List<String> mistakes = new ArrayList<>();
  private final Scripted service = new Scripted();
  private Consumer<Outputs> onStart = outputs -> {};
  private ReplicatedState state;
  private long sequence;

  private final class Scripted implements ReplicatedService {
    private final List<Long> restored = new ArrayList<>();
    private ToIntBiFunction<Operation, MutableDirectBuffer> script;
    private Outputs outputs;

    @Override
    public void onStart(ServiceContext context) {
      outputs = context.outputs();
      onStart.accept(outputs);
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      return script.applyAsInt(operation, answer);
    }

    @Override
    public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
      return onOperation(new BytesOperation().wrap(query, offset, length), answer);
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      output.frame(new UnsafeBuffer(new byte[] {-1, -1, -1}), 0, 3);
      output.frame(new UnsafeBuffer(new byte[] {7}), 0, 1);
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      while (input.poll(this::readFrame)) {}
    }

    private void readFrame(DirectBuffer buffer, int offset, int length) {
      assertEquals(buffer.getByte(offset), buffer.byteArray()[offset], "a frame has an array");
      restored.add(buffer.getLong(offset));
    }
  }

  private final class Recorder implements AnswerOutput {
    @Override
    public void onAnswer(
        Session session, long clientSequence, long at, DirectBuffer buffer, int length) {
      answers.add(bytesOf(buffer, 0, length));
    }

    @Override
    public void onOutput(OutputRecord output) {
      published.add(bytesOf(output.buffer(), output.offset(), output.length()));
    }
  }

  private static byte[] bytesOf(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    return bytes;
  }

  /** Returns bytes at {@link #FOREIGN_OFFSET}, among those of other clients. */
  private static DirectBuffer amongOthers(byte[] bytes) {
    byte[] all = new byte[2 * FOREIGN_OFFSET + bytes.length];
    Arrays.fill(all, (byte) -1);
    System.arraycopy(bytes, 0, all, FOREIGN_OFFSET, bytes.length);
    return new UnsafeBuffer(all);
  }

  private static byte[] ones(int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) 1);
    return bytes;
  }

  private void start(int rules) {
    state = new ReplicatedState(service, new Recorder(), 16);
    state.onRules(new RuleVersions(rules, 1));
    state.onSessionOpen(SESSION, 1, "client", 0);
    state.onInvalidLength(mistakes::add);
  }

  /** Applies an operation, and returns its answer. */
  private byte[] apply(byte[] bytes, ToIntBiFunction<Operation, MutableDirectBuffer> script) {
    service.script = script;
    sequence++;
    state.apply(
        RecordKind.OPERATION,
        1,
        new BytesOperation()
            .wrap(amongOthers(bytes), FOREIGN_OFFSET, bytes.length)
            .at(sequence, 0)
            .by(SESSION, sequence));
    return answers.get(answers.size() - 1);
  }

  private byte[] apply(ToIntBiFunction<Operation, MutableDirectBuffer> script) {
    return apply(new byte[1], script);
  }

  private static int echoWholeBuffer(Operation operation, MutableDirectBuffer answer) {
    answer.putBytes(0, operation.buffer(), 0, operation.buffer().capacity());
    answer.putInt(operation.buffer().capacity(), operation.offset());
    return operation.buffer().capacity() + Integer.BYTES;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4, 3_000, 4_096, 70_000})
  void shouldShowAnOperationAmongZerosWhateverCameBefore(int length) {
    start(ReplicatedState.RULES);
    byte[] first = apply(ones(length), ServiceBuffersTest::echoWholeBuffer);
    apply(ones(200_000), (operation, answer) -> 0);
    apply(ones(length + 9), (operation, answer) -> 0);
    byte[] again = apply(ones(length), ServiceBuffersTest::echoWholeBuffer);

    int capacity = first.length - Integer.BYTES;
    int offset = new UnsafeBuffer(first).getInt(capacity);
    byte[] expected = new byte[capacity];
    Arrays.fill(expected, offset, offset + length, (byte) 1);
    assertArrayEquals(expected, Arrays.copyOf(first, capacity));
    assertArrayEquals(first, again);
    assertTrue(capacity - offset - length >= 1024, "a read just beyond the end must not throw");
  }

  @Test
  void shouldThrowBeyondTheCapacity() {
    start(ReplicatedState.RULES);
    assertThrows(
        IndexOutOfBoundsException.class,
        () ->
            apply(
                (operation, answer) -> operation.buffer().getByte(operation.buffer().capacity())));
  }

  @Test
  void shouldShowAQueryAmongZerosAndClearItsAnswer() {
    start(7);
    ServiceBuffer result = ServiceBuffer.forAnswers(error -> {});
    service.script =
        (query, answer) -> {
          answer.putLong(query.length(), query.buffer().getLong(query.offset()));
          return 24;
        };
    state.onQuery(0, amongOthers(ones(16)), FOREIGN_OFFSET, 16, result);
    state.onQuery(0, amongOthers(ones(1)), FOREIGN_OFFSET, 1, result);

    byte[] expected = new byte[24];
    expected[1] = 1;
    assertArrayEquals(expected, bytesOf(result.content(), 0, 24));
  }

  private void restore() {
    Queue<byte[]> frames = new ArrayDeque<>();
    state.writeSnapshot((buffer, offset, length) -> frames.add(bytesOf(buffer, offset, length)));
    state.readSnapshot(handler -> {
      byte[] frame = frames.poll();
      if (frame != null) {
        handler.frame(amongOthers(frame), FOREIGN_OFFSET, frame.length);
      }
      return frame != null;
    });
  }

  @Test
  void shouldShowASnapshotFrameAmongZeros() {
    start(ReplicatedState.RULES);
    state.watchReads(mistakes::add);
    restore();
    assertEquals(List.of(0xFFFFFFL, 7L), service.restored);
    assertContains(mistakes.get(1), "reads 8 bytes at position 0 of its snapshot frame");
  }

  /** The ways in which a service can write a byte at an index. */
  static Stream<ObjIntConsumer<MutableDirectBuffer>> writers() {
    return Stream.of(
        (buffer, index) -> buffer.putByte(index, (byte) 9),
        (buffer, index) -> buffer.putStringWithoutLengthAscii(index, "9"),
        (buffer, index) -> new UnsafeBuffer(ones(1)).getBytes(0, buffer, index, 1),
        (buffer, index) -> {
          buffer.checkLimit(index + 1);
          new UnsafeBuffer(buffer).putByte(index, (byte) 9);
        },
        (buffer, index) -> {
          buffer.checkLimit(index + 1);
          ByteBuffer raw = buffer.byteBuffer();
          (raw == null ? ByteBuffer.wrap(buffer.byteArray()) : raw).put(index, (byte) 9);
        });
  }

  @ParameterizedTest
  @MethodSource("writers")
  void shouldForgetWhatWasWrittenBeyondTheReturnedLength(
      ObjIntConsumer<MutableDirectBuffer> writer) {
    start(ReplicatedState.RULES);
    for (int index : new int[] {20, 60_000, 5_000, 20}) {
      apply((operation, answer) -> {
        writer.accept(answer, index);
        writer.accept(service.outputs.buffer(), index);
        return 1;
      });
      byte[] answered =
          apply((operation, answer) -> {
            service.outputs.toOwner(1, Outputs.MAX_LENGTH);
            return 70_000;
          });
      assertArrayEquals(new byte[70_000], answered);
      assertArrayEquals(new byte[Outputs.MAX_LENGTH], published.remove(0));
    }
  }

  @Test
  void shouldClearWhatAViewFromTheStartWrites() {
    UnsafeBuffer view = new UnsafeBuffer();
    onStart = outputs -> view.wrap(outputs.buffer());
    start(ReplicatedState.RULES);
    for (int index = 0; index < 3; index++) {
      int at = index;
      apply((operation, answer) -> {
        view.putByte(at, (byte) 9);
        service.outputs.toOwner(1, 3);
        return 0;
      });
    }
    assertArrayEquals(new byte[] {0, 0, 9}, published.get(2));
  }

  @Test
  void shouldKeepAHeaderFromTheStartAndTheOutputsOfOneOperation() {
    onStart = outputs -> outputs.buffer().putBytes(0, new byte[] {5, 6});
    start(ReplicatedState.RULES);
    for (int index = 1; index <= 2; index++) {
      int at = index;
      apply((operation, answer) -> {
        service.outputs.buffer().putByte(at, (byte) 9);
        service.outputs.toOwner(1, 3);
        service.outputs.toOwner(2, 3);
        return 0;
      });
    }
    assertArrayEquals(new byte[] {5, 9, 0}, published.get(1));
    assertArrayEquals(new byte[] {5, 6, 9}, published.get(3));
  }

  @Test
  void shouldClearTheLeftoversOfEarlierRulesOnlyAtTheUpgrade() {
    start(7);
    apply((operation, answer) -> {
      answer.putByte(9_000, (byte) 9);
      return 0;
    });
    assertEquals(9, apply((operation, answer) -> 9_001)[9_000], "stored digests include this byte");
    state.onRules(new RuleVersions(8, 1));
    assertArrayEquals(new byte[9_001], apply((operation, answer) -> 9_001));
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, Integer.MIN_VALUE, Integer.MAX_VALUE})
  void shouldApplyAnOperationWhoseAnswerHasAnImpossibleLength(int length) {
    start(7);
    assertEquals(0, apply((operation, answer) -> length).length);
    assertEquals(List.of("returns " + length + " as the length of an answer (record 1)"), mistakes);
    assertFalse(state.isInDoubt());
    restore();
    assertTrue(state.session(SESSION).replies().isRefusal(1));
    assertEquals(2, apply((operation, answer) -> 2).length);
  }

  /** The ways in which a service can read four bytes at an index. */
  static Stream<ObjIntConsumer<DirectBuffer>> readers() {
    return Stream.of(
        DirectBuffer::getInt,
        DirectBuffer::getStringAscii,
        (buffer, index) -> buffer.getFloat(index, ByteOrder.BIG_ENDIAN),
        (buffer, index) -> buffer.getBytes(index, new byte[4]),
        (buffer, index) -> buffer.getBytes(index, ByteBuffer.allocate(4), 4),
        (buffer, index) -> buffer.getStringWithoutLengthUtf8(index, 4),
        (buffer, index) -> buffer.getBytes(index, new UnsafeBuffer(new byte[4]), 0, 4),
        (buffer, index) -> new UnsafeBuffer(new byte[4]).putBytes(0, buffer, index, 4));
  }

  @ParameterizedTest
  @MethodSource("readers")
  void shouldReportOnlyReadsOutsideTheOperation(ObjIntConsumer<DirectBuffer> reader) {
    start(ReplicatedState.RULES);
    state.watchReads(mistakes::add);
    for (int position : new int[] {0, 2, 3, -1}) {
      mistakes.clear();
      apply(
          new byte[6],
          (operation, answer) -> {
            reader.accept(operation.buffer(), operation.offset() + position);
            return 0;
          });
      if (position == 0 || position == 2) {
        assertEquals(List.of(), mistakes);
      } else {
        assertContains(
            mistakes.get(0),
            "reads 4 bytes at position " + position + " of its operation, which has only 6 bytes",
            "ServiceBuffersTest.java");
      }
    }
  }
}
