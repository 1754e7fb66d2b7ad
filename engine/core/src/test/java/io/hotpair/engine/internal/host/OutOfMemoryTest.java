package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class OutOfMemoryTest {
  @Test
  void shouldKeepAnExceptionThatSaysWhatHasFailed() {
    Exception failure = new IllegalStateException("cannot read", new OutOfMemoryError());
    assertSame(failure, OutOfMemory.unwrap(failure));
    assertSame(failure.getCause(), OutOfMemory.in(failure));
  }

  @Test
  void shouldSuspectMemoryIfALambdaHasFailedToLinkBefore() {
    assertTrue(OutOfMemory.mayExplain(new BootstrapMethodError()));
    assertFalse(OutOfMemory.mayExplain(new BootstrapMethodError(new ClassCastException())));
    assertFalse(OutOfMemory.mayExplain(new NoClassDefFoundError()));
  }

  @Test
  void shouldEndAtACircularChainOfCauses() {
    Error first = new AssertionError();
    first.initCause(new InternalError(first));
    assertNull(OutOfMemory.in(first));
  }
}
