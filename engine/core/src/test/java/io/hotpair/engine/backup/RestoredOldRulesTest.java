package io.hotpair.engine.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.replica.TestReplica;
import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.watchdog.Watchdog;
import io.hotpair.testing.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup from before an upgrade is restored after it. The service must learn of that (H1). */
@Tag("slow")
class RestoredOldRulesTest extends BackupFixture {
  /** More records than the ring holds, so that the replay leaves it full. */
  private static final int RECORDS = 150;

  private final List<String> calls = new CopyOnWriteArrayList<>();

  private final class Upgraded extends FakeNode.Sum {
    private int version;

    @Override
    public String name() {
      return FakeNode.Sum.class.getName();
    }

    @Override
    public int rulesVersion() {
      return 2;
    }

    @Override
    public void onRulesVersion(int next) {
      version = next;
    }

    @Override
    public void onHistoryLoss(HistoryLoss loss) {
      calls.add("version " + version + " after " + loss.lastKeptSequence());
    }
  }

  /** Only an EpochStart record comes before the call. */
  @ParameterizedTest
  @ValueSource(ints = {6, 10})
  @SuppressWarnings("try") // the processes only need to run
  void shouldUpgradeAndReportTheLossBeforeAnythingElse(int rules) {
    node.rules(rules).runTo(RECORDS).backUp(backup);
    int portBase = PortSearch.findBase(1).orElseThrow();
    Settings watchdog = restored(portBase);
    Settings first = restoredNode(0, portBase);
    Settings second = restoredNode(1, portBase);
    Restore.run(from(backup).node(first).node(second).watchdog(watchdog));

    try (Watchdog arbiter = Watchdog.launch(watchdog);
        TestReplica one = launch(first);
        TestReplica other = launch(second)) {
      Await.await("both services are told", () -> calls.size() >= 2);
    }
    String call = "version 2 after " + (RECORDS + 1);
    assertEquals(List.of(call, call), calls);
  }

  private Settings restoredNode(int id, int portBase) {
    return restored(portBase).with(Setting.NODE_ID, id);
  }

  private Settings restored(int portBase) {
    return in(newDirectory())
        .with(Setting.PORT_BASE, portBase)
        .with(Setting.RING_SIZE, 64)
        .with(Setting.PATIENCE_FLOOR_US, 5_000_000);
  }

  private TestReplica launch(Settings settings) {
    return new TestReplica(new ReplicaContext().settings(settings).service(new Upgraded()));
  }
}
