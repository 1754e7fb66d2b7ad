package io.hotpair.testing;

import java.lang.invoke.LambdaConversionException;
import java.util.List;

/** The errors by which the JDK reports a full heap. */
public final class FullHeap {
  private FullHeap() {}

  /** The plain error, and the two forms in which linking a lambda wraps it. */
  public static List<Error> errors() {
    return List.of(plain(), whileLinking(), new InternalError(plain()));
  }

  public static Error whileLinking() {
    return new BootstrapMethodError(
        "bootstrap method initialization exception",
        new LambdaConversionException("Exception instantiating lambda object", plain()));
  }

  private static Error plain() {
    return new OutOfMemoryError("Java heap space");
  }
}
