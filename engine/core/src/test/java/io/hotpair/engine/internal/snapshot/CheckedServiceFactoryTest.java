package io.hotpair.engine.internal.snapshot;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.samples.TallyService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CheckedServiceFactoryTest {

  private final ReplicatedService bean = new TallyService();

  private static void assertRefused(String why, Runnable call) {
    assertFails(IllegalStateException.class, call::run, why, "new, empty instance");
  }

  @Test
  void shouldRefuseASingletonAtLaunchHoweverTheServingInstanceIsGiven() {
    String why = "the same instance of " + TallyService.class.getName();
    assertRefused(why, () -> new CheckedServiceFactory(() -> bean).launch(null));
    assertRefused(why, () -> new CheckedServiceFactory(() -> bean).launch(bean));
    assertRefused(why, () -> new CheckedServiceFactory(() -> bean).launch(new TallyService()));
  }

  @Test
  void shouldRefuseNull() {
    assertRefused("returned null", () -> new CheckedServiceFactory(() -> null).launch(bean));
  }

  @Test
  void shouldNeverHandOutTheServingInstanceOfAPool() {
    AtomicInteger calls = new AtomicInteger();
    CheckedServiceFactory factory =
        new CheckedServiceFactory(
            () -> calls.getAndIncrement() % 100 == 0 ? bean : new TallyService());
    assertSame(bean, factory.launch(null));
    while (calls.get() < 100) {
      assertNotSame(bean, factory.get());
    }
    assertRefused("the same instance", factory::get);
  }

  @Test
  void shouldLaunchIfOnlyTheSecondInstanceCannotBeCreated() {
    OutOfMemoryError failure = new OutOfMemoryError("Java heap space");
    CheckedServiceFactory factory =
        new CheckedServiceFactory(() -> {
          throw failure;
        });
    assertSame(bean, factory.launch(bean));
    assertSame(failure, factory.probeFailure());
  }
}
