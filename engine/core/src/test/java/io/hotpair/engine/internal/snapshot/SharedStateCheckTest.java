package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class SharedStateCheckTest {
  private final AtomicLong store = new AtomicLong();
  private final List<String> log = new ArrayList<>();
  private CheckedServiceFactory factory;

  private static class Counter implements ReplicatedService {
    final AtomicLong total;
    private final List<String> log;

    Counter(AtomicLong total, List<String> log) {
      this.total = total;
      this.log = log;
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      log.add("operation " + total.incrementAndGet());
      return 0;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      log.add("snapshot");
      MutableDirectBuffer frame = frame();
      frame.putLong(0, total.get());
      output.frame(frame, 0, Long.BYTES);
    }

    MutableDirectBuffer frame() {
      return new ExpandableArrayBuffer();
    }

    @Override
    public void readSnapshot(SnapshotInput input) {}
  }

  @Test
  void shouldAcceptASharedLogWithoutWritingToIt() {
    launch(() -> new Counter(new AtomicLong(), log)).onOperation(null, null);
    checkScratch();
    assertEquals(List.of("operation 1"), log);
  }

  @Test
  void shouldAcceptAStatelessServiceWithASharedMetric() {
    launch(() ->
            new Counter(store, log) {
              @Override
              public void writeSnapshot(SnapshotOutput output) {}
            })
        .onOperation(null, null);
    checkScratch();
  }

  @Test
  void shouldRefuseASharedStoreForGoodOnceTheSnapshotShowsIt() {
    launch(() ->
        new Counter(store, log) {
          private final MutableDirectBuffer frame = new ExpandableArrayBuffer();

          @Override
          MutableDirectBuffer frame() {
            return frame;
          }
        });
    store.set(1);
    assertRefused("not empty", this::check);
    store.set(0);
    assertRefused("not empty", this::check);
  }

  @Test
  void shouldRefuseAPartlySharedStateThatTheDigestShows() {
    launch(() ->
        new Counter(store, new ArrayList<>()) {
          @Override
          public long digest() {
            return total.get();
          }
        });
    check();
    store.set(1);
    assertRefused("not empty", this::check);
  }

  @Test
  void shouldKeepTheWarmUpOutOfASharedStoreThatIsStillEmpty() {
    launch(() -> new Counter(store, log));
    assertRefused("no state of its own", this::checkScratch);
  }

  @Test
  void shouldLaunchIfTheEmptyServiceThrows() {
    launch(() ->
        new Counter(null, log) {
          @Override
          public long digest() {
            throw new AssertionError();
          }
        });
    checkScratch();
  }

  private ReplicatedService launch(Supplier<ReplicatedService> services) {
    factory = new CheckedServiceFactory(services);
    ReplicatedService serving = factory.launch(null);
    factory.sharedState().recordEmpty(serving);
    return serving;
  }

  private void check() {
    factory.sharedState().check(factory.get());
  }

  private void checkScratch() {
    factory.sharedState().checkScratch(factory.get());
  }

  private static void assertRefused(String evidence, Executable check) {
    String message = assertThrows(SnapshotException.class, check).getMessage();
    assertTrue(message.matches(".*SharedStateCheckTest.*" + evidence + ".*total.*"), message);
  }
}
