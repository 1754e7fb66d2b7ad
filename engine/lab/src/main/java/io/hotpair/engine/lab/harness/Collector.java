package io.hotpair.engine.lab.harness;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The garbage collector that the user has selected. A JVM refuses to start with two. */
public final class Collector {
  private static final String SERIAL = "-XX:+UseSerialGC";
  private static final String OTHERS = "-XX:\\+Use(Parallel|G1|Z|Shenandoah|Epsilon)GC";

  private Collector() {}

  /**
   * Returns this JVM's option for any collector but the serial one. It counts only if the
   * environment has JVM options, so that the collector of a test runner is not passed on.
   */
  private static Optional<String> selected() {
    if (UserOptions.in(System.getenv()).isEmpty()) {
      return Optional.empty();
    }
    List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
    return options.stream()
        .filter(option -> option.matches(OTHERS) && !options.contains(option.replace('+', '-')))
        .findFirst();
  }

  /**
   * Replaces the collector in a child's options with the user's, if there is one. The size of the
   * young generation is then left to that collector.
   */
  public static List<String> applyTo(List<String> options) {
    Stream<String> rest =
        options.stream().filter(each -> !each.equals(SERIAL) && !each.matches(OTHERS + "|-Xmn.*"));
    return selected().map(own -> Stream.concat(rest, Stream.of(own)).toList()).orElse(options);
  }

  /** Returns the options for the serial collector, even if the environment selects another. */
  static List<String> serial() {
    return selected().map(own -> List.of(own.replace('+', '-'), SERIAL)).orElse(List.of(SERIAL));
  }
}
