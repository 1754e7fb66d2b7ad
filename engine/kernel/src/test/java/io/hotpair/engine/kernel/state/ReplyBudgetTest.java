package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.sbe.MessageHeaderDecoder;
import io.hotpair.engine.kernel.state.sbe.ReplyStateDecoder;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.RecordKind;
import java.util.List;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Applies each record to two states. One of them is reloaded from its snapshot now and then. */
class ReplyBudgetTest {
  private static final int BUDGET = 32 << 10;

  private final ReplicatedState state = newState();
  private final ReplicatedState reloaded = newState();
  private final List<ReplicatedState> both = List.of(state, reloaded);
  private long sequence;

  private static ReplicatedState newState() {
    return new ReplicatedState(
        new AlarmService(),
        AnswerOutput.NONE,
        512,
        Capacities.PRODUCTION.with(Capacity.REPLY_BUDGET_BYTES, BUDGET));
  }

  @Test
  void shouldBoundClosedNamesFromRulesVersion7() {
    rules(6);
    for (long id = 1; id <= 8; id++) {
      open(id);
      name(id, NameAction.OPEN, "name" + id);
      offer(id, 200, 1);
      close(id);
    }
    assertTrue(reload() > 3 * BUDGET);

    rules(7);

    assertEquals(BUDGET - 150, (double) reload(), 100);
    open(9);
    name(9, NameAction.OPEN, "name1");
    assertEquals(200, state.session(9).lastClientSequence());
    assertTrue(state.session(9).replies().contains(200));
    assertEquals(BUDGET / 2 / 8 - 40, (double) state.session(9).replies().size(), 40);
  }

  @Test
  void shouldEvictFromTheLeastRecentlyUsedCacheThatExceedsItsShare() {
    rules(7);
    int[] counts = {50, 200, 200, 50};
    for (int id = 1; id <= counts.length; id++) {
      open(id);
      offer(id, counts[id - 1], 1);
    }
    assertEquals(List.of(50, 131, 200, 50), List.of(kept(1), kept(2), kept(3), kept(4)));
  }

  @Test
  void shouldEvictTheSameAnswersAfterASnapshot() {
    Random random = new Random(Long.getLong("hotpair.test.seed", 1));
    rules(7);
    for (int step = 0; step < 1_000; step++) {
      long id = 1L + random.nextInt(8);
      if (state.session(id) == null) {
        open(id);
      }
      switch (random.nextInt(8)) {
        case 0 -> close(id);
        case 1, 2 -> name(id, NameAction.OPEN, "name" + id % 4);
        case 3 -> name(id, NameAction.RELEASE, "name" + id % 4);
        case 4 -> assertTrue(reload() <= BUDGET);
        case 5 -> offer(id, 3, 1 + random.nextInt(700));
        default -> offer(id, random.nextInt(300), 1);
      }
    }
  }

  /** The text in place of an invalid answer takes more room than was made for it. */
  @Test
  void shouldEvictNothingWhenItRestoresACacheBeyondTheBudget() {
    rules(7);
    open(1);
    UnsafeBuffer invalid = new UnsafeBuffer(new byte[AlarmService.LENGTH]);
    invalid.putLong(Long.BYTES, AlarmService.INVALID);
    long largest = 0;
    for (int step = 0; step < 200; step++) {
      offer(1, 1, 1);
      apply(RecordKind.OPERATION, 1, state.session(1).lastClientSequence() + 1, invalid);
      largest = Math.max(largest, reload());
    }
    assertTrue(largest > BUDGET, "the cache has never exceeded the budget");
  }

  private int kept(long id) {
    return state.session(id).replies().keptSorted().length;
  }

  /** Compares the snapshots, reloads one state, and returns the size of the cached answers. */
  private long reload() {
    List<byte[]> frames = Frames.of(state);
    assertArrayEquals(frames.toArray(), Frames.of(reloaded).toArray());
    Frames.copy(reloaded, reloaded);
    long size = 0;
    MessageHeaderDecoder header = new MessageHeaderDecoder();
    for (byte[] frame : frames.subList(0, frames.size() - 1)) {
      UnsafeBuffer buffer = new UnsafeBuffer(frame);
      if (header.wrap(buffer, 0).templateId() == ReplyStateDecoder.TEMPLATE_ID) {
        size += ReplyCache.ENTRY_BYTES;
        size += new ReplyStateDecoder().wrapAndApplyHeader(buffer, 0, header).answerLength();
      }
    }
    return size;
  }

  private void rules(int version) {
    both.forEach(each -> each.onRules(new RuleVersions(version, 1)));
  }

  private void open(long id) {
    both.forEach(each -> each.onSessionOpen(id, 7, "aeron:ipc", 0));
  }

  private void close(long id) {
    both.forEach(each -> each.onSessionClose(id, 0));
  }

  private void name(long id, NameAction action, String name) {
    NameRequest request = new NameRequest(action, name, state.generationOf(name), id, 0);
    apply(RecordKind.SESSION_NAME, id, 0, request.encode());
  }

  private void offer(long id, int count, int stride) {
    UnsafeBuffer operation = new UnsafeBuffer(new byte[AlarmService.LENGTH]);
    for (int i = 0; i < count; i++) {
      apply(RecordKind.OPERATION, id, state.session(id).lastClientSequence() + stride, operation);
    }
  }

  private void apply(RecordKind kind, long id, long clientSequence, DirectBuffer payload) {
    BytesOperation record = new BytesOperation().wrap(payload, 0, payload.capacity());
    record.at(++sequence, 0).by(id, clientSequence);
    both.forEach(each -> each.apply(kind, 1, record));
  }
}
