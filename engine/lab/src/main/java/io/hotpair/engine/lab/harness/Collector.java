package io.hotpair.engine.lab.harness;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;

/** Chooses the garbage collector of a child process. A JVM refuses to start with two. */
public final class Collector {
  public static final String SERIAL = "-XX:+UseSerialGC";

  /** The option with which the {@code hotpair} script starts servers on this JDK. */
  static final String CONCURRENT = hasShenandoah() ? "-XX:+UseShenandoahGC" : "-XX:+UseZGC";

  private static final String ANY = "-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC";

  private Collector() {}

  private static boolean hasShenandoah() {
    try {
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .getVMOption("ShenandoahGCMode");
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Returns the collector that the user has selected in the environment, or in a file there. */
  private static Optional<String> selected() {
    List<String> given = UserOptions.in(System.getenv());
    List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
    // The script adds the serial collector by itself, and a test runner has a collector of its own.
    return options.stream()
        .filter(option -> option.matches(ANY) && !options.contains(option.replace('+', '-')))
        .filter(option -> option.equals(SERIAL) ? given.contains(SERIAL) : !given.isEmpty())
        .findFirst();
  }

  /** Replaces the collector in a child's options with the user's, if there is one. */
  public static List<String> applyTo(List<String> options) {
    return selected().map(own -> replace(options, own)).orElse(options);
  }

  /** Replaces the collector in a list of options. */
  public static List<String> replace(List<String> options, String collector) {
    return options.stream().map(option -> option.matches(ANY) ? collector : option).toList();
  }

  /** Returns the collector that a list of options selects. */
  static Optional<String> in(List<String> options) {
    return options.stream().filter(option -> option.matches(ANY)).findFirst();
  }

  /** Returns the options for the serial collector, even if the environment selects another. */
  static List<String> serial() {
    return selected().map(own -> List.of(own.replace('+', '-'), SERIAL)).orElse(List.of(SERIAL));
  }
}
