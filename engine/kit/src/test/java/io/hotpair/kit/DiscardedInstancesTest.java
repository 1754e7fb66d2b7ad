package io.hotpair.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DiscardedInstancesTest {
  private final List<AtomicInteger> discards = new CopyOnWriteArrayList<>();

  @Test
  void shouldDiscardEveryInstanceOnce() {
    try (TestPair pair = SteadyPair.of(Freeing::new).start()) {
      pair.restart(1);
    }
    assertEquals(List.of(1, 1, 1), discards.stream().map(AtomicInteger::get).toList());
  }

  private final class Freeing implements ReplicatedService {
    private final AtomicInteger own = new AtomicInteger();

    Freeing() {
      discards.add(own);
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      return 0;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {}

    @Override
    public void readSnapshot(SnapshotInput input) {}

    @Override
    public void onInstanceDiscarded() {
      own.incrementAndGet();
    }
  }
}
