package io.hotpair.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.time.Duration;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AdvanceTimeTest {
  private static final long DAY_NS = Duration.ofDays(1).toNanos();

  @RegisterExtension final TestPair pair = SteadyPair.of(Expiring::new);

  /** Each operation expires after a day. The answer is the number of those that have not. */
  private static final class Expiring implements ReplicatedService {
    private final UnsafeBuffer open = new UnsafeBuffer(new byte[Long.BYTES]);
    private ServiceContext context;

    @Override
    public void onStart(ServiceContext given) {
      context = given;
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      context.scheduleTimer(operation.sequence(), operation.timestampNs() + DAY_NS);
      open.putLong(0, open.getLong(0) + 1);
      answer.putLong(0, open.getLong(0));
      return Long.BYTES;
    }

    @Override
    public void onTimer(long correlationId, long timestampNs) {
      open.putLong(0, open.getLong(0) - 1);
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      output.frame(open, 0, Long.BYTES);
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      input.poll((frame, offset, length) -> open.putLong(0, frame.getLong(offset)));
    }
  }

  private long add() {
    return pair.ask(new UnsafeBuffer(new byte[1])).getLong(0);
  }

  @Test
  @Tag("slow")
  void shouldNotWaitForAnIsolatedNode() {
    add();
    pair.awaitLevel();
    int standby = 1 - pair.primary();
    pair.partition(standby, 1 - standby);
    pair.partition(standby, TestPair.WATCHDOG);

    pair.advanceTime(Duration.ofDays(1));

    assertEquals(1, add());
  }

  @Test
  void shouldFireOnlyTheDueTimersAndKeepTheTimeThroughAFailover() {
    for (int i = 0; i < 500; i++) {
      add();
    }
    pair.advanceTime(Duration.ofHours(23));
    assertEquals(501, add());

    pair.advanceTime(Duration.ofHours(1));
    assertEquals(2, add());

    pair.kill(pair.primary());
    pair.advanceTime(Duration.ofHours(23));
    assertEquals(2, add());
    assertThrows(IllegalArgumentException.class, () -> pair.advanceTime(Duration.ofNanos(-1)));
  }
}
