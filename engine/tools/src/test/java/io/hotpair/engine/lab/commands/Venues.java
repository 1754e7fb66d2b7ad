package io.hotpair.engine.lab.commands;

import io.hotpair.engine.exchange.ExchangeService;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.OrderReportDecoder;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.Sender;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Services that show whether a tool reaches the code behind a permission check or an upgrade. */
final class Venues {
  static final Sender OPS = new Sender("ops", "desk");
  static final Sender ALICE = new Sender("alice", "gateway");
  static final Sender BOB = new Sender("bob", "gateway");

  private Venues() {}

  /** Counts its operations, and has no digest. */
  static class Counter implements ReplicatedService {
    long count;
    ServiceContext context;

    @Override
    public void onStart(ServiceContext value) {
      context = value;
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      answer.putLong(0, ++count);
      return Long.BYTES;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      output.frame(
          new UnsafeBuffer(ByteBuffer.allocate(Long.BYTES).putLong(count).array()), 0, Long.BYTES);
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      input.poll((frame, offset, length) -> count = frame.getLong(offset, ByteOrder.BIG_ENDIAN));
    }
  }

  /** Generates what {@link Strict} expects. */
  static final class Numbers implements OperationGenerator {
    private long count;

    static Sender senderOf(long index) {
      return List.of(OPS, ALICE, BOB, Sender.named("carol")).get((int) (index / 7 % 4));
    }

    @Override
    public int next(RandomGenerator random, MutableDirectBuffer operation) {
      operation.putLong(0, count++);
      return Long.BYTES;
    }

    @Override
    public Sender sender() {
      return senderOf(count - 1);
    }
  }

  /**
   * Throws unless it gets each number once, in order and from the right sender. Sometimes closes a
   * session.
   */
  static final class Strict extends Counter {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      long id = operation.sessionId();
      Sender sender = new Sender(context.sessionName(id), context.clientKey(id));
      long number = operation.buffer().getLong(operation.offset());
      if (number != count || !sender.equals(Numbers.senderOf(count))) {
        throw new IllegalStateException(number + " from " + sender + " instead of " + count);
      }
      if (count % 500 == 22) {
        context.closeSession(id);
      }
      return super.onOperation(operation, answer);
    }
  }

  /** Rejects every operation. Only logins change its state. */
  static final class Rejecting extends Counter {
    @Override
    public void onSessionNamed(long sessionId, String name, long timestampNs) {
      count++;
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      return 0;
    }
  }

  static final class Closed extends Counter {
    @Override
    public void onSessionNamed(long sessionId, String name, long timestampNs) {
      context.closeSession(sessionId);
    }
  }

  static class GoodMigration extends Counter {
    @Override
    public int rulesVersion() {
      return 2;
    }

    @Override
    public void onRulesVersion(int version) {
      count *= 100;
    }
  }

  /** Version 2 announces itself, and starts a timer that adds to the count. */
  static class AnnouncedVersion extends GoodMigration {
    private Outputs outputs;

    @Override
    public void onStart(ServiceContext value) {
      super.onStart(value);
      outputs = value.outputs("events");
    }

    @Override
    public void onRulesVersion(int version) {
      outputs.buffer().putLong(0, announcement());
      outputs.toStream(1, Long.BYTES);
      context.scheduleTimer(1, context.timestampNs() + delayNs());
    }

    long announcement() {
      return 2;
    }

    long delayNs() {
      return 1;
    }

    @Override
    public void onTimer(long id, long timestampNs) {
      count += 1000;
    }
  }

  /** Only a switch on existing state shows the fault. */
  static final class RandomAnnouncement extends AnnouncedVersion {
    @Override
    long announcement() {
      return count == 0 ? 2 : System.nanoTime();
    }
  }

  static final class TimerByTimeZone extends AnnouncedVersion {
    @Override
    long delayNs() {
      return count == 0 || TimeZone.getDefault().getRawOffset() < 0 ? 1 : 5_000_000;
    }
  }

  static final class ThrowingMigration extends GoodMigration {
    @Override
    public void onRulesVersion(int version) {
      if (count > 0) {
        throw new IllegalStateException("cannot migrate");
      }
    }
  }

  /** Its snapshots lack what the migration has computed. */
  static final class ForgottenMigration extends GoodMigration {
    private long opening;

    @Override
    public void onRulesVersion(int version) {
      opening = count;
    }

    @Override
    public long digest() {
      return opening;
    }
  }

  /** Loses its state in a snapshot of version 1. */
  static final class BrokenOldSnapshot extends GoodMigration {
    private int active = 1;

    @Override
    public void onRulesVersion(int version) {
      active = version;
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      super.readSnapshot(input);
      count = active == 1 ? 0 : count;
    }
  }

  /**
   * The example exchange, except that it throws at a trade, which only permitted orders can cause.
   */
  static final class FaultyExchange implements ReplicatedService {
    private final ExchangeService exchange = new ExchangeService();

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      int length = exchange.onOperation(operation, answer);
      MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(answer, 0);
      if (header.templateId() == OrderReportDecoder.TEMPLATE_ID
          && new OrderReportDecoder().wrapAndApplyHeader(answer, 0, header).fills().count() > 0) {
        throw new IllegalStateException("planted fault");
      }
      return length;
    }

    @Override
    public void onStart(ServiceContext context) {
      exchange.onStart(context);
    }

    @Override
    public void onSessionNamed(long sessionId, String name, long timestampNs) {
      exchange.onSessionNamed(sessionId, name, timestampNs);
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      exchange.writeSnapshot(output);
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      exchange.readSnapshot(input);
    }
  }

  /** Alice and Bob take turns, and each sometimes sends a query. */
  static final class Turns implements OperationGenerator {
    private long count;

    @Override
    public int next(RandomGenerator random, MutableDirectBuffer operation) {
      operation.putLong(0, count++);
      return Long.BYTES;
    }

    @Override
    public int nextQuery(RandomGenerator random, MutableDirectBuffer query) {
      return random.nextInt(5) == 0 ? 1 : 0;
    }

    @Override
    public Sender sender() {
      return Sender.named(count % 2 == 0 ? "alice" : "bob");
    }
  }

  /** Answers the queries of named senders. It has no timer to fire. */
  static class Reading extends Counter {
    @Override
    public int onQuery(
        long sessionId, DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
      if (context.sessionName(sessionId).isEmpty()) {
        throw new IllegalStateException("the query has no sender");
      }
      return 0;
    }

    @Override
    public void onTimer(long correlationId, long timestampNs) {}
  }

  static class CountingQueries extends Counter {
    @Override
    public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
      count++;
      return 0;
    }
  }

  /** Its queries change only bytes of the snapshot that are not state. */
  static final class PaddingQueries extends Counter {
    private final UnsafeBuffer scratch = new UnsafeBuffer(new byte[2 * Long.BYTES]);

    @Override
    public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
      scratch.putLong(0, count);
      return 0;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      super.writeSnapshot(output);
      output.frame(scratch, 0, scratch.capacity());
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      super.readSnapshot(input);
      input.poll((frame, offset, length) -> {});
    }
  }

  static final class CountingQueriesInDigest extends CountingQueries {
    @Override
    public long digest() {
      return count;
    }
  }

  static class Forgetful extends Counter {
    @Override
    public void readSnapshot(SnapshotInput input) {
      super.readSnapshot(input);
      count = 0;
    }
  }

  /** Has a fault that needs more operations than one test run has. */
  static final class Aging extends Counter {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      if (count >= 1000 && context.sessionName(operation.sessionId()).equals("carol")) {
        context.scheduleTimer(1, operation.timestampNs() + 1);
      }
      return super.onOperation(operation, answer);
    }

    @Override
    public void onTimer(long correlationId, long timestampNs) {
      throw new IllegalStateException(
          "old fault on day " + TimeUnit.NANOSECONDS.toDays(timestampNs));
    }
  }

  /** Throws unless it gets the numbers in order. */
  static final class Alternating extends Counter {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      if (operation.buffer().getLong(operation.offset()) != count) {
        throw new IllegalStateException("out of turn");
      }
      return super.onOperation(operation, answer);
    }
  }

  static final class ClosingLate extends Counter {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      if (count == 50_000) {
        context.closeSession(operation.sessionId());
      }
      return super.onOperation(operation, answer);
    }
  }

  /** Throws if a trader names an instrument before the operator has listed it. */
  static final class Listing extends Counter {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      byte instrument = operation.buffer().getByte(operation.offset());
      if (context.sessionName(operation.sessionId()).equals("ops")) {
        count = instrument;
      } else if (instrument > count) {
        throw new IllegalStateException("not listed");
      }
      return 0;
    }
  }
}
