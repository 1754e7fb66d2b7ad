package io.hotpair.engine.lab.check;

import java.lang.reflect.Field;
import java.util.List;
import org.agrona.UnsafeApi;

/**
 * Makes the iteration order of {@code Set.of}, {@code Map.of} and their copies reproducible. Each
 * JVM derives a salt for that order from its clock, and has no option to set the salt. This class
 * therefore overwrites the JDK's salt field before the service under test iterates over such a
 * collection.
 */
final class CollectionOrder {
  /** The JVM option that reverses the iteration order. */
  static final String REVERSED = "-Dcheck.reversed=true";

  /**
   * JVM options that prevent JIT compilation of the JDK methods that read the iteration-order salt.
   * Compiled code would keep using the original salt after this class has overwritten it.
   */
  static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:CompileCommand=quiet",
          "-XX:CompileCommand=exclude,java.util.ImmutableCollections$Set12::*",
          "-XX:CompileCommand=exclude,java.util.ImmutableCollections$Set12$1::*",
          "-XX:CompileCommand=exclude,java.util.ImmutableCollections$SetN$SetNIterator::*",
          "-XX:CompileCommand=exclude,java.util.ImmutableCollections$MapN$MapNIterator::*");

  private static final long FROM_THE_FIRST = 0;
  private static final long FROM_THE_LAST = (1L << Integer.SIZE) - 1;

  private CollectionOrder() {}

  /**
   * Sets the iteration order for this process. On a JDK that stores the salt elsewhere, each run
   * keeps its own order, and {@link DeterminismCheck} reports that identical runs differ.
   */
  static void set() {
    boolean isReversed = Boolean.getBoolean("check.reversed");
    try {
      Class<?> type = Class.forName("java.util.ImmutableCollections");
      Field salt = type.getDeclaredField("SALT32L");
      Field reverse = type.getDeclaredField("REVERSE");
      UnsafeApi.putLong(
          UnsafeApi.staticFieldBase(salt),
          UnsafeApi.staticFieldOffset(salt),
          isReversed ? FROM_THE_LAST : FROM_THE_FIRST);
      UnsafeApi.putBoolean(
          UnsafeApi.staticFieldBase(reverse), UnsafeApi.staticFieldOffset(reverse), isReversed);
    } catch (ReflectiveOperationException e) {
      return; // This JDK has no such fields, so keep its order.
    }
  }
}
