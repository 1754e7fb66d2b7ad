package io.hotpair.engine.kernel.watchdog.registration;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static io.hotpair.engine.kernel.watchdog.FakeSite.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.watchdog.FakeDirectory;
import io.hotpair.engine.kernel.watchdog.FakeHost;
import io.hotpair.engine.kernel.watchdog.FakeProcess;
import io.hotpair.engine.kernel.watchdog.FakeSite;
import org.junit.jupiter.api.Test;

/** Tests that observers receive views and do not affect any decision (P12). */
class ObserversTest {
  private static final int OBSERVER = 5;

  private final FakeHost away = new FakeHost("away");
  private final FakeDirectory directory = new FakeDirectory(away, "/observer");

  private FakeProcess watch(FakeSite site, int nodeId, FakeDirectory in) {
    FakeProcess observer = site.start(nodeId, in);
    observer.isObserver = true;
    return observer;
  }

  @Test
  void shouldSendAnObserverEachViewWithoutStoringIt() {
    FakeSite site = FakeSite.whole(2);
    ClusterMetadata metadata = site.register.metadata();
    FakeProcess observer = watch(site, OBSERVER, directory);
    site.run(100 * MS);
    assertEquals(site.view(), observer.view);
    assertEquals(metadata, site.register.metadata(), "the register need not be written for it");
    site.kill(site.view().primaryId());
    site.run(100 * MS);
    assertEquals(1, site.view().members().size());
    assertEquals(site.view(), observer.view);
  }

  @Test
  void shouldIgnoreAnObserversDeathAndRegisterItsNextProcessAtOnce() {
    FakeSite site = FakeSite.whole(2);
    watch(site, OBSERVER, directory);
    site.run(100 * MS);
    site.events.clear();
    site.kill(OBSERVER);
    site.run(SECOND);
    assertTrue(site.events.isEmpty(), site.events.toString());
    FakeProcess next = watch(site, OBSERVER, directory);
    site.run(100 * MS);
    assertEquals(site.view(), next.view);
    assertTrue(site.isWhole());
  }

  @Test
  void shouldBeginAColdStartWithoutIt() {
    FakeSite site = FakeSite.whole(2);
    FakeProcess observer = watch(site, OBSERVER, directory);
    site.run(100 * MS);
    site.killAll();
    site.run(SECOND);
    site.startWatchdog();
    site.startAll();
    site.run(SECOND);
    assertTrue(site.isWhole(), site.events.toString());
    assertTrue(observer.view.version() < site.view().version());
  }

  @Test
  void shouldRefuseASecondOneWhileTheFirstIsThere() {
    FakeSite site = FakeSite.whole(2);
    FakeProcess first = watch(site, OBSERVER, directory);
    site.run(100 * MS);
    FakeProcess second = watch(site, OBSERVER, new FakeDirectory(away, "/other"));
    site.run(SECOND);
    assertEquals(0, second.incarnation);
    assertTrue(second.refusal.contains("Observer 5 is already running"), second.refusal);
    assertEquals(site.view(), first.view);
  }

  @Test
  void shouldRefuseItInTheNameOfANode() {
    FakeSite site = FakeSite.whole(2);
    int hot = 1 - site.view().primaryId();
    site.kill(hot);
    site.run(SECOND);
    FakeProcess observer = watch(site, hot, directory);
    site.run(SECOND);
    assertEquals(0, observer.incarnation);
    assertTrue(observer.refusal.contains("hotpair.observers"), observer.refusal);
  }
}
