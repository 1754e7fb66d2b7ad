package io.hotpair.engine.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.ServiceBuffer;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.orderbook.Frames;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderEncoder;
import io.hotpair.engine.orderbook.sbe.OpenOrdersDecoder;
import io.hotpair.engine.orderbook.sbe.OwnerReportDecoder;
import io.hotpair.engine.orderbook.sbe.QueryOrdersEncoder;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.RecordKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Assertions;

/** Runs the default exchange in a replica's state machine, with a clock that the test advances. */
final class LocalExchange implements AnswerOutput {
  /** Each output to an owner, as the owner's id, the event and the order id. */
  final List<String> reports = new ArrayList<>();

  private ReplicatedState state = newState();
  private long sequence;
  private long nowNs = Duration.ofDays(20_000).toNanos();
  private long lastSessionId = 100;
  private String answer = "";

  private ReplicatedState newState() {
    ReplicatedState fresh = new ReplicatedState(new ExchangeService(), this, 16);
    fresh.onRules(new RuleVersions(ReplicatedState.RULES, 1));
    fresh.watchReads(Assertions::fail);
    return fresh;
  }

  ReplicatedState state() {
    return state;
  }

  /** Opens an anonymous session, with the channel that a node records for this client key. */
  long open(String key) {
    state.at(1, ++sequence, nowNs);
    String channel = "aeron:udp?endpoint=127.0.0.1:1" + (key.isEmpty() ? "" : "|alias=" + key);
    state.onSessionOpen(++lastSessionId, 0, channel, nowNs);
    return lastSessionId;
  }

  long logIn(String name) {
    return logIn(name, "gateway");
  }

  long logIn(String name, String key) {
    long session = open(key);
    NameRequest request = new NameRequest(NameAction.OPEN, name, state.generationOf(name), 1, 0);
    apply(RecordKind.SESSION_NAME, session, request.encode());
    assertEquals(name, state.sessionName(session));
    return session;
  }

  void close(long session) {
    apply(RecordKind.SESSION_CLOSE, session, new UnsafeBuffer(new byte[0]));
  }

  String send(long session, byte[] operation) {
    answer = "not applied";
    apply(RecordKind.OPERATION, session, new UnsafeBuffer(operation));
    return answer;
  }

  /** Returns the orders that a session may see in a symbol, or the rejection. */
  String orders(long session, int symbolId) {
    ExpandableArrayBuffer query = new ExpandableArrayBuffer();
    int length =
        new QueryOrdersEncoder()
            .wrapAndApplyHeader(query, 0, new MessageHeaderEncoder())
            .symbolId(symbolId)
            .limit();
    ServiceBuffer result = ServiceBuffer.forAnswers(error -> {});
    state.onQuery(session, query, 0, length, result);
    MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(result, 0);
    if (header.templateId() != OpenOrdersDecoder.TEMPLATE_ID) {
      return Messages.describe(result, 0);
    }
    List<String> orders = new ArrayList<>();
    new OpenOrdersDecoder()
        .wrapAndApplyHeader(result, 0, header)
        .orders()
        .forEach(
            order -> orders.add(order.orderId() + " " + order.side() + " " + order.remaining()));
    return String.join(", ", orders);
  }

  private void apply(RecordKind kind, long session, DirectBuffer payload) {
    BytesOperation record = new BytesOperation().wrap(payload, 0, payload.capacity());
    long number = state.session(session).lastClientSequence() + 1;
    state.apply(kind, 1, record.at(++sequence, nowNs).by(session, number));
  }

  /** Advances the time, and fires the timers that are due. */
  void pass(Duration time) {
    nowNs += time.toNanos();
    List<Long> due = new ArrayList<>();
    state.timers().pollDue(nowNs, (id, deadlineNs) -> due.add(id), Integer.MAX_VALUE);
    for (long id : due) {
      state.at(1, ++sequence, nowNs);
      state.onTimer(id, nowNs);
    }
  }

  /** Continues with a new instance that has read a snapshot. */
  void restart() {
    Frames frames = new Frames();
    state.writeSnapshot(frames);
    long digest = state.digest();
    state = newState();
    state.readSnapshot(frames.input());
    assertEquals(digest, state.digest());
  }

  @Override
  public void onAnswer(Session session, long number, long at, DirectBuffer buffer, int length) {
    answer = Messages.describe(buffer, 0);
  }

  @Override
  public void onOutput(OutputRecord output) {
    MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(output.buffer(), output.offset());
    if (header.templateId() == OwnerReportDecoder.TEMPLATE_ID) {
      OwnerReportDecoder report =
          new OwnerReportDecoder().wrapAndApplyHeader(output.buffer(), output.offset(), header);
      reports.add(output.stream() + " " + report.what() + " " + report.orderId());
    }
  }
}
