package io.hotpair.engine.process.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sun.misc.Signal;
import sun.misc.SignalHandler;

class LifetimeTest {
  @AfterEach
  void giveTheSignalsBack() {
    Signal.handle(new Signal("TERM"), SignalHandler.SIG_DFL);
    Signal.handle(new Signal("INT"), SignalHandler.SIG_DFL);
  }

  private static long collections() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
        .sum();
  }

  @Test
  @Tag("slow")
  void shouldCollectStartupGarbageBeforeWaiting() throws InterruptedException {
    Lifetime lifetime = new Lifetime(false);
    IllegalStateException cause = new IllegalStateException("over");
    lifetime.fail(cause);
    long before = collections();
    assertSame(cause, lifetime.await());
    assertTrue(collections() > before);
  }

  @Test
  void shouldFailEarlierAndLaterParts() throws InterruptedException {
    Lifetime whole = new Lifetime(false);
    Lifetime earlier = whole.part();
    Error cause = new StackOverflowError();
    whole.fail(cause);
    assertSame(cause, earlier.await());
    assertSame(cause, whole.part().await());
  }

  @Test
  void shouldReportItsEndWithoutConsumingTheOutcome() throws InterruptedException {
    Lifetime lifetime = new Lifetime(false);
    assertFalse(lifetime.endsWithin(0));
    lifetime.fail(new IllegalStateException("over"));
    assertTrue(lifetime.endsWithin(0));
    assertEquals("over", lifetime.await().getMessage());
  }
}
