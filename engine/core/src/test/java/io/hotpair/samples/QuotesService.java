package io.hotpair.samples;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.SortedMap;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Keeps each client's quote for ten seconds, or until the client's session ends. */
public final class QuotesService implements ReplicatedService {
  private static final long GOOD_FOR_NS = 10_000_000_000L;
  private static final int WITH_SIZE = 3 * Long.BYTES;

  private final SortedMap<Long, Quote> quotes = new TreeMap<>(); // by session
  private final UnsafeBuffer frame = new UnsafeBuffer(new byte[WITH_SIZE]);
  private ServiceContext context;
  private int rules = 1;

  private record Quote(long price, long size) {}

  @Override
  public void onStart(ServiceContext serviceContext) {
    context = serviceContext;
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    if (operation.length() < Long.BYTES) {
      return 0;
    }
    quotes.put(operation.sessionId(), quoteIn(operation));
    context.scheduleTimer(operation.sessionId(), operation.timestampNs() + GOOD_FOR_NS);
    answer.putLong(0, quotes.size());
    return Long.BYTES;
  }

  @Override
  public void onTimer(long sessionId, long timestampNs) {
    quotes.remove(sessionId);
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs) {
    quotes.remove(sessionId);
    context.cancelTimer(sessionId);
  }

  @Override
  public int rulesVersion() {
    return 2; // this build knows sizes
  }

  @Override
  public void onRulesVersion(int version) {
    rules = version;
  }

  private Quote quoteIn(Operation operation) {
    long price = operation.buffer().getLong(operation.offset());
    boolean hasSize = rules >= 2 && operation.length() >= 2 * Long.BYTES;
    return new Quote(
        price, hasSize ? operation.buffer().getLong(operation.offset() + Long.BYTES) : 0);
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    quotes.forEach((sessionId, quote) -> {
      frame.putLong(0, sessionId);
      frame.putLong(Long.BYTES, quote.price());
      frame.putLong(2 * Long.BYTES, quote.size());
      output.frame(frame, 0, WITH_SIZE);
    });
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    quotes.clear();
    while (input.poll(this::readQuote)) {
      // read until no frames remain
    }
  }

  private void readQuote(DirectBuffer buffer, int offset, int length) {
    long size = length < WITH_SIZE ? 0 : buffer.getLong(offset + 2 * Long.BYTES);
    quotes.put(buffer.getLong(offset), new Quote(buffer.getLong(offset + Long.BYTES), size));
  }
}
