package io.hotpair.engine.orderbook;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.sbe.OutputEncoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Runs an order book as a node does, and captures all of its outputs. */
final class PublishingBook implements AnswerOutput {
  /** One output. {@code stream} is an owner id, or the negated number of a public stream. */
  record Said(long stream, long number, UnsafeBuffer bytes) {
    String json() {
      StringBuilder json = new StringBuilder();
      new OrderBookCodec().describeOutput(bytes, 0, bytes.capacity(), json);
      return json.toString();
    }
  }

  final OrderCommands commands = new OrderCommands();
  final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
  final OrderBookService service;
  final ReplicatedState state;
  final List<Said> said = new ArrayList<>();
  String answer;
  private final BytesOperation operation = new BytesOperation();

  PublishingBook(OrderBookSettings settings) {
    service = new OrderBookService(settings);
    state = new ReplicatedState(service, this, 8);
  }

  /** Creates a book at its latest version, with sessions 1 to 3 open. */
  static PublishingBook ready(OrderBookSettings settings) {
    PublishingBook book = new PublishingBook(settings);
    book.state.onRules(new RuleVersions(ReplicatedState.RULES, book.service.rulesVersion()));
    book.open();
    return book;
  }

  void open() {
    for (int session = 1; session <= 3; session++) {
      state.onSessionOpen(session, 0, "", 0);
    }
  }

  /** Applies the operation in the buffer. */
  void apply(long session, int length) {
    operation.wrap(buffer, 0, length).by(session);
    state.at(1, operation.sequence(), operation.timestampNs());
    state.onOperation(operation);
  }

  /** Returns a stream's outputs since the last call. */
  List<String> take(long stream) {
    List<String> taken = new ArrayList<>();
    said.removeIf(one -> one.stream == stream && taken.add(one.json()));
    return taken;
  }

  /** Returns a copy that is restored from a snapshot. */
  PublishingBook restored(OrderBookSettings settings) {
    Frames frames = new Frames();
    state.writeSnapshot(frames);
    PublishingBook restored = new PublishingBook(settings);
    restored.state.readSnapshot(frames.input());
    restored.operation.wrap(buffer, 0, 0);
    while (restored.operation.sequence() < operation.sequence()) {
      restored.operation.wrap(buffer, 0, 0);
    }
    return restored;
  }

  @Override
  public void onOutput(OutputRecord output) {
    DirectBuffer record = output.encode();
    int length = output.recordLength();
    RecordFlyweight flyweight = new RecordFlyweight().wrap(record, 0, length);
    assertEquals(RecordCheck.OK, flyweight.verify());
    int at = RecordLayout.PAYLOAD_OFFSET + OutputEncoder.BLOCK_LENGTH;
    byte[] bytes = new byte[length - at];
    record.getBytes(at, bytes);
    said.add(new Said(flyweight.sessionId(), flyweight.clientSequence(), new UnsafeBuffer(bytes)));
  }

  @Override
  public void onAnswer(
      Session session, long clientSequence, long sequence, DirectBuffer buffer, int length) {
    StringBuilder json = new StringBuilder();
    new OrderBookCodec().describeAnswer(buffer, 0, length, json);
    answer = json.toString();
  }

  @Override
  public void onRepeat(Session session, long clientSequence) {
    throw new IllegalStateException("repeat of " + clientSequence);
  }
}
