package io.hotpair.engine.internal.host;

import java.util.Locale;

/**
 * The kinds of {@link OutOfMemoryError}. The JVM distinguishes them only by the error's message.
 */
public enum OutOfMemory {
  HEAP("out of heap", "raise -Xmx"),
  DIRECT("out of direct memory", "raise -XX:MaxDirectMemorySize"),
  METASPACE("out of metaspace", "raise -XX:MaxMetaspaceSize"),
  THREADS("cannot start a thread", "raise the limit on tasks (ulimit -u, TasksMax) or on memory"),
  OTHER("out of memory", "check the limits on memory and on mappings (vm.max_map_count)");

  /** A chain of causes can be circular. */
  private static final int MAX_CAUSES = 16;

  private final String state;
  private final String remedy;

  OutOfMemory(String state, String remedy) {
    this.state = state;
    this.remedy = remedy;
  }

  /** Returns the lack of memory that is the error or one of its causes, or null. */
  public static OutOfMemoryError in(Throwable error) {
    Throwable each = error;
    for (int i = 0; i < MAX_CAUSES && each != null; i++) {
      if (each instanceof OutOfMemoryError lack) {
        return lack;
      }
      each = each.getCause();
    }
    return null;
  }

  /**
   * Replaces an {@link Error} by the lack of memory that has caused it, because the JDK wraps that
   * while it links a lambda. An exception stays, because it says what has failed. Allocates
   * nothing.
   */
  public static Throwable unwrap(Throwable error) {
    OutOfMemoryError lack = error instanceof Error ? in(error) : null;
    return lack == null ? error : lack;
  }

  /**
   * Returns whether this is an {@link Error} that a lack of memory may have caused. Once a lambda
   * has failed to link, each later use throws a {@link BootstrapMethodError} without the cause.
   */
  public static boolean mayExplain(Throwable error) {
    return unwrap(error) instanceof OutOfMemoryError
        || (error instanceof BootstrapMethodError && error.getCause() == null);
  }

  /** Rethrows an {@link Error}, unless a lack of memory may have caused it. */
  public static void rethrowOtherError(Throwable failure) {
    if (failure instanceof Error error && !mayExplain(error)) {
      throw error;
    }
  }

  public static OutOfMemory of(OutOfMemoryError error) {
    String message = String.valueOf(error.getMessage()).toLowerCase(Locale.ROOT);
    if (message.contains("java heap space") || message.contains("gc overhead limit")) {
      return HEAP;
    }
    if (message.contains("direct buffer memory")) {
      return DIRECT;
    }
    if (message.contains("metaspace")) {
      return METASPACE;
    }
    return message.contains("native thread") ? THREADS : OTHER;
  }

  /** Describes the cause and the remedy in one line. */
  public static String describe(OutOfMemoryError error) {
    OutOfMemory kind = of(error);
    String limit =
        kind == HEAP ? ", limit " + (Runtime.getRuntime().maxMemory() >> 20) + " MiB" : "";
    return kind.state + " (" + error.getMessage() + limit + "): " + kind.remedy;
  }
}
