package io.hotpair.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class QuotesServiceTest implements ServiceContext {
  private static final long SECOND_NS = 1_000_000_000;

  private final SortedMap<Long, Long> timers = new TreeMap<>();
  private final QuotesService service = started();
  private final ExpandableArrayBuffer answer = new ExpandableArrayBuffer();

  private QuotesService started() {
    QuotesService started = new QuotesService();
    started.onStart(this);
    return started;
  }

  @Override
  public void scheduleTimer(long correlationId, long deadlineNs) {
    timers.put(correlationId, deadlineNs);
  }

  @Override
  public boolean cancelTimer(long correlationId) {
    return timers.remove(correlationId) != null;
  }

  /** Submits a quote, and returns the resulting number of quotes. */
  private long quote(long sessionId, long atNs, long... priceAndSize) {
    UnsafeBuffer quote = new UnsafeBuffer(new byte[priceAndSize.length * Long.BYTES]);
    for (int i = 0; i < priceAndSize.length; i++) {
      quote.putLong(i * Long.BYTES, priceAndSize[i]);
    }
    service.onOperation(
        new BytesOperation().wrap(quote, 0, quote.capacity()).by(sessionId).at(1, atNs), answer);
    return answer.getLong(0);
  }

  private static Deque<long[]> snapshot(QuotesService of) {
    Deque<long[]> frames = new ArrayDeque<>();
    of.writeSnapshot((buffer, offset, length) -> {
      long[] frame = new long[length / Long.BYTES];
      Arrays.setAll(frame, i -> buffer.getLong(offset + i * Long.BYTES));
      frames.add(frame);
    });
    return frames;
  }

  private static void restore(QuotesService to, Deque<long[]> frames) {
    to.readSnapshot((SnapshotOutput handler) -> {
      long[] frame = frames.poll();
      if (frame == null) {
        return false;
      }
      UnsafeBuffer buffer = new UnsafeBuffer(new byte[frame.length * Long.BYTES]);
      for (int i = 0; i < frame.length; i++) {
        buffer.putLong(i * Long.BYTES, frame[i]);
      }
      handler.frame(buffer, 0, buffer.capacity());
      return true;
    });
  }

  private static List<String> text(Deque<long[]> frames) {
    return frames.stream().map(Arrays::toString).toList();
  }

  @Test
  void shouldEndAQuoteWithItsTimeOrItsSession() {
    assertEquals(1, quote(7, 0, 100));
    assertEquals(1, quote(7, SECOND_NS, 101));
    assertEquals(2, quote(8, SECOND_NS, 102));
    assertEquals(11 * SECOND_NS, timers.get(7L));
    service.onTimer(7, timers.remove(7L));
    assertEquals(2, quote(9, 11 * SECOND_NS, 103));
    service.onSessionClose(8, 12 * SECOND_NS);
    assertEquals(List.of("[9, 103, 0]"), text(snapshot(service)));
    assertEquals(List.of(9L), List.copyOf(timers.keySet()));
  }

  @Test
  void shouldReadSnapshotsOfTheBuildBeforeItAndTakeSizesOnceBothNodesCan() {
    restore(service, new ArrayDeque<>(List.of(new long[] {7, 100})));
    quote(8, 0, 101, 5);
    assertEquals(List.of("[7, 100, 0]", "[8, 101, 0]"), text(snapshot(service)));
    service.onRulesVersion(2);
    quote(8, 0, 101, 5);
    QuotesService other = started();
    restore(other, snapshot(service));
    assertEquals(List.of("[7, 100, 0]", "[8, 101, 5]"), text(snapshot(other)));
  }
}
