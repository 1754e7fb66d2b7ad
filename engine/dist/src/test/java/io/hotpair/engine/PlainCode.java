package io.hotpair.engine;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.regex.Pattern;

/** Allows a class to use only data structures, formats, and the interfaces that users implement. */
final class PlainCode extends ArchCondition<JavaClass> {
  private static final DescribedPredicate<JavaClass> ALLOWED =
      JavaClass.Predicates.resideInAnyPackage(packages())
          .or(
              JavaClass.Predicates.resideInAnyPackage(
                  "io.hotpair.journal.sbe",
                  "java.lang",
                  "java.lang.ref",
                  "java.nio",
                  "java.nio.charset",
                  "java.util",
                  "java.util.concurrent.atomic",
                  "java.util.function",
                  "java.util.regex",
                  "java.util.stream",
                  "java.util.zip",
                  "com.lmax.disruptor",
                  "org.agrona",
                  "org.agrona.collections",
                  "org.agrona.concurrent.ringbuffer",
                  "org.HdrHistogram",
                  "org.jspecify.annotations"));

  /** The harmless classes of packages that also have threads and clocks, and the journal's port. */
  private static final Pattern ALSO_ALLOWED =
      Pattern.compile(
          "java.util.concurrent.(TimeUnit|Concurrent.*)|java.util.random.RandomGenerator"
              + "|org.agrona.concurrent.(.*Buffer|.*Queue|.*MessageHandler.*|(Epoch)?NanoClock)"
              + "|io.hotpair.journal.Journal(Cursor|Exception)?");

  private static final Pattern FORBIDDEN =
      Pattern.compile(
          "(java|org).*[.](Thread.*|.*Random|UUID|Date|Timer|Runtime|Process(Builder|Handle)?|(Io|System)Util)");

  PlainCode() {
    super("be plain code");
  }

  /** Returns the kernel, and the packages of values and interfaces on which it is built. */
  static String[] packages() {
    return new String[] {
      "io.hotpair.engine.kernel..",
      "io.hotpair.engine.pipeline",
      "io.hotpair.engine.protocol..",
      "io.hotpair.engine.service",
      "io.hotpair.engine.session",
      "io.hotpair.journal.record"
    };
  }

  @Override
  public void check(JavaClass type, ConditionEvents events) {
    type.getDirectDependenciesFromSelf().stream()
        .filter(use -> !isAllowed(use.getTargetClass().getBaseComponentType()))
        .forEach(use -> events.add(SimpleConditionEvent.violated(use, use.getDescription())));
    type.getAccessesFromSelf().stream()
        .filter(use ->
            use.getTarget().getFullName().matches("java.lang.(System.(?!arraycopy)|Math.random).*"))
        .forEach(use -> events.add(SimpleConditionEvent.violated(use, use.getDescription())));
  }

  private static boolean isAllowed(JavaClass used) {
    return (ALLOWED.test(used) || ALSO_ALLOWED.matcher(used.getName()).matches())
        && !FORBIDDEN.matcher(used.getName()).matches();
  }
}
