package io.hotpair.engine.internal.threads;

import java.util.function.Supplier;

/** Keeps a pending interrupt from breaking a launch: it would close the files being opened. */
public final class Interrupts {
  private Interrupts() {}

  /** Runs a task with the calling thread's interrupt flag cleared, and then restores the flag. */
  public static <T> T deferredDuring(Supplier<T> task) {
    boolean wasInterrupted = Thread.interrupted();
    try {
      return task.get();
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
